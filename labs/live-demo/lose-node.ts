/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export { loseNode } from '../../src/compat/labs/demo-steps.ts';
