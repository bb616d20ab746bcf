/**
 * A Start describes the initial state of a simulation, as plain data. This module loads neither the simulator nor the
 * schema.
 */
import type { ClusterSpec } from '#simulator/scenario.ts';
import { DEFAULT_RELEASE, migrateRelease, type ReleaseName } from '#simulator/scenarios/release-name.ts';
import { splitRelease, withRelease } from '#simulator/scenarios/releases.ts';
import { splitSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { fingerprintOf } from '../base/fingerprint.ts';
import type { SetupLine } from '../script/script.ts';

export const DEFAULT_SEED = 1;

export interface PoolSpec {
  readonly name: string;
  /** The pool's vdevs as `zpool create` takes them: `mirror sda sdb`. */
  readonly vdevs: string;
  /** The hosts on which to create the pool. Default: every Proxmox VE node. */
  readonly hosts?: readonly string[];
  /** Id of the Proxmox VE storage to add for it. */
  readonly storage?: string;
}

export interface GuestSpec {
  readonly id: number;
  readonly type: 'vm' | 'ct';
  readonly name: string;
  /** The node on which to create the guest. Default: the first node that has the storage. */
  readonly host?: string;
  readonly memoryMib: number;
  readonly storage: string;
  readonly diskGib: number;
  /** The guest's replication schedule and targets. `to` defaults to every other node that has the storage. */
  readonly replication?: { readonly schedule: string; readonly to?: readonly string[] };
  readonly ha?: boolean;
}

export interface Workload {
  readonly pools?: readonly PoolSpec[];
  readonly guests?: readonly GuestSpec[];
}

/** Refers to the setup of a built-in lab (revision 1 by default), or to the demo steps before the named one. */
export type StepsReference = { readonly lab: string; readonly revision?: number } | { readonly demo: string };

/** An entry of a setup. A plain string is a script line (`PMX1# …`, `PMX1< …`, `@ …`) that must succeed. */
export type SetupEntry = string | SetupLine | StepsReference;

export interface Start {
  /** A scenario name or a full description. */
  readonly cluster: string | ClusterSpec;
  readonly release?: ReleaseName;
  readonly seed?: number;
  readonly workload?: Workload;
  /** The script that runs once the workload is up. */
  readonly setup?: readonly SetupEntry[];
  /** Keeps the setup's output in the terminals, for commands that the user composed. */
  readonly showSetup?: boolean;
  /** Lets `explain` include the faults of the setup. */
  readonly explainSetup?: boolean;
  /** Disables `explain`, which would give away the exam's answers. */
  readonly isExam?: boolean;
}

/** Normalises a Start or scenario name: the release becomes a field, and default values are omitted. */
export function toStart(source: string | Start, fallbackSeed = DEFAULT_SEED): Start {
  const start: Start = typeof source === 'string' ? { cluster: source } : source;
  const named = typeof start.cluster === 'string' ? splitRelease(start.cluster) : undefined;
  const { release: name = named?.release, seed = fallbackSeed, setup = [], ...rest } = start;
  const release = migrateRelease(name);
  return {
    ...rest,
    cluster: named?.lab ?? start.cluster,
    ...(release === DEFAULT_RELEASE ? {} : { release }),
    ...(seed === DEFAULT_SEED ? {} : { seed }),
    ...(setup.length === 0 ? {} : { setup }),
  };
}

/** Returns the scenario name of a Start's cluster, including the release. */
export function scenarioName(source: string | Start): string {
  const { cluster, release } = toStart(source);
  const name = typeof cluster === 'string' ? cluster : cluster.name;
  const { lab } = splitSandboxName(name);
  return release ? withRelease(lab, release) + name.slice(lab.length) : name;
}

/** Returns a hash that is equal for Starts that describe the same state. */
function startKey(source: string | Start): string {
  return fingerprintOf(toStart(source));
}

export function isSameStart(one: string | Start, other: string | Start): boolean {
  return one === other || startKey(one) === startKey(other);
}

export function hasSetup({ workload, setup = [] }: Start): boolean {
  return workload !== undefined || setup.length > 0;
}
