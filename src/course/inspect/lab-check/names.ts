/** @deprecated Use `src/authoring.ts`. */
export { COURSE_NAMES, valuesOf } from '../../../my-cluster/lab-check/names.ts';
