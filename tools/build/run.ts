/** `npm run build`. It takes the options of `astro build`. */
import { buildSite } from './build-site.ts';

process.exitCode = await buildSite({ args: process.argv.slice(2) });
