/** @deprecated Write an `exercise.yaml`; see `docs/authoring/drills.md`. */
export * from '../../compat/drill/harms.ts';
