/** Serves a built site with gzip and caching, as a web server in production would. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
};

/** Starts a server for the directory and returns its base URL. The server ends with the process. */
export async function serve(directory: string): Promise<string> {
  await readFile(join(directory, 'index.html')).catch(() => {
    throw new Error(`${directory} does not contain a built site.`);
  });
  const cache = new Map<string, Buffer>();
  const server = createServer(async (request, response) => {
    const path = new URL(request.url ?? '/', 'http://localhost').pathname.replace(/\/$/, '/index.html');
    try {
      const body = cache.get(path) ?? gzipSync(await readFile(join(directory, path)));
      cache.set(path, body);
      const type = TYPES[extname(path)] ?? 'application/octet-stream';
      if (path.startsWith('/_astro/')) response.setHeader('cache-control', 'max-age=31536000, immutable');
      response.writeHead(200, { 'content-type': type, 'content-encoding': 'gzip' }).end(body);
    } catch {
      response.writeHead(404).end();
    }
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server has no port.');
  return `http://127.0.0.1:${address.port}`;
}
