export * from '../../compat/drill/harms.ts';
