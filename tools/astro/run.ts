/** Runs Astro's command line without its telemetry. Every script starts Astro through this file. */
process.env.ASTRO_TELEMETRY_DISABLED = '1';

await import(new URL('bin/astro.mjs', import.meta.resolve('astro/package.json')).href);
