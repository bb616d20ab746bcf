/**
 * Serves `dist/` to the browser tests, on the port given as the argument. Unlike `npm run preview`, the server of
 * `quorate serve` lets the browser cache scripts and styles, which makes each further page of a test load faster.
 */
import { createServer } from 'node:http';
import { handlerFor } from '#cli/serve.ts';
import { readSite } from '#site/build/site-files.ts';

createServer(handlerFor(readSite('dist'), '/')).listen(Number(process.argv[2]), 'localhost');
