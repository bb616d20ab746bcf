/** Playwright fixtures that serve release builds on loopback. Each test worker has four ports of its own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { cached } from '#site/build/graph.ts';
import { unzipSite } from '#site/build/portable.ts';
import type { SiteFiles } from '#site/build/site-files.ts';
import { findNginx } from '#tools/browser/programs.ts';
import manifest from '../../../package.json' with { type: 'json' };

export const portOf = (slot: number) =>
  Number(process.env.QUORATE_PORT ?? 4420) + 4 * Number(process.env.TEST_PARALLEL_INDEX ?? 0) + slot;

/** Each worker unpacks an archive once. */
export const readArchive = cached((kind) =>
  unzipSite(readFileSync(`build/quorate-${manifest.version}-${kind}.zip`)),
);

export const fileOf = (site: SiteFiles, path: string) =>
  site.get(path.replace(/\/$/, '/index.html').slice(1));

export const waitForServer = (url: string) =>
  expect
    .poll(() =>
      fetch(url).then(
        ({ ok }) => ok,
        () => false,
      ),
    )
    .toBe(true);

const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/** Returns true if it has taken over a request. */
type Intercept = (request: IncomingMessage, response: ServerResponse) => boolean;

/** Serves whatever `find` returns for a path, and lets the browser cache nothing. */
async function startServer(
  port: number,
  find: (path: string) => Buffer | string | undefined,
  intercept?: Intercept,
) {
  const missing: string[] = [];
  const server = createServer((request, response) => {
    if (intercept?.(request, response)) return;
    const path = decodeURIComponent(new URL(request.url ?? '/', 'http://localhost').pathname);
    const content = find(path);
    if (content === undefined) missing.push(path);
    const type = TYPES[extname(path) || '.html'] ?? 'application/octet-stream';
    response.writeHead(content === undefined ? 404 : 200, {
      'content-type': type,
      'cache-control': 'no-store',
    });
    response.end(content);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const stop = () => new Promise((done) => server.close(done).closeAllConnections());
  return { origin: `http://127.0.0.1:${port}`, missing, stop };
}

export const test = base.extend<
  {
    serve: (find: Parameters<typeof startServer>[1], intercept?: Intercept) => ReturnType<typeof startServer>;
    folder: string;
  },
  { nginx: string }
>({
  serve: async ({ browserName: _ }, use) => {
    const servers = [];
    await use(async (find, intercept) => {
      servers.push(await startServer(portOf(1 + servers.length), find, intercept));
      return servers.at(-1);
    });
    for (const server of servers) await server.stop();
  },

  folder: async ({ browserName: _ }, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-test-'));
    await use(folder);
    rmSync(folder, { recursive: true });
  },

  /** The URL of the build for `/kurs/`, served by nginx with the configuration from the manual. */
  nginx: [
    async ({ browserName: _ }, use) => {
      const folder = mkdtempSync(join(tmpdir(), 'quorate-nginx-'));
      // Started as root, nginx reads files as another user.
      chmodSync(folder, 0o755);
      cpSync('build/release/kurs', join(folder, 'kurs'), { recursive: true });
      const example = readFileSync('docs/using/examples/nginx.conf', 'utf8')
        .replace('listen 80;', `listen 127.0.0.1:${portOf(0)};`)
        .replace('root /var/www;', `root ${folder};`);
      const types = ['/etc', join(dirname(findNginx()), '../etc')]
        .map((etc) => `${etc}/nginx/mime.types`)
        .find(existsSync);
      const temp = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
        (name) => `${name}_temp_path ${name};`,
      );
      writeFileSync(
        join(folder, 'nginx.conf'),
        `daemon off; pid nginx.pid; error_log stderr crit; events {}
        http { include ${types}; default_type application/octet-stream; access_log off; ${temp.join(' ')}\n${example} }`,
      );
      const nginx = spawn(findNginx(), ['-p', folder, '-e', 'stderr', '-c', 'nginx.conf'], {
        stdio: 'inherit',
      });
      const closed = once(nginx, 'close');
      const root = `http://127.0.0.1:${portOf(0)}/kurs/`;
      try {
        await waitForServer(root);
        await use(root);
      } finally {
        nginx.kill();
        await closed;
        rmSync(folder, { recursive: true });
      }
    },
    { scope: 'worker' },
  ],
});
