export * from '../src/compat/labs/options.ts';
