/** Admin guide, "High Availability": node maintenance. */
import { describe, expect, it } from 'vitest';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { tasksOf } from '#simulator/tasks/tasks.ts';
import { openShell } from '../../support/shell.ts';
import { expectVotes } from '../damage/scripts.ts';
import { REPLICATE, START, VM } from './setup.ts';

const update = (node: string) => `${node}# apt update && apt dist-upgrade -y && echo updated
  => updated
  ${node}# reboot
  @ advance 6m
  ${expectVotes(node, 3)}`;

const inMaintenance = (
  node: string,
  other: string,
) => `${node}# ha-manager crm-command node-maintenance enable ${node}
  @ advance 2m
  ${node}# ha-manager status
  => vm:100 (${other}, started)
  ${update(node)}
  ${node}# ha-manager status
  => lrm ${node} (maintenance mode
  ${node}# ha-manager crm-command node-maintenance disable ${node}
  @ advance 3m`;

describe('rolling maintenance with reboots', () => {
  it.each([
    ['maintenance mode', [inMaintenance('PMX1', 'PMX2'), inMaintenance('PMX2', 'PMX1')]],
    [
      'the shutdown policy',
      ['PMX1# pvesh set /cluster/options --ha shutdown_policy=migrate', update('PMX1'), update('PMX2')],
    ],
  ])('keeps the VM reachable with %s and brings it back', (_, steps) => {
    const { world } = openShell('pair-qdevice').play(
      VM,
      START,
      REPLICATE,
      'PMX1# ha-manager add vm:100\n@ advance 1m',
      ...steps,
      'PMX1# ha-manager status\n=> vm:100 (PMX1, started)',
    );
    for (const node of ['PMX1', 'PMX2']) {
      expect(world.os[node]?.bootCount).toBe(2);
      expect(tasksOf(world, node).filter(({ type }) => type === 'qmigrate')).toMatchObject([
        { status: 'OK' },
      ]);
    }
    const spans = answeredSpans(world, '100');
    expect(spans.map(({ host }) => host)).toEqual(['PMX1', 'PMX2', 'PMX1']);
    const pauses = spans.slice(1).map(({ sinceMs }, index) => sinceMs - (spans[index]?.untilAtMs ?? 0));
    expect(Math.max(...pauses)).toBeLessThanOrEqual(100);
    expect(world.guests.lostData).toEqual({});
  });
});
