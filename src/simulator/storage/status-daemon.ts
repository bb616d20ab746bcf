/**
 * The warnings that pvestatd logs every ten seconds about storages that it cannot activate. The World records only
 * when they change, and the journal computes the rounds in between, so a lasting fault needs no timers or events.
 */
import type { Context, SimEvent, Subsystem } from '../kernel/types.ts';
import { isUnitActive, unitState } from '../os/units.ts';
import { isForNode, STORAGE_CFG, storagesOf } from './config.ts';
import { pluginOf } from './plugins.ts';
import { storageProblems } from './status.ts';
import type { StorageWorld, WarningPeriod } from './types.ts';
import { INTERVAL_MS } from './zfspool/import.ts';

/** A round logs after its attempt to import missing pools, which takes this long. */
const ATTEMPT_MS = 50;
const PERIODS_MAX = 20;
/** Of a long period, the journal shows the first minute and the last two hours. */
const FIRST_ROUNDS = 6;
const LAST_ROUNDS = 720;

function warningsOf(world: StorageWorld, host: string): readonly string[] {
  if (!isUnitActive(world, host, 'pvestatd')) return [];
  return storagesOf(world, host)
    .filter((storage) => !storage.isDisabled && isForNode(storage, host) && pluginOf(storage))
    .flatMap((storage) => storageProblems(world, host, storage))
    .map((line) => line.trimEnd());
}

function currentPeriod(world: StorageWorld, host: string): WarningPeriod | undefined {
  return world.storageWarnings?.[host]?.find(({ endedAtMs }) => endedAtMs === undefined);
}

/** The number of a period's rounds up to and including `atMs`. */
function roundsUntil({ firstAtMs }: WarningPeriod, atMs: number): number {
  return Math.max(0, Math.floor((atMs - firstAtMs) / INTERVAL_MS) + 1);
}

function updateHost<W extends StorageWorld>(
  { world, nowMs }: Context<W>,
  { host = '' }: Pick<SimEvent, 'host'>,
): void {
  const lines = warningsOf(world, host);
  const current = currentPeriod(world, host);
  const pid = unitState(world, host, 'pvestatd')?.pid;
  if (current ? current.pid === pid && current.lines.join() === lines.join() : lines.length === 0) return;
  const periods = (world.storageWarnings?.[host] ?? []).filter((period) => period !== current);
  if (current && current.firstAtMs <= nowMs) periods.push({ ...current, endedAtMs: nowMs });
  const boot = world.os[host]?.bootCount ?? 0;
  if (lines.length > 0) periods.push({ lines, pid, boot, firstAtMs: nowMs + INTERVAL_MS + ATTEMPT_MS });
  world.storageWarnings = { ...world.storageWarnings, [host]: periods.slice(-PERIODS_MAX) };
}

/** Rechecks the storages of all nodes. Call it after changes that emit no event, such as to datasets and mounts. */
export function updateStorageWarnings<W extends StorageWorld>(ctx: Context<W>): void {
  for (const host of Object.keys(ctx.world.os)) updateHost(ctx, { host });
}

/** The time until pvestatd next logs a warning; undefined if all storages work. */
export function nextWarningMs(world: StorageWorld, host: string): number | undefined {
  const period = currentPeriod(world, host);
  const { nowMs } = world.kernel;
  return period && period.firstAtMs + roundsUntil(period, nowMs) * INTERVAL_MS - nowMs;
}

interface Warning extends Pick<WarningPeriod, 'pid' | 'boot'> {
  readonly atMs: number;
  readonly text: string;
}

/** The warnings that pvestatd has logged after `afterMs`, oldest first. */
export function loggedWarnings(world: StorageWorld, host: string, afterMs: number): readonly Warning[] {
  const warnings: Warning[] = [];
  for (const period of world.storageWarnings?.[host] ?? []) {
    const { pid, boot, lines, firstAtMs, endedAtMs = world.kernel.nowMs } = period;
    const count = roundsUntil(period, endedAtMs);
    for (let round = roundsUntil(period, afterMs); round < count;) {
      const omitted = round < FIRST_ROUNDS ? 0 : count - LAST_ROUNDS - round;
      const texts =
        omitted > 1 ? [`Quorate: ${omitted} more rounds with the same warnings are not shown`] : lines;
      for (const text of texts) warnings.push({ atMs: firstAtMs + round * INTERVAL_MS, pid, boot, text });
      round += Math.max(1, omitted);
    }
  }
  return warnings;
}

function onUnitChange<W extends StorageWorld>(
  ctx: Context<W>,
  event: SimEvent<'os.unit-ready' | 'os.unit-stopped' | 'os.unit-failed'>,
): void {
  if (event.data.unit === 'pvestatd' || event.data.unit === 'pve-cluster') updateHost(ctx, event);
}

/** Creates the subsystem, which rechecks a node's storages whenever one may have failed or recovered. */
export function statusDaemonSubsystem<W extends StorageWorld>(): Subsystem<W> {
  return {
    name: 'status-daemon',
    listeners: {
      'ceph.quorum': updateStorageWarnings,
      'hardware.power-off': updateHost,
      'os.boot-started': updateHost,
      'os.unit-failed': onUnitChange,
      'os.unit-ready': onUnitChange,
      'os.unit-stopped': onUnitChange,
      'pmxcfs.changed'(ctx, { data }) {
        if (data.path === STORAGE_CFG) updateStorageWarnings(ctx);
      },
      'pmxcfs.logged'(ctx, event) {
        if (event.data.entry.kind === 'synchronised') updateHost(ctx, event);
      },
      'storage.io': updateHost,
      'zfs.pool-created': updateHost,
      'zfs.pool-destroyed': updateHost,
      'zfs.pool-exported': updateHost,
      'zfs.pool-imported': updateHost,
    },
  };
}
