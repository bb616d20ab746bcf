export * from '../../labs/drills/scripts.ts';
