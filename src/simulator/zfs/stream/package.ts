/** Plans the stream package of `zfs send -R` and `-I`: its header and the streams it contains (libzfs_sendrecv.c). */
import { datasetNamed, snapshotOf, subtree } from '../dataset/lookup.ts';
import { isAtOrBelow } from '../dataset/names.ts';
import type { Dataset, Snapshot } from '../dataset-types.ts';
import type { Pool } from '../types.ts';
import type { PackageRecord, SentDataset } from './records.ts';
import type { SendSource } from './send.ts';
import type { SendRefusal } from './send-refusal.ts';

export interface PackageRequest {
  /** The root dataset of the package. */
  readonly dataset: string;
  /** The last snapshot to send and, in `fromSnapshot`, the incremental source. Both names omit the dataset. */
  readonly toSnapshot: string;
  readonly fromSnapshot?: string;
  /** `-R`: include all descendant datasets. */
  readonly isReplicated: boolean;
  /** `-I`, or `-R` without a source: include all intermediate snapshots. */
  readonly hasAll: boolean;
  /** `-p`: include properties. `-R` implies this. */
  readonly hasProperties: boolean;
  /** `-h`: include snapshot holds. */
  readonly hasHolds: boolean;
  /** `-s`: skip datasets that lack the snapshot. */
  readonly skipsMissing: boolean;
  /** `-w`: send encrypted data as it is stored. */
  readonly isRaw: boolean;
  /** `-X`: the datasets to exclude, with their descendants. */
  readonly excluded: readonly string[];
}

/** One stream of a package. */
export interface PlannedStream {
  /** The snapshot to send, as `pool/fs@snap`. */
  readonly name: string;
  readonly source?: SendSource;
  /** Short name of the source, for messages. */
  readonly sourceName?: string;
}

/** A part of the package that is skipped while the rest is sent. */
export type PackageWarning =
  | { readonly rule: 'package.absent'; readonly name: string }
  | { readonly rule: 'package.source-absent'; readonly name: string; readonly source: string }
  | { readonly rule: 'package.source-not-earlier'; readonly name: string; readonly source: string };

export interface PackagePlan {
  readonly head: PackageRecord;
  readonly streams: readonly PlannedStream[];
  readonly warnings: readonly PackageWarning[];
}

function sourceOf({ guid, createTxg, tree }: Snapshot, isOrigin: boolean): SendSource {
  return { guid, createTxg, tree, isOrigin };
}

/** The package's datasets, parents first. */
function members(pool: Pool, { dataset, isReplicated, excluded }: PackageRequest): readonly string[] {
  if (!isReplicated) return [dataset];
  return subtree(pool, dataset).filter((name) => !excluded.some((other) => isAtOrBelow(name, other)));
}

/** The local and received property values that a stream carries. */
function sentProperties({ properties, received }: Dataset): Readonly<Record<string, string>> {
  const { volsize: _, volblocksize: __, ...others } = { ...received, ...properties };
  return others;
}

/** Snapshots up to the one that is sent. */
function upTo({ snapshots }: Dataset, toSnapshot: string): readonly Snapshot[] {
  return snapshots.slice(0, snapshots.findIndex(({ name }) => name === toSnapshot) + 1);
}

function sentDataset(pool: Pool, name: string, request: PackageRequest): SentDataset {
  const { hasProperties, isReplicated, toSnapshot } = request;
  const dataset = datasetNamed(pool, name);
  const origin = dataset.origin === undefined ? undefined : snapshotOf(pool, dataset.origin);
  return {
    name,
    guid: dataset.guid,
    ...(origin ? { originGuid: origin.guid } : {}),
    properties: hasProperties || isReplicated ? sentProperties(dataset) : {},
    snapshots: upTo(dataset, toSnapshot).map(({ name: snapshot, guid, properties, holds }) => ({
      name: snapshot,
      guid,
      properties,
      holds: Object.keys(holds),
    })),
  };
}

/** Whether a dataset in the package is a clone of this snapshot. Such snapshots are sent even without `-I`. */
function isOriginOf(pool: Pool, all: readonly string[], snapshot: string): boolean {
  return all.some((name) => datasetNamed(pool, name).origin === snapshot);
}

