import { afterEach, expect, it, vi } from 'vitest';
import { createServerProbe } from '#site/lms/server-probe.ts';
import { scormPackage } from '#tools/package/scorm.ts';

const ADDRESS = 'http://localhost/content/1/launch.html';
const files = scormPackage(new Map(), { id: 'quorate', completion: 'exam', lang: 'en' });

type Answer = (url: URL, options: RequestInit) => Response | Promise<Response>;

const launchPage = () => new Response(String(files.get('launch.html')));
const status = (code: number) => () => new Response('', { status: code });
const networkError = () => Promise.reject(new TypeError('Failed to fetch'));

function answerWith(answer: Answer) {
  const fetch = vi.fn(async (url: URL, options: RequestInit) => answer(url, options));
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('asks for a new address each time, without the cache and without following a redirect', async () => {
  const fetch = answerWith(launchPage);
  const check = createServerProbe(ADDRESS);
  expect([await check(), await check()]).toEqual(['reachable', 'reachable']);
  expect(new Set(fetch.mock.calls.map(([url]) => url.href)).size).toBe(2);
  expect(fetch.mock.calls[0][1]).toMatchObject({ cache: 'no-store', redirect: 'manual' });
});

it.each<[string, Answer]>([
  ['a network error', networkError],
  ["a proxy's 502", status(502)],
  ['a redirect', status(303)],
  ['a login page', () => new Response('<form id="login">')],
  ['a cached copy of the usual address', (url) => (url.search ? networkError() : launchPage())],
])('takes %s for an outage', async (_name, answer) => {
  answerWith(launchPage);
  const check = createServerProbe(ADDRESS);
  await check();
  answerWith(answer);
  expect(await check()).toBe('unreachable');
});

it('gives up on a server that does not answer', async () => {
  answerWith(launchPage);
  const check = createServerProbe(ADDRESS);
  await check();
  const timer = new AbortController();
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(timer.signal);
  answerWith(
    (_url, { signal }) => new Promise((_resolve, reject) => signal.addEventListener('abort', reject)),
  );
  const pending = check();
  timer.abort();
  expect(await pending).toBe('unreachable');
});

it.each([status(403), status(500), networkError])(
  'leaves out a query that the server rejects (%#)',
  async (reject) => {
    answerWith((url) => (url.search ? reject() : launchPage()));
    const check = createServerProbe(ADDRESS);
    expect(await check()).toBe('reachable');
    answerWith(networkError);
    expect(await check()).toBe('unreachable');
  },
);

it('relies on the SCORM API if the server refuses every check', async () => {
  answerWith(status(403));
  expect(await createServerProbe(ADDRESS)()).toBe('reachable');
});

it('draws no conclusion from a check that has never worked', async () => {
  answerWith(networkError);
  expect(await createServerProbe(ADDRESS)()).toBe('unknown');
});
