import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import sirv from 'sirv';
import { type SiteFiles, writeSite } from '#site/build/site-files.ts';
import { packagedSite, SITE_OPTIONS, settingsFrom } from './site.ts';

function parsePort(text: string): number {
  if (/^\d+$/.test(text.trim()) && Number(text) <= 65535) return Number(text);
  throw new Error(`--port must be a number from 0 to 65535. Got '${text}'.`);
}

/** Starts listening and returns the actual port. Common errors are rethrown with advice for the user. */
async function listen(server: Server, port: number, host: string): Promise<number> {
  const notLocal = `'${host}' is not an address of this computer. Check --host.`;
  const reasons: Readonly<Record<string, string>> = {
    EADDRINUSE: `Port ${port} on ${host} is already in use. Choose another one with --port.`,
    EACCES: `You may not listen on port ${port}. Choose one above 1023 with --port.`,
    EADDRNOTAVAIL: notLocal,
    ENOTFOUND: notLocal,
    EAI_AGAIN: notLocal,
  };
  await once(server.listen(port, host), 'listening').catch((error: NodeJS.ErrnoException) => {
    throw new Error(reasons[error.code ?? ''] ?? error.message);
  });
  const address = server.address();
  return typeof address === 'object' && address ? address.port : port;
}

/**
 * Creates the request handler for the site. sirv serves from disk, so the site is written to a temporary directory
 * that lasts as long as the process.
 */
export function handlerFor(site: SiteFiles, base: string): RequestListener {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit());
  writeSite(join(folder, base), site);
  const files = sirv(folder, {
    dev: true,
    etag: true,
    setHeaders: (response, path) =>
      response.setHeader(
        'Cache-Control',
        path.includes('/_astro/') ? 'max-age=31536000, immutable' : 'no-cache',
      ),
  });
  return (request, response) => {
    const [path = '/', query] = (request.url ?? '/').split(/(?=\?)/, 2);
    const isFolder = `${path}/`.startsWith(base) && site.has(`${path}/index.html`.slice(base.length));
    if (isFolder) response.writeHead(302, { location: `${path}/${query ?? ''}` }).end();
    else if (path === '/' && base !== '/') response.writeHead(302, { location: base }).end();
    else
      files(request, response, () => {
        response.writeHead(404, { 'content-type': 'text/html; charset=utf-8' }).end(site.get('404.html'));
      });
  };
}

export async function serve(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: { port: { type: 'string', default: '4321' }, host: { type: 'string' }, ...SITE_OPTIONS },
  });
  const settings = settingsFrom(values);
  // Node would take an empty host to mean every interface.
  const host = values.host?.trim() || '127.0.0.1';
  const server = createServer();
  const port = await listen(server, parsePort(values.port), host);
  try {
    server.on('request', handlerFor(packagedSite(settings), settings.base));
  } catch (error) {
    server.close();
    throw error;
  }
  const isEverywhere = host === '0.0.0.0' || host === '::';
  const shown = isEverywhere ? 'localhost' : host.includes(':') ? `[${host}]` : host;
  const address = `http://${shown}:${port}${settings.base}`;
  console.log(
    `Quorate is running${isEverywhere ? ' on all network interfaces' : ''}. Press Ctrl+C to stop it.`,
  );
  console.log(`  German:  ${address}\n  English: ${address}en/`);
}
