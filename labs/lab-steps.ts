export * from '../src/compat/labs/lab-steps.ts';
