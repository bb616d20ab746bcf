export * from '../exercise/facts/hosts.ts';
