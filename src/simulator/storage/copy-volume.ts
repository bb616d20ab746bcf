/** Copying a volume to another node, as `pvesm export` and `pvesm import` do it with `zfs send -R` and `zfs recv -F`. */

import type { Context } from '../kernel/types.ts';
import { byteLength } from '../os/files/content.ts';
import { isVersionAtLeast } from '../os/version-order.ts';
import { destroyDataset } from '../zfs/dataset/destroy.ts';
import { bytesLeft } from '../zfs/dataset/free-space.ts';
import { parentName } from '../zfs/dataset/names.ts';
import { poolByName, poolNameOf } from '../zfs/pool-state.ts';
import { encodeRecords } from '../zfs/stream/encode.ts';
import { type PackagePlan, planPackage } from '../zfs/stream/package.ts';
import { receiveStream } from '../zfs/stream/receive.ts';
import { planReceive } from '../zfs/stream/receive-plan.ts';
import { estimateStreamBytes, type SendJob, sendSnapshot, streamHead } from '../zfs/stream/send.ts';
import { receiveRefusalLines } from '../zfs/texts/receive.ts';
import { progressHeading, sendRefusalLines, streamLine, totalLine } from '../zfs/texts/send.ts';
import type { Pool } from '../zfs/types.ts';
import type { CopyFailure } from './copy-failure.ts';
import { storageRefusalText } from './texts.ts';
import type { StorageResult, StorageWorld, VolumeId } from './types.ts';
import { findVolume } from './volumes.ts';
import { volumeDatasetOf } from './zfspool/location.ts';

/** The data to send: everything up to `snapshot`, or only the changes since `base`. */
export interface VolumeExport {
  readonly volume: VolumeId;
  /** The snapshot's name, without the dataset. `base` has the same form. */
  readonly snapshot: string;
  readonly base?: string;
  /** The receiving node. */
  readonly target: string;
  /** The dataset there, if its name differs from the source's. */
  readonly targetDataset?: string;
}

interface Planned {
  readonly pool: Pool;
  readonly dataset: string;
  readonly plan: PackagePlan;
}

/** The pipes hold this much, so it is sent even to a receiver that refuses the first record. */
const BUFFER_BYTES = 2 ** 20;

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

/** Whether a full stream would meet an existing dataset, which `pvesm import` refuses to overwrite. */
function isTaken(world: StorageWorld, { target, base }: VolumeExport, dataset: string): boolean {
  return base === undefined && !!poolByName(world, target, poolNameOf(dataset))?.content.datasets[dataset];
}

/** The share of the stream that the target reads: none if it refuses the first record, or as much as it can store. */
function acceptedShare<W extends StorageWorld>(
  ctx: Context<W>,
  wanted: VolumeExport,
  planned: Planned,
  bytes: number,
): number {
  const { target, targetDataset: dataset = planned.dataset } = wanted;
  const jobs = jobsOf(planned).map(({ job }) => job);
  const [first] = jobs;
  if (first === undefined) return 1;
  if (isTaken(ctx.world, wanted, dataset)) return 0;
  const destination = dataset + first.name.slice(planned.dataset.length);
  const flags = { isForced: true, isResumable: false, isInPackage: true };
  const head = planReceive(ctx, target, streamHead(planned.pool, first), destination, flags);
  // `zfs recv -F` first destroys the snapshots that the source does not have.
  if (!head.ok) return head.refusal.rule === 'receive.snapshot-exists' ? 1 : 0;
  if (!head.plan) return 1;
  const free = bytesLeft(head.plan.pool, head.plan.isNew ? (parentName(dataset) ?? dataset) : dataset);
  if (bytes <= free) return 1;
  const options = { ...OPTIONS, isCompressed: true };
  const stored = jobs.reduce((sum, job) => sum + estimateStreamBytes(planned.pool, { ...job, options }), 0);
  return stored > free ? free / stored : 1;
}

interface ExportEstimate {
  /** The bytes that are sent until the stream ends or the target stops reading. */
  readonly bytes: number;
  /** Whether the target stops reading before the end. */
  readonly isCutShort: boolean;
  /** The opening lines of `zfs send -v`. */
  readonly lines: readonly string[];
}

