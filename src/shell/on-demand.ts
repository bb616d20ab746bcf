/**
 * Creates cluster simulations with shells whose programs and rules load on demand. Running one that is not loaded
 * throws `NotLoaded`.
 */

import { bootWorld, type ClusterSpec, createWorld } from '#simulator/boot.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import {
  cloneWorld,
  type RunOptions,
  Simulation,
  type SimulationDefinition,
} from '#simulator/kernel/simulation.ts';
import type { SubsystemFactory } from '#simulator/kernel/types.ts';
import { customClusterSpec } from '#simulator/scenarios/custom-cluster.ts';
import { parseCustomClusterName } from '#simulator/scenarios/custom-cluster-name.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { DEFAULT_RELEASE } from '#simulator/scenarios/release-name.ts';
import { atRelease, splitRelease } from '#simulator/scenarios/releases.ts';
import { zfsSandboxSpec } from '#simulator/scenarios/zfs-sandbox.ts';
import { readZfsSandbox, splitSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { clusterSubsystems } from '#simulator/subsystems.ts';
import { registry } from './programs/registry.ts';
import { emptyShellState, shellSubsystem } from './session/subsystem.ts';
import type { ShellWorld } from './types.ts';

/** All subsystems of a cluster with shells, lower layers first. */
export const shellSubsystems: readonly SubsystemFactory<ShellWorld>[] = [
  ...clusterSubsystems,
  () => shellSubsystem(registry),
];

const scenarios: Readonly<Record<string, ClusterSpec>> = presets;

const clone = (world: ShellWorld) => cloneWorld(world, ['events', 'output']);

/** Resolves the name of a preset or a user-defined cluster. */
function labNamed(name: string): ClusterSpec | undefined {
  if (Object.hasOwn(scenarios, name)) return scenarios[name];
  const own = parseCustomClusterName(name);
  return own && customClusterSpec(own);
}

/** Like `labNamed`, but also accepts a name combined with a release. */
function specNamed(name: string): ClusterSpec | undefined {
  const known = labNamed(name);
  if (known) return known;
  const { lab, release } = splitRelease(name);
  const spec = labNamed(lab);
  return spec && release !== DEFAULT_RELEASE ? atRelease(spec, release) : spec;
}

/** Resolves a scenario name to its cluster specification. Throws a RangeError for an unknown name. */
export function specOf(scenario: string | ClusterSpec): ClusterSpec {
  if (typeof scenario !== 'string') return scenario;
  const { lab, bench } = splitSandboxName(scenario);
  const spec = specNamed(lab);
  const read = bench === undefined ? undefined : readZfsSandbox(bench);
  if (!spec || read?.ok === false)
    throw new RangeError(`There is no scenario '${scenario}'. Known: ${Object.keys(scenarios).join(', ')}.`);
  return read ? zfsSandboxSpec(spec, read.bench) : spec;
}

/** The initial World of a scenario, with no sessions open. */
export function shellWorld(spec: ClusterSpec, seed: number): ShellWorld {
  return { ...createWorld(spec, seed), ...emptyShellState() };
}

/** Holds a scenario's initial World once its hosts have booted. */
interface Boot {
  world?: ShellWorld;
}

/** Definitions of the same seed and scenario name share one boot. */
const namedBoot = memoize((): Boot => ({}), 4);

/**
 * The simulation definition for a scenario, with no sessions open. The initial World is built once and then copied,
 * because booting its hosts is slow.
 * @throws RangeError when there is no scenario of that name.
 */
export function shellDefinition(
  scenario: string | ClusterSpec,
  seed: number,
): SimulationDefinition<ShellWorld> {
  const spec = specOf(scenario);
  const boot: Boot = typeof scenario === 'string' ? namedBoot(`${seed} ${scenario}`) : {};
  return {
    start() {
      boot.world ??= shellWorld(spec, seed);
      return clone(boot.world);
    },
    *prepare() {
      boot.world ??= { ...(yield* bootWorld(spec, seed)), ...emptyShellState() };
    },
    subsystems: shellSubsystems,
    clone,
  };
}

/** The simulation definition for an existing initial World. */
export function definitionOf(world: ShellWorld): SimulationDefinition<ShellWorld> {
  return { start: () => clone(world), subsystems: shellSubsystems, clone };
}

/** A fresh run of a scenario, by default without checkpoints. Sessions are opened with the input `shell.open`. */
export function startSimulation(
  scenario: string | ClusterSpec,
  seed = 1,
  { keepsCheckpoints = false }: RunOptions = {},
): Simulation<ShellWorld> {
  return new Simulation(shellDefinition(scenario, seed), { keepsCheckpoints });
}
