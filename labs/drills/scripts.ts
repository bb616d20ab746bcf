/** @deprecated Write an `exercise.yaml`; see `docs/authoring/drills.md`. */
export * from '../../src/compat/drill/scripts.ts';
