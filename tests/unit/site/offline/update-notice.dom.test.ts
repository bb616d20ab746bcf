import { beforeEach, expect, it, vi } from 'vitest';
import { watchForUpdate } from '#site/offline/update-notice.ts';
import { siteCopies } from '#widgets/study/offline/manage.ts';
import { fakeCaches } from './fake-caches.ts';

/** The server's release, or undefined while it cannot be reached. */
let release: string | undefined;

const isShown = () => !document.querySelector('[data-update-notice]').hidden;

async function openPage(path = '/en/zfs/pools/') {
  history.replaceState(null, '', path);
  document.body.innerHTML = '<div data-update-notice hidden><button></button></div>';
  watchForUpdate();
  await vi.advanceTimersByTimeAsync(0);
}

beforeEach(async () => {
  vi.stubGlobal('caches', fakeCaches());
  vi.stubGlobal('fetch', async () => {
    if (!release) throw new TypeError('Failed to fetch');
    return { ok: true, json: async () => ({ de: { version: release }, en: { version: release } }) };
  });
  const { root } = siteCopies();
  await (await caches.open(`quorate-offline ${root} en 1`)).put(`${root}offline/in-use`, new Response());
});

it.each([
  ['the connection returns', () => dispatchEvent(new Event('online'))],
  ['the tab is shown again', () => document.dispatchEvent(new Event('visibilitychange'))],
])('appears on an open page when %s', async (_, trigger) => {
  release = undefined;
  await openPage();
  expect(isShown()).toBe(false);
  release = '2';
  trigger();
  await vi.advanceTimersByTimeAsync(0);
  expect(isShown()).toBe(true);
});

it('stays dismissed until the next release', async () => {
  release = '2';
  await openPage();
  document.querySelector('button').click();
  expect(isShown()).toBe(false);
  await openPage();
  expect(isShown()).toBe(false);
  release = '3';
  await openPage();
  expect(isShown()).toBe(true);
});

it.each([
  ['for a current copy', '1', '/en/zfs/pools/'],
  ['in a lab', '2', '/en/labs/l0-1/'],
])('does not appear %s', async (_, version, path) => {
  release = version;
  await openPage(path);
  expect(isShown()).toBe(false);
});
