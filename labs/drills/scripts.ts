export * from '../../src/compat/drill/scripts.ts';
