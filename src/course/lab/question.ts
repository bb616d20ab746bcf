/** @deprecated Write an `exercise.yaml`; see `docs/authoring/labs.md`. */
export type * from '../../compat/labs/question.ts';
