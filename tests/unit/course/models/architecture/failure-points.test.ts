import { describe, expect, it } from 'vitest';
import { outcomeOf, singlePointsOf } from '#course/models/architecture/failure-points.ts';
import { STACKS, traceFault } from '#course/models/architecture/storage-layers.ts';
import { runTimeline } from '#course/three-architectures/run.ts';
import { faultPresets } from '#course/three-architectures/timeline.ts';
import { EXAMPLES, withPartToggled } from '#widgets/explorables/availability/failure-points/settings.ts';

const dual = EXAMPLES['dual-node'];
const doubled = { hasSecondSwitch: true, hasSecondUps: true };

describe('single points of failure', () => {
  it.each([
    ['the dual node of the lesson', dual, ['switch1', 'ups1', 'node1']],
    ['two nodes without a QDevice', { ...dual, ...doubled, qdevice: 'none' }, ['node1', 'node2']],
    ['a fully redundant dual node', { ...dual, ...doubled, qdevice: 'external' }, []],
    ['the course setup', EXAMPLES.reference, ['switch1']],
    ['a single node', { ...EXAMPLES['single-node'], ...doubled }, ['node1']],
    ['Ceph', EXAMPLES.ceph, ['switch1', 'ups1']],
  ] as const)('of %s', (_, setup, parts) => expect(singlePointsOf(setup)).toEqual(parts));

  it('a backup fences a healthy node only when Corosync shares the LAN', () => {
    const states = (hasLinks: boolean) =>
      outcomeOf({ ...EXAMPLES.backup, hasLinks }, []).nodes.map((n) => n.state);
    expect(states(false)).toEqual(['up', 'fenced']);
    expect(states(true)).toEqual(['up', 'up']);
  });

  it('a part counts as tested only when it failed alone', () => {
    const both = withPartToggled(withPartToggled({ ...dual, isMultiple: true }, 'node2'), 'ups1');
    expect(both).toMatchObject({ failed: ['node2', 'ups1'], tested: ['node2'] });
    expect(withPartToggled(withPartToggled(dual, 'node2'), 'ups1')).toMatchObject({
      failed: ['ups1'],
      tested: ['node2', 'ups1'],
    });
  });

  it.each([
    ['F1', 'dual-node', ['disk1a']],
    ['F3', 'single-node', ['node1']],
    ['F3', 'dual-node', ['node1']],
    ['F3', 'ceph', ['node1']],
    ['F5', 'dual-node', ['link1']],
    ['F9', 'dual-node', ['qdevice', 'node1']],
  ] as const)('%s on %s ends as in the simulator', (fault, architecture, failed) => {
    const outages = runTimeline(architecture, faultPresets[fault])?.client.outages ?? [];
    const minutes = outages.reduce((sum, { sinceMs, untilMs }) => sum + untilMs - sinceMs, 0) / 60_000;
    const recovery = minutes < 10 ? 'failover' : 'down';
    expect(outcomeOf({ ...EXAMPLES.reference, architecture }, failed).service).toBe(
      minutes === 0 ? 'running' : recovery,
    );
  });
});

it.each([
  ['lostWrite', ['corrupt', 'readError', 'correct']],
  ['cache', ['corrupt', 'readError', 'impossible']],
  ['bitFlip', ['corrupt', 'corrupt', 'corrupt']],
  ['unreadable', ['correct', 'correct', 'correct']],
] as const)('%s in ext4 on RAID, ZFS on RAID and ZFS on an HBA', (fault, results) => {
  expect(STACKS.map((stack) => traceFault(stack, fault).result)).toEqual(results);
});
