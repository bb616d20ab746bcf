export * from '../src/compat/labs/observations.ts';
