export type * from '../../compat/labs/lab.ts';
