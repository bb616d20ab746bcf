/** Copies a disk to a new volume and prints the progress output of QEMU's tools. */

import { mirrorError, mirrorLine } from '#simulator/migration/mirror-texts.ts';
import { bytesPerSecond } from '#simulator/os/disks/block-devices.ts';
import { bytesText } from '#simulator/os/format.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { allocateVolume, freeVolume } from '#simulator/storage/allocate.ts';
import { hasSpaceForMirror } from '#simulator/storage/mirror-volume.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { fail } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { percentThatFits } from '../guest/fill-volume.ts';
import { withOpenVolumes } from '../guest/open-volumes.ts';
import { printVolumeCreated } from '../pvesm/arguments.ts';

const SECOND_MS = 1000;
/** A running VM's disk is mirrored this fast, in bytes per second. */
const MIRROR_RATE = 300_000_000;

interface Copy {
  readonly vmid: string;
  readonly storage: string;
  readonly sizeBytes: number;
  /** The volume that is read, unless the source is a file. */
  readonly source?: VolumeId;
  /** Fills the new volume. Returns false if it runs out of space. */
  readonly fill: (copy: VolumeId) => boolean;
  /** Number of bytes to write to the new volume. */
  readonly bytesFor: (copy: VolumeId) => number;
  /** The source disk, if a running VM keeps using it during the copy. */
  readonly mirrored?: { readonly key: string; readonly volume: VolumeId };
  /** Bandwidth limit in bytes per second. */
  readonly limit?: number;
}

/** Prints the progress of `qemu-img convert`, one line per percent. */
function* convert(
  process: Process,
  { storage, sizeBytes }: Copy,
  bytes: number,
  limit: number,
  fill: () => void,
): Generator<Wait, void, Resume> {
  const { out } = process;
  const fillAt = percentThatFits(process, storage, bytes);
  const stepMs = (bytes * SECOND_MS) / Math.min(limit, bytesPerSecond({ isRotational: false })) / 100;
  const line = (percent: number) => {
    const done = bytesText(Math.floor((sizeBytes * percent) / 100), 1);
    out(`transferred ${done} of ${bytesText(sizeBytes, 1)} (${percent.toFixed(2)}%)\n`);
  };
  line(0);
  for (let percent = 1; percent <= 100; percent++) {
    yield { for: 'time', ms: stepMs };
    if (percent === fillAt) fill();
    line(percent);
  }
  line(100);
}

/** Prints the progress of a drive mirror, one line per second, until both disks are in sync. */
function* mirror(
  { out }: Process,
  key: string,
  sizeBytes: number,
  limit: number,
  fits: (sentBytes: number) => boolean,
): Generator<Wait, void, Resume> {
  const job = `mirror-${key}`;
  out(`drive mirror is starting for drive-${key}\n${mirrorLine(job, 0, sizeBytes, 0)}\n`);
  for (let [sent, seconds] = [0, 1]; sent < sizeBytes; seconds++) {
    yield { for: 'time', ms: SECOND_MS };
    sent = Math.min(sizeBytes, seconds * Math.min(limit, MIRROR_RATE));
    if (!fits(sent)) fail(mirrorError(job));
    out(`${mirrorLine(job, sent, sizeBytes, seconds * SECOND_MS)}\n`);
  }
  out("all 'mirror' jobs are ready\n");
  for (const word of ['Completing block job...', 'Completed successfully.', 'mirror-job finished'])
    out(`${job}: ${word}\n`);
}

/**
 * Allocates and fills a volume for a VM, and returns its id.
 * @throws PveError after freeing the new volume
 */
export function* copyToNewVolume(process: Process, copy: Copy): Generator<Wait, VolumeId, Resume> {
  const { ctx, host } = process;
  const { vmid, storage, sizeBytes, source, mirrored, limit = Number.POSITIVE_INFINITY } = copy;
  const made = valueOrFail(allocateVolume(ctx, host, { storage, vmid, format: 'raw', sizeBytes }));
  printVolumeCreated(process, made);
  if (source !== undefined && isPveAtLeast(ctx.world.os[host], '9.2'))
    process.out(`allocated target volume '${made}'\n`);
  const fill = (): void => {
    if (!copy.fill(made)) fail('copy failed: No space left on device');
  };
  const steps =
    mirrored === undefined
      ? convert(process, copy, copy.bytesFor(made), limit, fill)
      : mirror(process, mirrored.key, sizeBytes, limit, (sent) =>
          hasSpaceForMirror(ctx, { host, target: host, volume: mirrored.volume, copy: made }, sent),
        );
  let isDone = false;
  try {
    yield* withOpenVolumes(process, source === undefined ? [made] : [source, made], steps);
    if (mirrored !== undefined) fill();
    isDone = true;
  } finally {
    if (!isDone) freeVolume(ctx, host, made);
  }
  return made;
}
