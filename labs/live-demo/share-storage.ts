/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export { CREATE_POOL, shareStorage } from '../../src/compat/labs/demo-steps.ts';
