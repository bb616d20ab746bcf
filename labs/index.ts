/** @deprecated Use `src/site/exercises/index.ts`. */
export { CATALOG, labIds, labName, loadExercise, loadSetup } from '../src/site/exercises/index.ts';
