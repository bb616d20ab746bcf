/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export { areHome, isBack } from '../../src/compat/labs/demo-steps.ts';
