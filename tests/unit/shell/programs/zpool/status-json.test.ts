import { expect, test } from 'vitest';
import * as z from 'zod/mini';
import { smallWorldShell } from '../../small-world.ts';

const vdev = z.object({
  parent: z.optional(z.string()),
  rep_dev_size: z.optional(z.string()),
  get vdevs() {
    return z.optional(z.record(z.string(), vdev));
  },
});
const report = z.object({ pools: z.record(z.string(), z.object({ vdevs: z.record(z.string(), vdev) })) });

function statusOf(options: string) {
  const shell = smallWorldShell();
  shell.type('PMX1', 'truncate -s 1100M d1 d2 d3');
  shell.type('PMX1', 'zpool create tank mirror /root/d1 /root/d2 /root/d3');
  const { pools } = report.parse(JSON.parse(shell.type('PMX1', `zpool status -j -p ${options} tank`).text));
  return pools.tank?.vdevs ?? {};
}

test('nested: each vdev appears only inside its parent', () => {
  const { tank, ...others } = statusOf('');
  expect(others).toEqual({});
  expect(Object.keys(tank?.vdevs ?? {})).toEqual(['mirror-0']);
  expect(Object.keys(tank?.vdevs?.['mirror-0']?.vdevs ?? {})).toHaveLength(3);
});

test('flat: every descendant of the root vdev appears both inside it and beside it', () => {
  const { tank, ...others } = statusOf('--json-flat-vdevs');
  expect(Object.keys(tank?.vdevs ?? {})).toEqual(Object.keys(others));
  expect(Object.keys(others).at(-1)).toBe('mirror-0');
  expect(Object.values(others).map(({ parent }) => parent)).toEqual([...Array(3).fill('mirror-0'), 'tank']);
});

test('rep_dev_size of a top-level vdev is a whole number of metaslabs', () => {
  const size = Number(statusOf('').tank?.vdevs?.['mirror-0']?.rep_dev_size);
  expect(size).toBeGreaterThan(0);
  expect(size % 2 ** 24).toBe(0);
});
