export * from '../exercise/facts/outages.ts';
