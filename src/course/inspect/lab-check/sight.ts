/** @deprecated Use `src/my-cluster/lab-check/observation.ts`. */
export type { Blind } from '../../../my-cluster/lab-check/observation.ts';
