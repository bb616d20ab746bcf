/** Bandwidth limits of `datacenter.cfg`, `storage.cfg` and `--bwlimit` (`PVE::Storage::get_bandwidth_limit`). */
import { datacenterConfig } from '../pmxcfs/datacenter.ts';
import { readProperties } from '../settings/property-string.ts';
import { storagesOf } from './config.ts';
import type { StorageWorld } from './types.ts';

export type LimitedOperation = 'clone' | 'migration' | 'move' | 'restore';

/** Bytes per second for a limit in KiB/s; 0 means unlimited. */
export function parseLimit(kib: string | undefined): number {
  return Number(kib) > 0 ? Number(kib) * 1024 : Number.POSITIVE_INFINITY;
}

function limitIn(setting: string | undefined, operation: LimitedOperation): string | undefined {
  const limits = readProperties(setting);
  return limits[operation] ?? limits.default;
}

/**
 * The limit for an operation on these storages, in bytes per second; Infinity if there is none. A storage's own limit
 * replaces that of the datacenter, and the lowest one applies.
 */
export function configuredLimit(
  world: StorageWorld,
  host: string,
  operation: LimitedOperation,
  storages: readonly string[],
): number {
  const general = limitIn(datacenterConfig(world, host).bwlimit, operation);
  const limits = storagesOf(world, host)
    .filter(({ id }) => storages.includes(id))
    .map(({ properties }) => parseLimit(limitIn(properties.bwlimit, operation) ?? general));
  return limits.length === 0 ? parseLimit(general) : Math.min(...limits);
}
