/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export { addWitness } from '../../src/compat/labs/demo-steps.ts';
