/** Checks whether devices are already in use (`is_device_in_use()` of zpool_vdev.c). */

import { findDisk, partitionName } from '#simulator/hardware/disks.ts';
import type { Disk } from '#simulator/hardware/types.ts';
import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { deviceUse } from '#simulator/zfs/pool/labels.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { findVdev } from '#simulator/zfs/vdev/find.ts';
import type { DeviceSpec, VdevSpec } from '#simulator/zfs/vdev/spec.ts';
import { isBusy } from '../../block-devices/busy.ts';
import { contentsOf } from '../../block-devices/contents.ts';
import type { Invocation } from '../openzfs/invocation.ts';

export interface UseCheck {
  /** `-f`: accepts devices with old contents, unless a pool is actively using them. */
  readonly isForced: boolean;
  /** For `zpool replace`: the pool whose own spares are acceptable. */
  readonly replacingIn?: Pool;
}

interface InUseError {
  readonly text: string;
  /** Whether the error is printed under the heading that states if `-f` would help. */
  readonly isHeaded: boolean;
}

/** The paths to check: a whole disk's partitions, or else the named device itself. */
function slicesOf(
  call: Invocation,
  { path, isWholeDisk }: DeviceSpec,
  disk: Disk | undefined,
): readonly string[] {
  if (!isWholeDisk || !disk?.table?.intact.includes('main')) return [path];
  const nodeOf = (number: number) =>
    path.startsWith('/dev/disk/') ? `${path}-part${number}` : `/dev/${partitionName(disk.device, number)}`;
  return disk.table.partitions
    .map(({ number }) => nodeOf(number))
    .filter((slice) => blockDevice(call.ctx.world, call.host, slice) !== undefined);
}

const STATES = {
  active: 'active',
  exported: 'exported',
  'potentially-active': 'potentially active',
  cache: 'unknown',
} as const;

/**
 * Returns an error if the device's ZFS label shows that it belongs to a pool. Spares can be shared between pools;
 * nothing else can be taken from a pool that is in use.
 */
function labelError(
  call: Invocation,
  path: string,
  isSpare: boolean,
  isForced: boolean,
): InUseError | undefined {
  const use = deviceUse(call.ctx.world, call.host, path);
  if (!use || (use.state === 'spare' && isSpare)) return undefined;
  const isTaken = use.state === 'active' || use.state === 'spare';
  if (isForced && !isTaken) return undefined;
  const text =
    use.state === 'spare'
      ? `${path} is reserved as a hot spare for pool ${use.pool}`
      : `${path} is part of ${STATES[use.state]} pool '${use.pool}'`;
  return { text, isHeaded: true };
}

/** Checks the contents of a partition or file (`check_slice()`). */
function sliceError(
  call: Invocation,
  path: string,
  isSpare: boolean,
  isForced: boolean,
): InUseError | undefined {
  const device = blockDevice(call.ctx.world, call.host, path);
  const type = device && contentsOf(call.ctx.world, call.host, device)?.type;
  if (type === undefined || type === 'zfs_member') return labelError(call, path, isSpare, isForced);
  return isForced ? undefined : { text: `${path} contains a filesystem of type '${type}'`, isHeaded: true };
}

/** Checks a disk that is to be used whole (`check_disk()`). */
function wholeDiskError(
  call: Invocation,
  path: string,
  disk: Disk | undefined,
  { isForced }: UseCheck,
): InUseError | undefined {
  const { world } = call.ctx;
  if (isBusy(world, call.host, path)) {
    const device = blockDevice(world, call.host, path);
    const type = (device && contentsOf(world, call.host, device)?.type) ?? 'unknown';
    return { text: `${path} is in use and contains a ${type} filesystem.`, isHeaded: false };
  }
  // libefi falls back to the backup GPT if the primary is corrupt, and ignores the MBR.
  const intact = disk?.table?.intact ?? [];
  if (isForced || intact.includes('main') || !intact.includes('backup')) return undefined;
  return { text: `${path} contains a corrupt primary EFI label.`, isHeaded: true };
}

function inUseErrorOf(
  call: Invocation,
  device: DeviceSpec,
  isSpare: boolean,
  check: UseCheck,
): InUseError | undefined {
  const { path, isWholeDisk } = device;
  const { isForced, replacingIn } = check;
  const isOwnSpare = replacingIn !== undefined && findVdev(replacingIn, path)?.kind === 'spare';
  if (isOwnSpare) return undefined;
  const { disk: name } = blockDevice(call.ctx.world, call.host, path) ?? {};
  const disk = name === undefined ? undefined : findDisk(call.ctx.world, call.host, name);
  const whole = isWholeDisk && !isSpare ? wholeDiskError(call, path, disk, check) : undefined;
  if (whole) return whole;
  for (const slice of slicesOf(call, device, disk)) {
    const inUseError = sliceError(call, slice, isSpare, isForced);
    if (inUseError) return inUseError;
  }
  return undefined;
}

function heading(isForced: boolean): string {
  const what = isForced
    ? 'the following errors must be manually repaired:'
    : "use '-f' to override the following errors:";
  return `invalid vdev specification\n${what}`;
}

/** The order in which devices are checked: pool members, then spares, then cache devices. */
const ORDER = [
  ({ purpose }: VdevSpec) => purpose !== 'spare' && purpose !== 'cache',
  ({ purpose }: VdevSpec) => purpose === 'spare',
  ({ purpose }: VdevSpec) => purpose === 'cache',
];

/** Ends the command when devices are in use. */
export function checkDevices(call: Invocation, specs: readonly VdevSpec[], check: UseCheck): void {
  let isHeadingPrinted = false;
  let isRefused = false;
  for (const { purpose, devices } of ORDER.flatMap((belongs) => specs.filter(belongs))) {
    for (const device of devices) {
      const inUseError = inUseErrorOf(call, device, purpose === 'spare', check);
      if (!inUseError) continue;
      if (inUseError.isHeaded && !isHeadingPrinted) {
        call.err(heading(check.isForced));
        isHeadingPrinted = true;
      }
      call.err(inUseError.text);
      isRefused = true;
    }
  }
  if (isRefused) call.end(1);
}

/** Ends the command with errors that `-f` would override. */
export function failWithForceHint(call: Invocation, lines: readonly string[]): never {
  return call.fail([heading(false), ...lines].join('\n'));
}
