/** Runs Astro's command line without its telemetry and update check. Every script starts Astro through this file. */
process.env.ASTRO_TELEMETRY_DISABLED = '1';
process.env.ASTRO_DISABLE_UPDATE_CHECK = 'true';

await import(new URL('bin/astro.mjs', import.meta.resolve('astro/package.json')).href);
