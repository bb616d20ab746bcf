/** Writes each case's history in the simulator, deletes what the question names, and measures the space that is freed. */
import { describe, expect, it } from 'vitest';
import { snapshots } from '#course/quiz/pictures/families/snapshots.ts';
import { NONE } from '#course/quiz/pictures/family.ts';
import { casesAndExamples, TB, ZfsHost } from './zfs-host.ts';

const SNAPSHOTS = ['mon', 'tue', 'wed'];
const FILE_OF_POSITION = ['shop', 'shop', 'mail', 'mail'];
const MIB = 2 ** 20;

/**
 * Version n of a block is written as a file of 2^(n-1) MiB, and each position is played alone. The space that
 * the pool gets back then tells exactly which versions were freed.
 */
function freedVersions(empty, versions, isDeleted) {
  const host = empty.copy();
  const steps = [...versions].flatMap((version, row) => [
    ...(version === versions[row - 1]
      ? []
      : [`dd if=/dev/urandom of=/tank/file bs=1M count=${2 ** (version - 1)}`]),
    ...(row < versions.length - 1 ? [`zfs snapshot tank@${SNAPSHOTS[row]}`] : []),
  ]);
  const deletions = isDeleted.flatMap((is, row) =>
    is ? (row < versions.length - 1 ? `zfs destroy tank@${SNAPSHOTS[row]}` : 'rm /tank/file') : [],
  );
  const usedAfter = (commands) => {
    host.must([...commands, 'zpool sync'].join(' && '));
    return Number(host.run('zfs get -Hpo value used tank')) / MIB;
  };
  const freed = Math.round(usedAfter(steps) - usedAfter(deletions));
  return [1, 2, 3, 4].filter((version) => freed & (2 ** (version - 1)));
}

describe('the blocks that a deletion frees', () => {
  it('are those whose space the simulated pool gets back', () => {
    const empty = ZfsHost.withDisks([TB]);
    empty.must('zpool create -O compression=off tank sda');
    const played = new Map();
    for (const facts of casesAndExamples('snapshots')) {
      const freed = facts.versions.flatMap((versions, at) => {
        const file = FILE_OF_POSITION[at];
        const earlierBlocks = facts.versions.slice(0, at).reduce((sum, one) => sum + Number(one.at(-1)), 0);
        const isDeleted = [...SNAPSHOTS.slice(0, versions.length - 1), file].map((name) =>
          facts.deleted.includes(name),
        );
        const key = `${versions} ${isDeleted}`;
        if (!played.has(key)) played.set(key, freedVersions(empty, versions, isDeleted));
        return played.get(key).map((version) => `${earlierBlocks + version}`);
      });
      const right = snapshots.ask(facts, 'en').options.flatMap(({ id, right }) => (right ? id : []));
      expect(right, JSON.stringify(facts)).toEqual(freed.length > 0 ? freed : [NONE]);
    }
  });

  it.each([
    ['a snapshot that does not exist', { deleted: ['tue'] }],
    ['a deletion that is named twice', { deleted: ['mon', 'mon'] }],
    ['an overwritten block that returns', { versions: ['121', '111', '111', '111'] }],
    ['positions with different numbers of rows', { versions: ['11', '112', '11', '11'] }],
  ])('are not asked for %s', (_, change) => {
    const facts = { versions: ['11', '12', '11', '11'], deleted: ['mon'] };
    expect(snapshots.schema.safeParse(facts).success).toBe(true);
    expect(snapshots.schema.safeParse({ ...facts, ...change }).success).toBe(false);
  });
});
