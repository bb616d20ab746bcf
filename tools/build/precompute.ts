/** The build's second process. It runs the pages' simulations while Astro bundles. */
import { builtInCatalog } from '#site/exercises/catalog.ts';

// The bundler needs the exercises soon, and loading the jobs takes seconds.
builtInCatalog();
const { JOBS } = await import('./jobs.ts');
for (const job of JOBS) await job();
