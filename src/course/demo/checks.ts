export * from '../exercise/facts/cluster.ts';
