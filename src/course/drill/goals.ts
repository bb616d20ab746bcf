export * from '../../compat/drill/goals.ts';
