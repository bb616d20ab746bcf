/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export { ROOT_PASSWORD } from '../../src/compat/labs/demo-steps.ts';
