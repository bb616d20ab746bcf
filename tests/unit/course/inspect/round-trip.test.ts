import fc from 'fast-check';
import { expect, it } from 'vitest';
import { poolStateOf } from '../../../../src/course/exercise/facts/pools.ts';
import { COLLECT_COMMAND } from '../../../../src/course/inspect/collect-command.ts';
import type { Failure } from '../../../../src/course/inspect/report/failures.ts';
import { simulationOf } from '../../../../src/course/start/simulation.ts';
import type { Start } from '../../../../src/course/start/start.ts';
import { enliven, typeLine } from '../../../../src/course/worlds/start.ts';
import type { ShellWorld } from '../../../../src/shell/types.ts';
import { clientView, downtimeMs, missingRecords } from '../../../../src/simulator/experiments/client-view.ts';
import { cloneWorld } from '../../../../src/simulator/kernel/simulation.ts';
import { isQuorate } from '../../../../src/simulator/quorum/views.ts';
import { clusterOf, facts, imported, rowsOf } from './support.ts';

const LAYOUTS = {
  'sda sdb': ['data disk 1', 'data disk 1'],
  'mirror sda sdb mirror sdc sdd': ['data mirror 2', 'data mirror 2'],
  'raidz2 sda sdb sdc sdd log sde': ['data raidz2 4', 'log disk 1'],
  'raidz1 sda sdb sdc cache sdd': ['data raidz1 3', 'cache disk 1'],
} as const;

const guest = fc.record({
  type: fc.constantFrom('vm', 'ct'),
  place: fc.nat(3),
  ha: fc.nat(3),
  minutes: fc.constantFrom(0, 2, 5, 15),
});
const design = fc.record({
  cluster: fc.constantFrom('pair', 'pair-qdevice', '3-nodes', '4-nodes-qdevice'),
  vdevs: fc.constantFrom(
    'sda sdb',
    'mirror sda sdb mirror sdc sdd',
    'raidz2 sda sdb sdc sdd log sde',
    'raidz1 sda sdb sdc cache sdd',
  ),
  guests: fc.array(guest, { minLength: 2, maxLength: 4 }),
  seed: fc.integer({ min: 1, max: 1000 }),
});
const DESIGNS = fc.sample(design, { seed: 7, numRuns: 6 });

function startOf({ cluster, vdevs, guests, seed }: (typeof DESIGNS)[number]) {
  const nodes = Array.from({ length: Number.parseInt(cluster, 10) || 2 }, (_, at) => `PMX${at + 1}`);
  const specs = guests.map(({ type, place, ha, minutes }, at) => ({
    ...{ id: 100 + at, type, name: `guest${at}`, memoryMib: 512, storage: 'vmdata', diskGib: 8, ha: ha > 0 },
    host: nodes[place % nodes.length] ?? '',
    ...(minutes ? { replication: { schedule: `*/${minutes}` } } : {}),
  }));
  const start: Start = {
    cluster,
    seed,
    workload: { pools: [{ name: 'tank', vdevs, storage: 'vmdata' }], guests: specs },
  };
  return { start, nodes, specs };
}

function collect(base: ShellWorld, nodes: readonly string[]): string {
  const engine = enliven(cloneWorld(base, ['events', 'output']));
  for (const node of nodes) {
    typeLine(engine, node, COLLECT_COMMAND);
    engine.runUntil(engine.world.kernel.nowMs + 30_000);
  }
  return engine.world.output
    .slice(base.output.length)
    .filter(({ stream }) => stream === 'stdout')
    .map(({ text }) => text)
    .join('');
}

/** The same failure on the original cluster, whose networks have other names. */
function play(base: ShellWorld, { kind, faults, network }: Failure): ShellWorld {
  const engine = enliven(cloneWorld(base, ['events', 'output']));
  const name = { LAN: 'lan', 'Link 0': 'corosync0', 'Link 1': 'corosync1' }[network ?? ''] ?? '';
  for (const fault of faults) {
    const own = kind === 'qdevice' ? { ...fault, host: 'zeuge' } : fault;
    engine.apply({
      kind: 'hardware.fault',
      fault: own.kind === 'switch-off' ? { ...own, switch: name } : own,
    });
  }
  engine.runUntil(base.kernel.nowMs + (kind === 'disk' ? 60_000 : 300_000));
  return engine.world;
}

it.each(DESIGNS)(
  'imports its own output: $cluster, $vdevs, seed $seed',
  (each) => {
    const { start, nodes, specs } = startOf(each);
    const { world: base } = simulationOf(start);
    const text = collect(base, nodes);
    const hasQdevice = each.cluster.endsWith('qdevice');
    const read = facts(text);
    expect(imported(text).paste.notes).toEqual([]);
    expect(read).toMatchObject({
      quorate: true,
      qdevice: hasQdevice,
      expectedVotes: nodes.length + Number(hasQdevice),
    });
    expect(read.nodes).toEqual(
      nodes.map((name, at) => ({
        name,
        id: at + 1,
        votes: 1,
        addresses: [`10.10.10.${11 + at}`, `10.10.20.${11 + at}`],
      })),
    );
    expect(
      read.pools.map(({ vdevs }: { vdevs: object[] }) => vdevs.map((vdev) => Object.values(vdev).join(' '))),
    ).toEqual([LAYOUTS[each.vdevs]]);
    expect(read.storages).toContainEqual({ id: 'vmdata', type: 'zfspool' });
    expect(new Set(read.guests)).toEqual(
      new Set(specs.map(({ id, ha, host }) => (ha ? { id, ha, node: host } : { id }))),
    );
    const jobs = specs.flatMap(({ id, host, replication }) =>
      nodes
        .filter((node) => replication && node !== host)
        .map((target, at) => ({ id: `${id}-${at}`, target, ...replication })),
    );
    expect(new Set(read.replication)).toEqual(new Set(jobs));

    const rows = rowsOf(clusterOf(text));
    expect(rows.filter(({ failure }) => failure.kind === 'node')).toHaveLength(nodes.length);
    for (const { failure, result } of rows) {
      const world = play(base, failure);
      const label = JSON.stringify(failure.faults);
      expect(result?.hasQuorum, label).toBe(nodes.some((node) => isQuorate(world, node)));
      for (const { name, state } of result?.pools ?? [])
        expect(state, label).toBe(poolStateOf(world, failure.node ?? '', name));
      expect(result?.guests).toHaveLength(specs.length);
      for (const { id, outcome } of result?.guests ?? []) {
        const view = clientView(world, String(id), {
          sinceMs: base.kernel.nowMs,
          untilMs: world.kernel.nowMs,
        });
        const kind = view.outages.length === 0 ? 'unaffected' : view.isAnswered ? 'back' : 'down';
        expect(outcome.kind, `${label} ${id}`).toBe(kind);
        if (outcome.kind !== 'back') continue;
        expect(world.guests.running[outcome.node]?.[id]?.phase, label).toBe('up');
        // The HA daemons work in rounds of ten seconds, whose phases differ between the two runs.
        expect(Math.abs(outcome.downtimeS - downtimeMs(view) / 1000), label).toBeLessThanOrEqual(30);
        expect(missingRecords(view), label).toBeLessThanOrEqual(outcome.lossS ?? 0);
      }
    }
  },
  60_000,
);
