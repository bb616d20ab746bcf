import { beforeEach, expect, it, vi } from 'vitest';
import { Entries } from '../../../../src/site/names/entries.ts';

const BUILD = '/how-to/build-cluster/';

function open(path: string, sharedKeys: Record<string, string>): Entries {
  const entries = new Entries(path, sharedKeys);
  entries.load();
  return entries;
}

beforeEach(() => {
  sessionStorage.clear();
  localStorage.clear();
});

it('a name that 0.6.0 shared stays in its guide, and no longer reaches the others', () => {
  open(BUILD, { first: 'node:node', guest: 'guest:guest' }).set('guest', '900');
  const entries = open(BUILD, { first: 'node:node' });
  expect(entries.values.guest).toBe('900');
  entries.set('first', 'cellar');
  expect(open(BUILD, { first: 'node:node' }).values.guest).toBe('900');
  expect(open('/how-to/after-failover/', { guest: 'guest:guest' }).values.guest).toBe('');
});

it('sets answers aside after twelve hours, but not those of 0.6.0, which have no time', () => {
  open(BUILD, {}).set('power', 'off');
  vi.setSystemTime(Date.now() + 48 * 3_600_000);
  expect(open(BUILD, {}).isSetAside).toBe(false);
  open(BUILD, {}).noteAnswer();
  vi.setSystemTime(Date.now() + 11 * 3_600_000);
  expect(open(BUILD, {}).isSetAside).toBe(false);
  vi.setSystemTime(Date.now() + 2 * 3_600_000);
  expect(open(BUILD, {})).toMatchObject({ isSetAside: true, values: { power: 'off' } });
});
