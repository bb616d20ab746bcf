/** Test cases for `link-speed.ts`: share links whose content reaches or exceeds each size limit. */

import { encodePlainRun, encodeRun, type UncheckedRun } from '../../src/course/run/saved-run.ts';
import { DUAL_NODE } from '../../src/course/start/presets.ts';
import type { Start } from '../../src/course/start/start.ts';
import { defaultAssumptions } from '../../src/my-cluster/assumptions.ts';
import type { Inventory } from '../../src/my-cluster/inventory.ts';
import type { ClusterSpec } from '../../src/simulator/scenario.ts';
import { LAB, labCluster, labNode } from '../../src/simulator/scenarios/lab-world.ts';
import { presets } from '../../src/simulator/scenarios/presets.ts';
import { encodeCluster } from '../../src/widgets/activities/my-cluster/share-link.ts';
import { type Fields, fragmentTo } from '../../src/widgets/ui/frame/fragment.ts';

export interface LinkCase {
  readonly path: string;
  /** Wait for the link to finish loading instead of cancelling it. */
  readonly isAwaited?: true;
  /** The initial content of `sessionStorage`. */
  readonly stored?: Readonly<Record<string, string>>;
}

/** A simulator run encoded in version 1 of the link format. */
const FORMAT_1_RUN =
  'wInVQ89baRQTRd328rBOSj_6kZ6QJZGOqeaBfRgOqOflfklmhB5xU9596p5CIW31MxzWF9em_YUda-JRtXrXAGRrHyeqwYLoW_WGx31S6tY_Orix2UfF6HkW2aDL4YCSNVHC';
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const COMMANDS = ['pvecm status', 'zfs list', 'ha-manager status', 'qm list', 'pvesr status'];

const times = <T>(count: number, make: (at: number) => T) =>
  Array.from({ length: count }, (_, at) => make(at));
const link = (page: string, widget: string, fields: Fields) => ({
  path: `/en/${page}/${fragmentTo(widget, fields)}`,
});
const embed = (widget: string, fields: Fields) => link(`embed/${widget}`, widget, fields);
const sandbox = (run: UncheckedRun) => link('sandbox', 'sandbox', { run: encodeRun(run) });

/** Builds a recorded simulator run that enters one shell command per second on the first node. */
function runOf(scenario: Start, lines: readonly string[], endMs = lines.length * 1000): UncheckedRun {
  const login = { kind: 'shell.open', session: 'PMX1', host: 'PMX1' };
  const inputs = [login, ...lines.map((text) => ({ kind: 'shell.line', session: 'PMX1', text }))];
  return {
    scenario,
    seed: 1,
    startMs: 0,
    entries: inputs.map((input, at) => ({ atMs: at * 1000, input })),
    endMs,
  };
}

const commands = (count: number) =>
  runOf(
    DUAL_NODE,
    times(count, (at) => COMMANDS[at % COMMANDS.length] ?? ''),
  );

const nodes = (count: number, runningForMs?: number): ClusterSpec => ({
  name: 'large',
  ...LAB,
  hosts: times(count, (at) => labNode(at + 1)),
  cluster: labCluster(count),
  runningForMs,
});

function largeCeph(): ClusterSpec {
  const { ceph, ...spec } = presets['trio-ceph'];
  return {
    ...spec,
    ceph: ceph && { ...ceph, pools: ceph.pools.map((pool) => ({ ...pool, pgCount: 2048 })) },
  };
}

function largeInventory(): Inventory {
  const node = (at: number) => `pve${at % 32}`;
  const disks = (vdev: number) => times(12, (at) => ({ name: `disk${vdev}-${at}`, sizeBytes: 4e12 }));
  return {
    name: 'large',
    nodes: times(32, (at) => ({ name: node(at), id: at + 1, votes: 1, addresses: [`10.0.0.${at + 1}`] })),
    pools: times(256, (at) => ({
      name: `tank${at >> 5}`,
      node: node(at),
      vdevs: times(8, (vdev) => ({ class: 'data', type: 'raidz2', disks: disks(vdev) })),
    })),
    storages: [{ id: 'vmdata', kind: 'zfs', type: 'zfspool', pool: 'tank0' }],
    guests: times(1000, (at) => ({
      id: 100 + at,
      type: 'vm',
      name: `guest${at}`,
      node: node(at),
      memoryMib: 2048,
      diskGib: 32,
      storages: ['vmdata'],
      replicas: times(8, (to) => ({ node: node(at + to + 1), schedule: '*/15' })),
      isHa: true,
    })),
  };
}

function myCluster(inventory: Inventory): LinkCase {
  const fields = encodeCluster({ inventory, assumptions: defaultAssumptions(inventory) }, true);
  return link('my-cluster', 'my-cluster', fields);
}

