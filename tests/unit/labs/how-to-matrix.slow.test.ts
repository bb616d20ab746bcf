/** Follows every guide's page on every cluster of the matrix. */
import { describe, expect, it } from 'vitest';
import { loadGuide, readOutcomes } from '#site/how-to/files.ts';
import { guideIds, playMatrix, playMistakes, playVariant } from '#tools/exercise/matrix.ts';

it.each(guideIds())('%s reaches its goal or stops the reader, as its page says', (id) => {
  const { outcomes, problems } = playMatrix(loadGuide(id));
  expect(problems).toEqual([]);
  expect(readOutcomes(id), `Run: npm run exercise -- matrix ${id}`).toEqual(outcomes);
});

/** Removes the elements of one kind that have this sign or step. A loop then runs once, on the example's name. */
const without = (instructions, safeguard: string) =>
  instructions.flatMap((one) => {
    if (`${one.kind} ${one.condition?.split(' ')[0] ?? one.step ?? one.fact}` === safeguard) return [];
    if (`each ${one.sign}` === safeguard) return one.body;
    return one.body ? { ...one, body: without(one.body, safeguard) } : one;
  });

describe('without its safeguard', () => {
  const cases: readonly (readonly [string, string, string, RegExp])[] = [
    ['free-full-pool', 'zfs-root', 'play restart', /Device or resource busy/],
    ['repair-replication', 'host-keys', 'if host-key', /Timed out/],
    ['repair-replication', 'source-full', 'if source-full', /Timed out/],
    ['repair-replication', 'restricted-storage', 'if restricted', /Timed out/],
    ['repair-replication', 'disk-on-directory', 'if not-zfs', /Timed out/],
    ['repair-replication', 'bind-mount', 'if host-path', /Timed out/],
    ['free-full-pool', 'zfs-root-files', 'if file', /Timed out/],
    ['free-full-pool', 'shared-snapshots', 'if shared', /Timed out.*30\sGiB/],
    ['free-full-pool', 'plain-reservation', 'if plain', /Timed out.*800\sGiB/],
    ['repair-replication', 'migration-network', 'if no-address', /Timed out/],
    ['replace-qdevice', 'database-unreadable', 'if service-failed', /Timed out/],
    ['replace-qdevice', 'client-missing', 'if old-certificates', /Timed out/],
    ['replace-qdevice', 'client-stopped', 'play client', /Timed out/],
    ['replace-data-disk', 'faulted-cable', 'if faulted', /Timed out/],
    ['start-from-replica', 'scratch-disk', 'if dispensable', /qm start 100' exited/],
    ['clear-ha-error', 'scratch-disk', 'play remove', /Timed out/],
    ['clear-ha-error', 'protected-guest', 'if refused', /Timed out/],
    ['after-failover', 'earlier-rescue', 'if taken', /@unreplicated/],
    ['grow-pool', 'zfs-root', 'stop boot-pool', /Harm 'no-boot-loader'/],
    ['replace-data-disk', 'zfs-root', 'stop partition', /The field 'old' refuses .*-part3/],
    ['remove-dead-node', 'two-of-three', 'if blocked', /Harm 'fewer-votes'/],
    ['remove-dead-node', 'qdevice-dead', 'play stop-ha', /Harm 'fenced'/],
    [
      'remove-dead-node',
      'pair-qdevice',
      'if !has-device',
      /only the cable of eno1, and guest 100 runs twice/,
    ],
    ['remove-dead-node', 'qdevice-dead-no-pause', 'if locked', /reboots, and PMX1 has no quorum/],
    ['repair-replication', 'no-ssh-before-failover', 'stop never-synced', /@unreplicated/],
    ['start-from-replica', 'trio-two-replicas', 'each jobs', /@unreplicated/],
    ['start-from-replica', 'moved-to-lvm-thin', 'stop skipped', /qm start 100' exited/],
    ['clear-ha-error', 'stale-replica', 'stop skipped', /Harm 'data-loss'/],
    ['after-failover', 'cloud-init-on-directory', 'if !container', /Timed out.*responds on PMX1/],
    ['after-failover', 'detached-disk', 'if left-behind', /Timed out.*responds on PMX1/],
    ['unlock-guest', 'send-running', 'if sending', /dataset is busy/],
    ['unlock-guest', 'held', 'each tags', /being held/],
    ['update-node', 'trio-one-replica', 'if three-nodes', /Timed out/],
    ['update-node', 'keep-apart', 'if apart', /Timed out/],
    ['update-node', 'keep-apart', 'play apart-again', /Timed out.*disable/],
    ['update-node', 'pinned', 'if pinned', /Timed out/],
    ['update-node', 'pinned-8-4', 'play pin-again', /Timed out.*groups\.cfg/],
    ['remove-dead-node', 'expendable-guests', 'if expendable', /Timed out.*101\.conf/],
  ];

  it.each(cases)('%s fails on %s', (id, variant, safeguard, damage) => {
    const guide = loadGuide(id);
    const { problems } = playVariant(
      { ...guide, instructions: without(guide.instructions, safeguard) },
      variant,
    );
    expect(problems.join('\n')).toMatch(damage);
  });
});

it.each([
  ['data-files', '/tank/backup/old.vma'],
  ['system-log', '/var/log/backup.log'],
  ['system-disk', '/var/lib/vz/template/iso/old.iso'],
])('the search on a full pool lists the file to delete (%s)', (variant, file) => {
  let found = '';
  playVariant(loadGuide('free-full-pool'), variant, {
    onCommand: (_, command) => (output) => {
      if (command.text.startsWith('du ')) found += output;
    },
  });
  expect(found).toContain(`\t${file}\n`);
});

it('a job that hangs on the dead node leaves the list only once its ssh process is ended', () => {
  const lastList = (guide) => {
    let list = '';
    playVariant(guide, 'died-during-run', {
      onCommand: (_, command) => (output) => {
        if (command.text === 'pvesr list') list = output;
      },
    });
    return list;
  };
  const guide = loadGuide('remove-dead-node');
  expect(lastList(guide)).not.toContain('100-0');
  expect(lastList({ ...guide, instructions: without(guide.instructions, 'if jobs') })).toContain('100-0');
});

it('a wrong answer about the QDevice ends in fencing only without its comparison', () => {
  const guide = loadGuide('update-node');
  const instructions = without(guide.instructions, 'confirm two-votes');
  const unchecked = { ...guide, instructions };
  expect(playMistakes(unchecked, 'pair', playVariant(unchecked, 'pair')).join()).toMatch(
    /votes=qdevice: Harm 'fenced'/,
  );
});

it('a wrong release ends in fencing only without the check that HA is off', () => {
  const guide = loadGuide('network-maintenance');
  const result = playVariant(guide, 'release-7-3');
  const unchecked = { ...guide, instructions: without(guide.instructions, 'play ha-off') };
  expect(playMistakes(guide, 'release-7-3', result)).toEqual([]);
  expect(playMistakes(unchecked, 'release-7-3', result).join('\n')).toMatch(/release=9.2: Harm 'fenced'/);
});