/** Estimates how much of a volume is sent, given the target's present state. */
export function estimateExport<W extends StorageWorld>(
  ctx: Context<W>,
  host: string,
  wanted: VolumeExport,
): StorageResult<ExportEstimate> {
  const planned = planExport(ctx.world, host, wanted);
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
  const sent = Math.min(
    bytes,
    BUFFER_BYTES + Math.floor(bytes * acceptedShare(ctx, wanted, planned.value, bytes)),
  );
  return {
    ok: true,
    value: { bytes: sent, isCutShort: sent < bytes, lines: lines.map((line) => line.trimEnd()) },
  };
}

/** The error of `pvesm export` when its `zfs send` fails, by default because the target has stopped reading. */
export function sendFailure(
  dataset: string,
  { snapshot, base }: VolumeExport,
  reason = 'got signal 13',
): string {
  const from = base === undefined ? '' : ` -I ${base}`;
  return `command 'zfs send -Rpv${from} -- ${dataset}@${snapshot}' failed: ${reason}`;
}

/** What the sender prints if the target stops reading in the middle of a stream. */
function interruptedSendLines(dataset: string, wanted: VolumeExport): readonly string[] {
  return [
    `warning: cannot send '${dataset}@${wanted.snapshot}': signal received`,
    `cannot send '${dataset}': I/O error`,
    sendFailure(dataset, wanted, 'exit code 1'),
  ];
}

/** The options of `zfs recv`. Newer storage libraries let a copy inherit the target's encryption. */
function receiveOptions(world: StorageWorld, target: string): string {
  const version = world.os[target]?.packages['libpve-storage-perl'] ?? '';
  return isVersionAtLeast(version, '9.1.3') ? '-F -x encryption' : '-F';
}

/** Receives a stream as `pvesm import` does, which removes what has arrived of a refused new volume. */
function importStream<W extends StorageWorld>(
  ctx: Context<W>,
  wanted: VolumeExport,
  dataset: string,
  stream: string,
): Omit<CopyFailure, 'sender'> | undefined {
  if (isTaken(ctx.world, wanted, dataset))
    return { receiver: [storageRefusalText({ rule: 'volume.exists', dataset })] };
  const { refusal, pool } = receiveStream(ctx, wanted.target, stream, {
    target: dataset,
    isForced: true,
    isResumable: false,
    isDryRun: false,
    isLeftUnmounted: false,
    values: {},
    excluded: [],
  });
  if (!refusal) return undefined;
  const cause = receiveRefusalLines(refusal);
  const failed = `command 'zfs recv ${receiveOptions(ctx.world, wanted.target)} -- ${dataset}' failed: exit code 1`;
  // The clean-up fails too, and Perl exits with the code of its last child process.
  if (!pool?.content.datasets[dataset])
    return { receiver: [...cause, `cannot open '${dataset}': dataset does not exist`, failed], exitCode: 1 };
  if (wanted.base === undefined) destroyDataset(ctx, wanted.target, pool, dataset, 'children');
  return { receiver: [...cause, failed] };
}

/** Copies a volume to another node, or returns why that failed. This is instant; the caller simulates the duration. */
export function copyVolume<W extends StorageWorld>(
  ctx: Context<W>,
  host: string,
  wanted: VolumeExport,
): CopyFailure | undefined {
  const planned = planExport(ctx.world, host, wanted);
  if (!planned.ok) return { receiver: [], sender: storageRefusalText(planned.refusal).split('\n') };
  const { pool, dataset, plan } = planned.value;
  let stream = encodeRecords([plan.head]);
  for (const { job } of jobsOf(planned.value)) {
    const sent = sendSnapshot(ctx, host, pool, job);
    if (sent.refusal)
      return {
        receiver: [],
        sender: [...sendRefusalLines(sent.refusal), sendFailure(dataset, wanted, 'exit code 1')],
      };
    stream += sent.stream;
  }
  stream += encodeRecords([{ kind: 'package-end' }]);
  const refused = importStream(ctx, wanted, wanted.targetDataset ?? dataset, stream);
  return (
    refused && {
      ...refused,
      sender: byteLength(stream) > BUFFER_BYTES ? interruptedSendLines(dataset, wanted) : [],
    }
  );
}
