export * from '../src/compat/labs/downtime-question.ts';
