/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export * from '../src/compat/labs/options.ts';
