export type * from '../../compat/labs/screenplay.ts';
