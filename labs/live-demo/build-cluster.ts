/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export { buildCluster } from '../../src/compat/labs/demo-steps.ts';
