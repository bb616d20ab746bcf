/** Builds each pool in the simulator, and pulls each of its disks from a copy. */
import { describe, expect, it } from 'vitest';
import { pool } from '#course/quiz/pictures/families/pool.ts';
import { NONE } from '#course/quiz/pictures/family.ts';
import { casesAndExamples, diskName, TB, vdevWords, ZfsHost } from './zfs-host.ts';

const NEW_DISK = diskName(12);

function build(empty, { vdevs, failed, resilvering }) {
  const host = empty.copy();
  let slot = 0;
  const words = vdevs.map(({ kind, disks }) =>
    vdevWords(
      kind,
      Array.from({ length: disks }, () => diskName(slot++)),
    ),
  );
  host.must(`zpool create -O compression=off tank ${words.join(' && zpool add -f tank ')}`);
  host.must('dd if=/dev/urandom of=/tank/data bs=1M count=16 && zpool sync');
  host.pull(...failed, ...resilvering);
  for (const disk of resilvering) host.must(`zpool replace -f tank ${disk} ${NEW_DISK}`);
  expect(host.run('zpool status tank').includes('resilver in progress')).toBe(resilvering.length > 0);
  return host;
}

describe('the disks that must not fail next', () => {
  it('are those whose failure stops the simulated pool', () => {
    const empty = ZfsHost.withDisks(Array(13).fill(TB));
    // A resilver must still be running when the next disk fails.
    empty.must('echo 1 > /sys/module/zfs/parameters/zfs_scan_suspend_progress');
    for (const facts of casesAndExamples('pool')) {
      const host = build(empty, facts);
      const options = pool.ask(facts, 'en').options.filter(({ id }) => id !== NONE);
      const isFatal = (id) => {
        const copy = host.copy();
        copy.pull(facts.resilvering.includes(id) ? NEW_DISK : id);
        return /state: (SUSPENDED|UNAVAIL)/.test(copy.run('zpool status tank'));
      };
      expect(
        options.map(({ id }) => [id, isFatal(id)]),
        JSON.stringify(facts),
      ).toEqual(options.map(({ id, right }) => [id, right]));
    }
  });

  it.each([
    ['a lost vdev', { failed: ['sda', 'sdb'] }],
    ['a vdev that has only a resilvering disk', { failed: ['sda'], resilvering: ['sdb'] }],
    ['a disk that the pool does not have', { failed: ['sdz'] }],
    ['a disk in two states', { failed: ['sda'], resilvering: ['sda'] }],
    ['more disks than the picture has room for', { vdevs: Array(3).fill({ kind: 'raidz1', disks: 4 }) }],
  ])('are not asked for %s', (_, change) => {
    const facts = { vdevs: Array(2).fill({ kind: 'mirror', disks: 2 }), failed: [], resilvering: [] };
    expect(pool.schema.safeParse(facts).success).toBe(true);
    expect(pool.schema.safeParse({ ...facts, ...change }).success).toBe(false);
  });
});
