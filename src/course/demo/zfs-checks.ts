export * from '../exercise/facts/pools.ts';
