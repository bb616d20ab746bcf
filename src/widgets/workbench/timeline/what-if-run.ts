/**
 * A what-if run is a second run for comparison, which follows the scene's clock. Loaded lazily with the simulator.
 */

import type { Task } from '#course/base/task.ts';
import { replayRun } from '#course/run/replay.ts';
import type { SavedRun } from '#course/run/saved-run.ts';
import { changeRun, hasPowerCut, LATER_MS, type WhatIfChange } from '#course/run/what-if.ts';
import { toStart } from '#course/start/start.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { qnetdView } from '#simulator/quorum/views.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { buildCluster } from '../scene/cluster-scene.ts';
import { TaskRunner } from '../scene/task-runner.ts';

/** The change applied to the what-if run; undefined for an unchanged copy kept for comparison. */
export type Difference = WhatIfChange | undefined;

export class WhatIfRun {
  readonly difference: Difference;
  readonly #run: SavedRun;
  readonly #simulation: Simulation<ShellWorld>;
  readonly #shiftMs: number;

  constructor(run: SavedRun, simulation: Simulation<ShellWorld>, difference: Difference) {
    this.difference = difference;
    this.#run = run;
    this.#shiftMs = difference?.kind === 'later' ? LATER_MS : 0;
    this.#simulation = simulation;
  }

  /** The what-if run's run, which the scene can continue from. */
  get run(): SavedRun {
    const { entries, endMs } = this.#simulation.journal;
    return { ...this.#run, startMs: this.#simulation.startMs, entries: [...entries], endMs };
  }

  /** The what-if run's World at this virtual time of the scene. */
  worldAt(sceneMs: number): Readonly<ShellWorld> {
    const atMs = sceneMs + this.#shiftMs;
    const { nowMs } = this.#simulation;
    if (atMs < nowMs) this.#simulation.rewindToTime(atMs);
    else this.#simulation.apply({ kind: 'advance', ms: atMs - nowMs });
    return this.#simulation.world;
  }
}

function* replayWhatIfRun(run: SavedRun, difference: Difference): Task<WhatIfRun> {
  const simulation = yield* buildCluster(toStart(run.scenario, run.seed));
  yield* replayRun(simulation, run);
  return new WhatIfRun(run, simulation, difference);
}

/** Creates a what-if run by replaying the run with `difference` applied, in time slices that keep the page responsive. */
export async function createWhatIfRun(
  run: SavedRun,
  faultMs: number,
  difference: Difference,
): Promise<WhatIfRun> {
  // Load all shell programs first: the what-if run may need some that the scene did not, and `worldAt` cannot wait for a
  // download.
  await importWithRetry(() => import('#shell/programs/index.ts'));
  const task = replayWhatIfRun(difference ? changeRun(run, faultMs, difference) : run, difference);
  return new Promise((resolve, reject) => new TaskRunner().run(task, resolve).catch(reject));
}

/** The what-if changes that are relevant to this run. */
export function changesFor(world: ShellWorld, run: SavedRun, faultMs: number): readonly WhatIfChange[] {
  const qdeviceHost = Object.keys(world.hardware.hosts).find(
    (host) => qnetdView(world, host)?.clusters.length,
  );
  const powerCutHost = Object.keys(world.pmxcfs.hosts).find((host) => hasPowerCut(run, faultMs, host));
  // Offer to add a QDevice only if there is no setup script, since one written for two votes may fail with three.
  const { cluster, setup } = toStart(run.scenario);
  return [
    ...(qdeviceHost === undefined ? [] : [{ kind: 'no-device', host: qdeviceHost } as const]),
    ...(cluster === 'pair' && !setup && qdeviceHost === undefined
      ? [{ kind: 'with-device', scenario: 'pair-qdevice' } as const]
      : []),
    ...(powerCutHost === undefined ? [] : [{ kind: 'shut-down', host: powerCutHost } as const]),
    { kind: 'later' },
  ];
}
