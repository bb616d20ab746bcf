/** The service worker with an English copy that an earlier release saved. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import en from '#content/i18n/offline.en.json' with { type: 'json' };
import { fakeCaches, fakeLocks } from './fake-caches.ts';

const ROOT = 'https://example.org/kurs/';
const GUIDE = 'en/how-to/node-down/';
const TOOLS = ['en/tools/vdev-expansion/', 'en/my-cluster/', 'en/cheat-sheet/'];
const OTHERS = ['en/labs/l0-1/', 'en/exam/final/', 'en/presenter/deck/', 'en/zfs/pools/', 'en/offline/'];
const pageOf = (version) => `<main class="page">${version}</main>`;

const server = { version: '', state: '', pageStatus: 200 };
let listeners = {};

async function saveCopy(version) {
  const cache = await caches.open(`quorate-offline ${ROOT} en ${version}`);
  for (const path of [GUIDE, ...TOOLS, ...OTHERS])
    await cache.put(`${ROOT}${path}index.html`, new Response(pageOf(version)));
  await cache.put(`${ROOT}en/search.json`, new Response(pageOf(version)));
  await cache.put(`${ROOT}offline/in-use`, new Response());
}

async function startWorker() {
  listeners = {};
  vi.stubGlobal('self', {
    registration: { scope: ROOT },
    clients: { claim: async () => {} },
    addEventListener: (type, listener) => Object.assign(listeners, { [type]: listener }),
  });
  vi.resetModules();
  await import('#site/offline/service-worker.ts');
}

/** Opens a page, or loads a file for the page `from`. */
async function visit(path, from?: string) {
  let answer: Promise<Response>;
  const request = {
    method: 'GET',
    url: ROOT + path,
    mode: from ? 'cors' : 'navigate',
    referrer: from ? ROOT + from : '',
  };
  listeners.fetch({ request, waitUntil: () => {}, respondWith: (response) => (answer = response) });
  await vi.advanceTimersByTimeAsync(0);
  const text = answer.then((response) => response.text());
  if (server.state === 'silent') for (const ms of [2000, 5000]) await vi.advanceTimersByTimeAsync(ms);
  return text;
}

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  Object.assign(server, { version: 'new', state: 'up', pageStatus: 200 });
  vi.stubGlobal('caches', fakeCaches());
  vi.stubGlobal('navigator', { locks: fakeLocks });
  vi.stubGlobal('fetch', async (url) => {
    if (server.state === 'down') throw new TypeError('Failed to fetch');
    if (server.state === 'silent') return new Promise(() => {});
    const offer = { version: server.version };
    if (url === `${ROOT}offline/packs.json`)
      return { ok: true, json: async () => ({ de: offer, en: offer }) };
    return new Response(pageOf(`${server.version} from the server`), { status: server.pageStatus });
  });
  await saveCopy('old');
  await startWorker();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each([GUIDE, `${GUIDE}index.html`, `${GUIDE}?from=search`, ...TOOLS])(
  'loads %s from the server once there is a newer release',
  async (path) => {
    expect(await visit(path)).toBe(pageOf('new from the server'));
  },
);

it('gives each page the data of its own release', async () => {
  await visit(GUIDE);
  expect(await visit('en/search.json', GUIDE)).toBe(pageOf('new from the server'));
  expect(await visit('en/search.json', OTHERS[0])).toBe(pageOf('old'));
  server.state = 'down';
  expect(await visit('en/search.json', GUIDE)).toBe(pageOf('old'));
});

it.each(OTHERS)('leaves %s to the copy', async (path) => {
  expect(await visit(path)).toBe(pageOf('old'));
});

it.each(['up', 'down', 'silent'])('serves a current copy unchanged while the server is %s', async (state) => {
  server.version = 'old';
  await visit(GUIDE);
  server.state = state;
  expect(await visit(GUIDE)).toBe(pageOf('old'));
});

it.each(['down', 'silent'])(
  'warns in the guide if the server is %s after any page saw the release',
  async (state) => {
    await visit(OTHERS[0]);
    server.state = state;
    await startWorker();
    const page = await visit(GUIDE);
    expect(page).toMatch(/^<main class="page"><p .*<p role="alert".*<\/p>old<\/main>$/);
    expect(page).toContain(en.outdatedGuide);
    expect(page).toContain(`href="${ROOT}en/offline/"`);
  },
);

it('learns of the release when it takes over from an earlier worker', async () => {
  listeners.activate({ waitUntil: () => {} });
  await vi.advanceTimersByTimeAsync(0);
  server.state = 'down';
  expect(await visit(GUIDE)).toContain(en.outdatedGuide);
});

it('warns in a guide that the server does not deliver', async () => {
  server.pageStatus = 404;
  expect(await visit(GUIDE)).toContain(en.outdatedGuide);
});

it('stops warning after an update', async () => {
  await visit(GUIDE);
  await saveCopy('new');
  server.state = 'down';
  expect(await visit(GUIDE)).toBe(pageOf('new'));
});

it('stops warning when the server returns to the saved release', async () => {
  await visit(GUIDE);
  server.version = 'old';
  await visit(GUIDE);
  server.state = 'down';
  expect(await visit(GUIDE)).toBe(pageOf('old'));
});
