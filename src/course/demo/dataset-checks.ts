export * from '../exercise/facts/datasets.ts';
