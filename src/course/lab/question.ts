export type * from '../../compat/labs/question.ts';
