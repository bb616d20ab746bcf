/** Follows every guide's page on every cluster of the matrix. */
import { describe, expect, it } from 'vitest';
import { loadGuide, readOutcomes } from '../../../src/site/how-to/files.ts';
import { guideIds, playMatrix, playVariant } from '../../../tools/exercise/matrix.ts';

it.each(guideIds())(
  '%s reaches its goal or stops the reader, as its page says',
  { timeout: 180_000 },
  (id) => {
    const { outcomes, problems } = playMatrix(loadGuide(id));
    expect(problems).toEqual([]);
    expect(readOutcomes(id), `Run: npm run exercise -- matrix ${id}`).toEqual(outcomes);
  },
);

/** Removes the elements of one kind that have this sign or step. A loop then runs once, on the example's name. */
const without = (instructions, safeguard: string) =>
  instructions.flatMap((one) => {
    if (`${one.kind} ${one.condition?.split(' ')[0] ?? one.step}` === safeguard) return [];
    if (`each ${one.sign}` === safeguard) return one.body;
    return one.body ? { ...one, body: without(one.body, safeguard) } : one;
  });

describe('without its safeguard', () => {
  it.each([
    ['grow-pool', 'zfs-root', 'stop boot-pool', /Harm 'no-boot-loader'/],
    ['replace-data-disk', 'zfs-root', 'stop partition', /Harm 'no-boot-loader'/],
    ['remove-dead-node', 'two-of-three', 'if blocked', /Harm 'fewer-votes'/],
    ['remove-dead-node', 'qdevice-dead', 'play stop-ha', /Harm 'fenced'/],
    ['repair-replication', 'no-ssh-before-failover', 'stop never-synced', /@unreplicated/],
    ['start-from-replica', 'trio-two-replicas', 'each jobs', /@unreplicated/],
    ['update-node', 'trio-one-replica', 'if three-nodes', /Timed out/],
  ])('%s fails on %s', (id, variant, safeguard, damage) => {
    const guide = loadGuide(id);
    const { problems } = playVariant(
      { ...guide, instructions: without(guide.instructions, safeguard) },
      variant,
    );
    expect(problems.join('\n')).toMatch(damage);
  });
});
