/** A planned stop, restart or migration is never drawn as a failure, and a failure always is. */
import { expect, it } from 'vitest';
import { simulationOf } from '#course/start/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { clusterView, faultActions } from '#widgets/workbench/picture/model/index.ts';
import { lanesOf } from '#widgets/workbench/timeline/lanes.ts';
import { storyView } from '#widgets/workbench/timeline/story-view.ts';
import { timelineTexts } from '#widgets/workbench/timeline/texts.ts';

function start(ha: boolean) {
  const guest = { memoryMib: 512, storage: 'vmdata', diskGib: 8, replication: { schedule: '*/5' }, ha };
  const simulation = simulationOf({
    cluster: 'pair-qdevice',
    workload: {
      pools: [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }],
      guests: [
        { ...guest, id: 100, type: 'vm', name: 'web' },
        { ...guest, id: 101, type: 'ct', name: 'test' },
      ],
    },
  });
  const apply = (input: Input) => simulation.apply(input);
  return {
    type(text: string) {
      simulation.apply({ kind: 'shell.open', session: text, host: 'PMX1' });
      simulation.apply({ kind: 'shell.line', session: text, text });
    },
    choose(key: string, label: string) {
      const action = faultActions(simulation.world, key, 'en').find((one) => one.label === label);
      if (!action) throw new Error(`${key} does not offer "${label}".`);
      action.inputs.forEach(apply);
    },
    /** Collects the tone and text of every guest, downtime counter and guest lane while time passes. */
    watch(seconds: number): readonly string[] {
      const seen = new Set<string>();
      for (let second = 0; second < seconds; second++) {
        apply({ kind: 'advance', ms: 1000 });
        const { nodes, summary } = clusterView(simulation.world, 'en');
        for (const { tone, status, isReplica } of nodes.flatMap(({ guests }) => guests))
          if (!isReplica) seen.add(`${tone} guest ${status}`);
        for (const { id, tone, label } of summary?.counters ?? [])
          if (id === 'downtime' && tone) seen.add(`${tone} counter ${label}`);
      }
      const story = storyView(simulation.world, 'en');
      for (const { name, spans } of story ? lanesOf(story, timelineTexts('en')) : [])
        if (/^(VM|CT) /.test(name)) for (const { tone } of spans) seen.add(`${tone} lane`);
      return [...seen];
    },
  };
}

const failures = (seen: readonly string[]) => seen.filter((one) => one.startsWith('failed'));

it.each([
  ['ha-manager migrate ct:101 PMX2', true],
  ['ha-manager relocate vm:100 PMX2', true],
  ['ha-manager migrate vm:100 PMX2', true],
  ['ha-manager set vm:100 --state stopped', true],
  ['ha-manager crm-command node-maintenance enable PMX1', true],
  ['qm reboot 100', true],
  ['reboot', true],
  ['pct migrate 101 PMX2 --restart', false],
  ['qm migrate 100 PMX2 --online --with-local-disks', false],
  ['qm shutdown 100', false],
  ['qm stop 100', false],
  ['pct stop 101', false],
  ['qm reset 100', false],
  ['qm suspend 100', false],
  ['pct reboot 101', false],
  ['vzdump 100 --mode stop --storage local', false],
  ['reboot', false],
])('shows no failure after "%s" (HA: %s)', (command, ha) => {
  const { type, watch } = start(ha);
  type(command);
  const seen = watch(240);
  expect(seen).not.toEqual(['healthy guest running']);
  expect(failures(seen)).toEqual([]);
});

it('says that a container restarts when HA moves it', () => {
  const { type, watch } = start(true);
  type('ha-manager migrate ct:101 PMX2');
  expect(watch(90)).toEqual(
    expect.arrayContaining(['degraded guest restarting', 'degraded counter CT 101 planned stop']),
  );
});

it.each([
  ['guest PMX1 100', 'Crash guest'],
  ['host  PMX1', 'Cut power'],
])('shows a failure of %s after "%s"', (key, label) => {
  const { choose, watch } = start(true);
  choose(key, label);
  expect(failures(watch(60))).toEqual(
    expect.arrayContaining(['failed guest down', 'failed counter VM 100 downtime', 'failed lane']),
  );
});

it('shows a failure if the node loses power during a planned restart', () => {
  const { type, choose, watch } = start(false);
  type('qm reboot 100');
  expect(failures(watch(3))).toEqual([]);
  choose('host  PMX1', 'Cut power');
  expect(watch(5).filter((one) => one.includes(' guest '))).toEqual(['failed guest down']);
});