function streamsOf(
  pool: Pool,
  name: string,
  all: readonly string[],
  request: PackageRequest,
): { readonly streams: readonly PlannedStream[]; readonly warning?: PackageWarning } {
  const { toSnapshot, fromSnapshot, hasAll, isReplicated } = request;
  const { snapshots, origin } = datasetNamed(pool, name);
  const full = `${name}@${toSnapshot}`;
  const last = snapshots.findIndex((snapshot) => snapshot.name === toSnapshot);
  if (last < 0) return { streams: [], warning: { rule: 'package.absent', name: full } };
  const start = snapshots.findIndex((snapshot) => snapshot.name === fromSnapshot);
  if (fromSnapshot !== undefined && start < 0 && !isReplicated) {
    const source = `${name}@${fromSnapshot}`;
    return { streams: [], warning: { rule: 'package.source-absent', name: full, source } };
  }
  if (start >= last) {
    const source = `${name}@${fromSnapshot}`;
    return { streams: [], warning: { rule: 'package.source-not-earlier', name: full, source } };
  }
  const streams: PlannedStream[] = [];
  let previous = start < 0 ? undefined : snapshots[start];
  for (const snapshot of snapshots.slice(start + 1, last + 1)) {
    const isWanted = hasAll || snapshot.name === toSnapshot;
    const snapshotName = `${name}@${snapshot.name}`;
    if (!isWanted && !(isReplicated && isOriginOf(pool, all, snapshotName))) continue;
    const cloned = previous || origin === undefined ? undefined : snapshotOf(pool, origin);
    const source = previous ?? (isReplicated ? cloned : undefined);
    streams.push({
      name: snapshotName,
      ...(source ? { source: sourceOf(source, source === cloned) } : {}),
      ...(previous ? { sourceName: previous.name } : {}),
    });
    previous = snapshot;
  }
  return { streams };
}

/** Why the whole package is refused. */
function packageRefusal(
  pool: Pool,
  all: readonly string[],
  request: PackageRequest,
): SendRefusal | undefined {
  const name = `${request.dataset}@${request.toSnapshot}`;
  for (const member of all) {
    const missing = `${member}@${request.toSnapshot}`;
    if (!snapshotOf(pool, missing)) return { rule: 'send.snapshot-missing', name, missing };
    const { encryption } = datasetNamed(pool, member);
    const sendsProperties = request.hasProperties || request.isReplicated;
    if (encryption && sendsProperties && !request.isRaw) {
      return { rule: 'send.encrypted-properties', name, dataset: member };
    }
  }
  return undefined;
}

/** Plans the streams in order: parents before children, origins before clones. */
export function planPackage(
  pool: Pool,
  request: PackageRequest,
): { readonly ok: true; readonly plan: PackagePlan } | { readonly ok: false; readonly refusal: SendRefusal } {
  const hasSnapshot = (name: string) => snapshotOf(pool, `${name}@${request.toSnapshot}`) !== undefined;
  const all = members(pool, request).filter((name) => !request.skipsMissing || hasSnapshot(name));
  const refusal = packageRefusal(pool, all, request);
  if (refusal) return { ok: false, refusal };
  const parts = cloneOrder(pool, all).map((name) => streamsOf(pool, name, all, request));
  const { dataset, toSnapshot, fromSnapshot, isReplicated, hasProperties, hasHolds } = request;
  const head: PackageRecord = {
    kind: 'package',
    toName: `${dataset}@${toSnapshot}`,
    ...(fromSnapshot === undefined ? {} : { fromSnapshot }),
    isRecursive: isReplicated,
    hasProperties: hasProperties || isReplicated,
    hasHolds,
    datasets: all.map((name) => sentDataset(pool, name, request)),
  };
  return {
    ok: true,
    plan: {
      head,
      streams: parts.flatMap(({ streams }) => streams),
      warnings: parts.flatMap(({ warning }) => (warning ? [warning] : [])),
    },
  };
}

/** Orders datasets so that each clone follows its origin. */
function cloneOrder(pool: Pool, all: readonly string[]): readonly string[] {
  const ordered: string[] = [];
  const visit = (name: string): void => {
    if (ordered.includes(name)) return;
    const origin = datasetNamed(pool, name).origin?.split('@', 1)[0];
    if (origin !== undefined && origin !== name && all.includes(origin)) visit(origin);
    ordered.push(name);
  };
  for (const name of all) visit(name);
  return ordered;
}
