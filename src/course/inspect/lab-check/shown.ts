/** @deprecated Use `src/my-cluster/lab-check/observable-checks.ts`. */
export { SHOWN_CHECKS } from '../../../my-cluster/lab-check/observable-checks.ts';