/** Factories for the cases, by name. Cases are built on demand, because packing two megabytes takes seconds. */
export const LINK_CASES: Readonly<Record<string, () => LinkCase>> = {
  'run: ordinary': () => sandbox(commands(20)),
  'run: format 1': () => link('sandbox', 'sandbox', { run: FORMAT_1_RUN }),
  'run: input of 3 MB': () => sandbox(runOf(DUAL_NODE, ['a'.repeat(3e6)])),
  'run: 30 inputs of 90 kB': () =>
    sandbox(
      runOf(
        DUAL_NODE,
        times(30, () => 'a'.repeat(90_000)),
      ),
    ),
  'run: 300,000 characters': () => link('sandbox', 'sandbox', { run: `2-${'a'.repeat(300_000)}` }),
  'run: 80 days': () => sandbox(runOf(DUAL_NODE, [], 80 * DAY_MS)),
  'run: one million events': () => ({ ...sandbox(runOf(DUAL_NODE, [], 80 * DAY_MS)), isAwaited: true }),
  'run: 2,000 commands': () => sandbox(commands(2000)),
  'run: 19,000 commands': () => sandbox(commands(19_000)),
  'run: endless shell loop': () => sandbox(runOf(DUAL_NODE, ['while true; do pvecm status; done'], DAY_MS)),
  'run: command at the work limit': () => sandbox(runOf(DUAL_NODE, ["awk 'BEGIN { while (1) i++ }'"])),
  'run: 9,000 files on ZFS': () => sandbox(runOf(DUAL_NODE, ['touch /tank/f{1..9000}'])),
  'run: 2 MB of output': () => sandbox(runOf(DUAL_NODE, ['seq 300000'])),
  'start: 32 nodes': () => sandbox(runOf({ cluster: nodes(32) }, [])),
  'start: 32 nodes, up for an hour': () => sandbox(runOf({ cluster: nodes(32, HOUR_MS) }, [])),
  'start: 8,192 placement groups': () => sandbox(runOf({ cluster: largeCeph() }, [])),
  'start: 100 disks': () => link('terminal', 'terminal', { bench: '2.4~100*4000787030016', type: '' }),
  'stored run: 80 days': () => {
    const { hash } = new URL(
      `http://localhost/${fragmentTo('sandbox', { run: encodePlainRun(runOf(DUAL_NODE, [], 80 * DAY_MS)) })}`,
    );
    return {
      path: '/en/sandbox/',
      stored: { 'quorate-kept /sandbox/ sandbox': `{"kind":"absent"}\n${hash}` },
    };
  },
  'lab: 80 days': () =>
    link('labs/lab-02', 'lab-02', {
      run: encodeRun(runOf({ cluster: 'empty-pair', setup: [{ lab: 'LAB-02' }] }, [], 80 * DAY_MS)),
      step: '2',
    }),
  'demo: 80 days': () =>
    link('live-demo/failure', 'live-demo', {
      run: encodeRun(runOf({ cluster: 'empty-pair' }, [], 80 * DAY_MS)),
    }),
  'deck builder: 5 hours': () =>
    link('presenter/builder', 'deck-builder', { run: encodeRun(runOf(DUAL_NODE, COMMANDS, 5 * HOUR_MS)) }),
  drill: () => link('drills/ticket', 'drill', { case: '412970' }),
  'my cluster: 32 nodes, 1,000 guests': () => myCluster(largeInventory()),
  'my cluster: 140 MB': () => myCluster({ ...largeInventory(), name: 'a'.repeat(140e6) }),
  calculator: () =>
    embed('calculator', { mtbf: `${'9'.repeat(100_000)}h`, goal: `0.${'9'.repeat(100_000)}` }),
  'block-builder: 24 blocks': () =>
    embed('block-builder', { blocks: `s(r12*0.05(${times(24, (at) => `bS*${1000 + at}-8`).join('~')}))` }),
  'block-builder: deeply nested': () =>
    embed('block-builder', { blocks: `${'s('.repeat(50_000)}bS*0.9${')'.repeat(50_000)}` }),
  'vdev-builder': () => embed('vdev-builder', { disks: '100*hdd4', vdevs: 'draid3_8_4.0-99', ashift: '9' }),
  'fill-level': () =>
    embed('fill-level', { level: '100', deleted: '90', snapshot: 'yes', files: 'small', search: 'best-fit' }),
  'from-a-to-b': () =>
    embed('from-a-to-b', {
      start: 'mirror.2.hdd8~mirror.2.hdd4',
      wanted: 'mirror.2.ssd960~mirror.3.hdd8_ssd960',
      free: '4.ssd960~4.hdd4',
      zfs: '2.4',
      used: '90',
    }),
  'remove-check': () =>
    embed('remove-check', { rows: times(6, () => 'data.mirror.8.12').join('~'), used: '90' }),
  'expansion-game': () =>
    embed('expansion-game', {
      moves: times(20_000, (at) => (at % 2 ? 'detach.tank.sdc' : 'attach.tank.sda.sdc')).join('~'),
    }),
  'ceph-failure': () =>
    embed('ceph-failure', {
      nodes: '4',
      events: times(60, (at) => ['PMX1', 'grace', 'wait'][at % 3]).join('-'),
    }),
  'shared-blocks': () =>
    embed('shared-blocks-snapshots', { do: times(200, (at) => (at % 2 ? 'write.1' : 'snapshot')).join('_') }),
  arena: () => embed('arena', { faults: times(8, (at) => `bit-rot~${41 + at}h`).join('_') }),
  years: () => embed('years', { years: '1000', common: '10', witness: 'unwatched' }),
  'votes-majority': () => embed('votes-majority', { votes: '3-3-3-3-3-3-3', cuts: '1-2-3-4-5-6', ha: 'on' }),
};
