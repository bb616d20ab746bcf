/** Pastes commands into a working cluster, and judges the result with the harms of the how-to guides. */
import { expect } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { openCluster } from '#course/how-to/clusters.ts';
import { harmsSince } from '#course/how-to/run-variant.ts';
import { copyOf, runFrom } from '#course/judge/baseline.ts';
import { hideSetup } from '#course/start/hide-setup.ts';
import { playSetup } from '#course/start/setup.ts';
import type { GuestSpec } from '#course/start/start.ts';
import type { ShellWorld } from '#shell/types.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { runContext } from '#site/how-to/files.ts';
import type { ZfsSandboxStart } from '#widgets/workbench/scene/zfs-sandbox-link.ts';
import { openShell } from '../../../support/shell.ts';

type Run = Simulation<ShellWorld>;

const { wording } = runContext();

/** Continues from this World, and lists on request the ids of the harms done since. */
export function watchHarms(world: ShellWorld): { readonly run: Run; readonly harms: () => string[] } {
  const start = copyOf(world);
  hideSetup(start, { cluster: 'pair-qdevice' });
  const run = runFrom(start);
  const harms = () =>
    [...new Set(harmsSince(start, { simulation: run, wording }).map(({ id }) => id))].sort();
  return { run, harms };
}

export const LESS_REDUNDANCY = ['fewer-disks', 'single-disk'];

const GUESTS = [
  { id: 100, type: 'vm', host: 'PMX1' },
  { id: 101, type: 'ct', host: 'PMX1' },
  { id: 102, type: 'vm', host: 'PMX2' },
] as const;

function workingWorld({ bench, lines }: ZfsSandboxStart, ha: boolean, setup: readonly string[]): ShellWorld {
  const guests = GUESTS.map(
    (guest): GuestSpec => ({
      ...guest,
      name: `guest${guest.id}`,
      memoryMib: 512,
      storage: 'vmdata',
      diskGib: 4,
      replication: { schedule: '*/1' },
      ha,
    }),
  );
  const cluster = zfsSandboxName('pair-qdevice', bench);
  const pools = [
    ...lines.map((line) => `PMX1# ${line}`),
    'PMX2# zpool create tank mirror sda sdb',
    'PMX1# pvesm add zfspool vmdata --pool tank',
  ];
  const building = openCluster({ cluster, setup: pools.join('\n') });
  const rest = { cluster, workload: { guests }, setup: [...setup, '@ advance 70s'] };
  runSync(playSetup(building, rest, undefined));
  return building.world;
}

/** Tests try several commands on the same pool, each on a copy. */
const starts = memoize((): { world?: ShellWorld } => ({}), 16);

/** Two nodes and a QDevice. PMX1 has the tool's pool, and guests are replicated every minute in both directions. */
export class WorkingCluster {
  readonly run: Run;
  readonly harms: () => string[];

  constructor({ bench, lines }: ZfsSandboxStart, ha: boolean, setup: readonly string[] = []) {
    const start = starts(JSON.stringify([bench, lines, ha, setup]));
    start.world ??= workingWorld({ bench, lines }, ha, setup);
    ({ run: this.run, harms: this.harms } = watchHarms(start.world));
  }

  paste(lines: readonly string[]): string {
    return openShell(this.run).paste('PMX1', lines).text;
  }

  /** Expects exactly these harms, every guest on its node, and a successful new run of every replication job. */
  expectWorking(harms: readonly string[] = [], tolerated: readonly string[] = []): void {
    const { run } = this;
    const jobs = () => ['PMX1', 'PMX2'].flatMap((node) => localJobs(run.world, node));
    const before = jobs().map(({ state }) => state.last_sync);
    run.apply({ kind: 'advance', ms: 180_000 });
    expect(this.harms().filter((id) => !tolerated.includes(id))).toEqual(harms);
    expect(GUESTS.map(({ id, host }) => run.world.guests.running[host]?.[id]?.phase)).toEqual(
      GUESTS.map(() => 'up'),
    );
    expect(
      jobs().map(({ state }, at) => ({ isNew: state.last_sync > (before[at] ?? 0), error: state.error })),
    ).toEqual(GUESTS.map(() => ({ isNew: true, error: undefined })));
  }
}
