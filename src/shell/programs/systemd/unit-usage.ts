/**
 * Models a service's memory, tasks and CPU time; the figures are not measurements. Usage is the start-up cost from
 * `unit-facts.ts`, plus a rate per simulated hour, plus a cost for each relevant event in the World's history. Two
 * readings therefore differ by what happened between them. CPU time never decreases while a unit runs.
 */
import type { World } from '#simulator/cluster.ts';
import type { UnitState } from '#simulator/os/types.ts';
import { unitDefinition } from '#simulator/os/unit-table.ts';
import { totalBytes } from '#simulator/pmxcfs/database.ts';
import { unitFacts } from './unit-facts.ts';

export interface UnitUsage {
  readonly cpuMs: number;
  readonly memoryBytes: number;
  readonly peakBytes: number;
  readonly tasks: number;
}

const MIB = 2 ** 20;
const HOUR_MS = 3_600_000;
/** Peak memory during the start exceeds the initial memory by this fraction. */
const START_SHARE = 1 / 64;

interface Work {
  /** Event types that cause work for this unit. Only events on its host count, unless `isClusterWide` is set. */
  readonly events: RegExp;
  readonly isClusterWide?: boolean;
  readonly cpuMs: number;
  /** Memory retained per event. */
  readonly bytes: number;
}

const WORK: Readonly<Record<string, Work>> = {
  corosync: { events: /^quorum\.(?!device|qnetd)/, cpuMs: 3, bytes: 2048 },
  'corosync-qdevice': { events: /^quorum\.device/, cpuMs: 2, bytes: 0 },
  'corosync-qnetd': { events: /^quorum\.qnetd/, isClusterWide: true, cpuMs: 1, bytes: 256 },
  'pve-cluster': { events: /^pmxcfs\./, isClusterWide: true, cpuMs: 2, bytes: 0 },
  'systemd-journald': { events: /./, cpuMs: 0.4, bytes: 1024 },
  pvedaemon: { events: /^pmxcfs\.cluster-log$/, cpuMs: 350, bytes: 65_536 },
};

/**
 * Caches the result of `countWorkEvents` for the last event counted, keyed by host, unit and start time. The web
 * interface polls while the history grows, so only new events should be scanned.
 */
const counted = new WeakMap<object, Map<string, number>>();

/** Counts the events that have caused work for this unit since it started. */
function countWorkEvents(world: World, host: string, state: UnitState, work: Work): number {
  const key = `${host} ${state.name} ${state.sinceMs}`;
  let count = 0;
  for (let at = world.events.length - 1; at >= 0; at--) {
    const event = world.events[at];
    if (event === undefined || event.atMs < state.sinceMs) break;
    const known = counted.get(event)?.get(key);
    if (known !== undefined) {
      count += known;
      break;
    }
    if ((work.isClusterWide || event.host === host) && work.events.test(event.type)) count += 1;
  }
  const last = world.events.at(-1);
  if (last) counted.set(last, (counted.get(last) ?? new Map<string, number>()).set(key, count));
  return count;
}

/**
 * Returns the memory that the pmxcfs database adds to `pve-cluster`, or 0 for other units. pmxcfs holds it three
 * times: in memory, in trees and in SQLite's cache.
 */
function heldBytes(world: World, host: string, unit: string): number {
  const database = unit === 'pve-cluster' ? world.pmxcfs.hosts[host]?.database : undefined;
  return database === undefined ? 0 : 3 * totalBytes(database);
}

/** The current resource use of an active unit. */
export function unitUsage(world: World, host: string, state: UnitState): UnitUsage {
  const facts = unitFacts(state.name);
  const work = WORK[state.name];
  const pieces = work === undefined ? 0 : countWorkEvents(world, host, state, work);
  const ranMs = world.kernel.nowMs - state.sinceMs;
  const cpuMs = facts.startCpuMs + (facts.cpuMsPerHour * ranMs) / HOUR_MS + pieces * (work?.cpuMs ?? 0);
  const base = facts.memoryMiB * MIB;
  const memoryBytes = base + pieces * (work?.bytes ?? 0) + heldBytes(world, host, state.name);
  return {
    cpuMs: Math.floor(cpuMs),
    memoryBytes,
    peakBytes: Math.max(memoryBytes, Math.floor(base * (1 + START_SHARE))),
    tasks: facts.tasks + (unitDefinition(state.name)?.workers ?? 0),
  };
}

/** Formats a size like systemd's `format_bytes`, with one decimal place unless it is 0: `142.8M`, `43M`, `1.1G`. */
export function bytesText(bytes: number): string {
  const [size, unit] = bytes >= 2 ** 30 ? [2 ** 30, 'G'] : bytes >= MIB ? [MIB, 'M'] : [1024, 'K'];
  if (bytes < 1024) return `${bytes}B`;
  const tenths = Math.floor((bytes * 10) / size);
  const rest = tenths % 10;
  return `${Math.floor(tenths / 10)}${rest > 0 ? `.${rest}` : ''}${unit}`;
}
