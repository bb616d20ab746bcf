/** Copying a volume to another node, as `pvesm export` and `pvesm import` do it with `zfs send -R` and `zfs recv -F`. */
import type { Context } from '../kernel/types.ts';
import { encodeRecords } from '../zfs/stream/encode.ts';
import { type PackagePlan, planPackage } from '../zfs/stream/package.ts';
import { receiveStream } from '../zfs/stream/receive.ts';
import { estimateStreamBytes, type SendJob, sendSnapshot } from '../zfs/stream/send.ts';
import { receiveRefusalLines } from '../zfs/texts/receive.ts';
import { progressHeading, sendRefusalLines, streamLine, totalLine } from '../zfs/texts/send.ts';
import type { Pool } from '../zfs/types.ts';
import type { StorageResult, StorageWorld, VolumeId } from './types.ts';
import { findVolume } from './volumes.ts';
import { volumeDatasetOf } from './zfspool/location.ts';

/** The data to send: everything up to `snapshot`, or only the changes since `base`. */
export interface VolumeExport {
  readonly volume: VolumeId;
  /** The snapshot's name, without the dataset. `base` has the same form. */
  readonly snapshot: string;
  readonly base?: string;
}

interface Planned {
  readonly pool: Pool;
  readonly dataset: string;
  readonly plan: PackagePlan;
}

const OPTIONS = { isCompressed: false, isRaw: false, hasLargeBlocks: false } as const;

function jobsOf({ plan }: Planned): readonly { readonly job: SendJob; readonly source?: string }[] {
  return plan.streams.map(({ name, source, sourceName }) => ({
    job: { name, options: OPTIONS, ...(source ? { source } : {}) },
    ...(sourceName === undefined ? {} : { source: sourceName }),
  }));
}

function planExport(world: StorageWorld, host: string, wanted: VolumeExport): StorageResult<Planned> {
  const found = findVolume(world, host, wanted.volume);
  if (!found.ok) return found;
  const place = volumeDatasetOf(world, host, found.value);
  if (!place) return { ok: false, refusal: { rule: 'volume.missing', volume: wanted.volume } };
  const { pool, dataset } = place;
  const planned = planPackage(pool, {
    dataset,
    toSnapshot: wanted.snapshot,
    ...(wanted.base === undefined ? {} : { fromSnapshot: wanted.base }),
    isReplicated: true,
    hasAll: true,
    hasProperties: true,
    hasHolds: false,
    skipsMissing: false,
    isRaw: false,
    excluded: [],
  });
  if (planned.ok) return { ok: true, value: { pool, dataset, plan: planned.plan } };
  const message = sendRefusalLines(planned.refusal).join('\n');
  return { ok: false, refusal: { rule: 'storage.zfs-error', message } };
}

/** The estimated size in bytes, and the opening lines of `zfs send -v`. */
export function estimateExport(
  world: StorageWorld,
  host: string,
  wanted: VolumeExport,
): StorageResult<{ readonly bytes: number; readonly lines: readonly string[] }> {
  const planned = planExport(world, host, wanted);
  if (!planned.ok) return planned;
  const streams = jobsOf(planned.value).map(({ job, source }) => ({
    job,
    source,
    bytes: estimateStreamBytes(planned.value.pool, job),
  }));
  const bytes = streams.reduce((sum, stream) => sum + stream.bytes, 0);
  const lines = [
    ...streams.map((stream) => streamLine(stream.job.name, stream.source, stream.bytes, false)),
    totalLine(bytes, false),
    progressHeading(`${planned.value.dataset}@${wanted.snapshot}`),
  ];
  return { ok: true, value: { bytes, lines: lines.map((line) => line.trimEnd()) } };
}

/** Copies a volume to the node `target`. This happens instantly; the caller simulates the duration. */
export function copyVolume<W extends StorageWorld>(
  ctx: Context<W>,
  host: string,
  target: string,
  wanted: VolumeExport,
  targetDataset?: string,
): StorageResult<VolumeId> {
  const planned = planExport(ctx.world, host, wanted);
  if (!planned.ok) return planned;
  const { pool, dataset, plan } = planned.value;
  let stream = encodeRecords([plan.head]);
  for (const { job } of jobsOf(planned.value)) {
    const sent = sendSnapshot(ctx, host, pool, job);
    if (sent.refusal) {
      const message = sendRefusalLines(sent.refusal).join('\n');
      return { ok: false, refusal: { rule: 'storage.zfs-error', message } };
    }
    stream += sent.stream;
  }
  stream += encodeRecords([{ kind: 'package-end' }]);
  const { refusal } = receiveStream(ctx, target, stream, {
    target: targetDataset ?? dataset,
    isForced: true,
    isResumable: false,
    isDryRun: false,
    isLeftUnmounted: false,
    values: {},
    excluded: [],
  });
  if (!refusal) return { ok: true, value: wanted.volume };
  return {
    ok: false,
    refusal: { rule: 'storage.zfs-error', message: receiveRefusalLines(refusal).join('\n') },
  };
}
