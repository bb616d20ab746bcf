/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export { addGuests } from '../../src/compat/labs/demo-steps.ts';
