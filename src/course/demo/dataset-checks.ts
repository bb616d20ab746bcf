/** @deprecated Use a named check, or the facts in `src/authoring.ts`. */
export * from '../exercise/facts/datasets.ts';
