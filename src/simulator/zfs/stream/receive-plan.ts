/** Validates and plans a receive, with the checks of `zfs_receive_one()` and the kernel in their original order. */

import type { ObjectTree } from '../blocks/types.ts';
import { isLocked } from '../dataset/encryption-state.ts';
import { busyRefusal, isInTransfer } from '../dataset/in-transfer.ts';
import { clonesOf, poolRefusal } from '../dataset/lookup.ts';
import { parentName } from '../dataset/names.ts';
import { emptyFileTree } from '../dataset/tree-change.ts';
import type { Dataset, Snapshot } from '../dataset-types.ts';
import { poolByName, poolNameOf, type ZfsContext } from '../pool-state.ts';
import type { Pool } from '../types.ts';
import { hasChangedSince } from './changed-since.ts';
import type { ReceiveRefusal, ReceiveStage } from './receive-refusal.ts';
import type { BeginRecord } from './records.ts';

export interface ReceiveFlags {
  /** `-F`: roll back or overwrite the destination if necessary. */
  readonly isForced: boolean;
  /** `-s`: save the partial state if the stream is interrupted. */
  readonly isResumable: boolean;
  /** The stream is part of a replication package (`zfs send -R`). */
  readonly isInPackage: boolean;
}

export interface ReceivePlan {
  readonly pool: Pool;
  readonly dataset: string;
  /** The name of the new snapshot, without the dataset. */
  readonly snapshot: string;
  /** Whether the receive creates the dataset. */
  readonly isNew: boolean;
  /** The existing tree that the stream is applied to. */
  readonly base: ObjectTree;
  /** The origin snapshot, if a clone is received. */
  readonly origin?: string;
  /** Existing snapshots that are retained, oldest first. */
  readonly kept: readonly Snapshot[];
}

export type ReceivePlanResult =
  | { readonly ok: true; readonly plan: ReceivePlan }
  /** The snapshot `known` was already received. */
  | { readonly ok: true; readonly plan?: undefined; readonly known: string }
  | { readonly ok: false; readonly refusal: ReceiveRefusal };

interface ReceiveContext {
  readonly ctx: ZfsContext;
  readonly host: string;
  readonly begin: BeginRecord;
  readonly dataset: string;
  readonly snapshot: string;
  readonly flags: ReceiveFlags;
  readonly stage: ReceiveStage;
}

function refused(refusal: ReceiveRefusal): ReceivePlanResult {
  return { ok: false, refusal };
}

function poolOf({ ctx, host, dataset }: ReceiveContext): Pool | undefined {
  return poolByName(ctx.world, host, poolNameOf(dataset));
}

function isNewFileSystem({ fromGuid, isClone, resume }: BeginRecord): boolean {
  return (fromGuid === undefined || isClone === true) && resume === undefined;
}

/** Finds the snapshot with this GUID anywhere in the pool. */
function snapshotByGuid(pool: Pool, guid: string | undefined): readonly [string, Snapshot] | undefined {
  for (const [name, { snapshots }] of Object.entries(pool.content.datasets)) {
    const found = snapshots.find((snapshot) => snapshot.guid === guid);
    if (found) return [`${name}@${found.name}`, found];
  }
  return undefined;
}

/** Returns the reason why the destination cannot be created, if there is one. */
function creationRefusal(receive: ReceiveContext, pool: Pool | undefined): ReceiveRefusal | undefined {
  const { dataset, begin, stage } = receive;
  const parent = parentName(dataset);
  if (!isNewFileSystem(begin) || parent === undefined) {
    return { rule: 'receive.not-there', name: dataset, stage };
  }
  const above = pool?.content.datasets[parent];
  if (!pool || !above) return { rule: 'receive.parent-missing', parent, stage };
  if (above.type !== 'filesystem') return { rule: 'receive.parent-not-filesystem', parent, stage };
  const refusal = poolRefusal(pool);
  if (refusal?.rule === 'pool.read-only' || refusal?.rule === 'pool.suspended') return { ...refusal, stage };
  return isLocked(above) && begin.key === undefined
    ? { rule: 'receive.key-not-loaded', stage: 'new' }
    : undefined;
}

/** The tree that a full stream or a clone begins with. */
function freshBase(
  { begin, ctx, dataset, snapshot }: ReceiveContext,
  pool: Pool,
): Pick<ReceivePlan, 'base' | 'origin'> | ReceiveRefusal {
  const empty = emptyFileTree(ctx.nowMs);
  if (begin.isClone !== true) return { base: { ...empty, objects: {} } };
  const origin = snapshotByGuid(pool, begin.fromGuid);
  if (!origin) return { rule: 'receive.origin-missing', name: `${dataset}@${snapshot}`, stage: 'any' };
  return { base: origin[1].tree, origin: origin[0] };
}

function planNew(receive: ReceiveContext, pool: Pool | undefined): ReceivePlanResult {
  const refusal = creationRefusal(receive, pool);
  if (refusal || !pool) return refused(refusal ?? { rule: 'receive.no-stream', stage: 'any' });
  const fresh = freshBase(receive, pool);
  if ('rule' in fresh) return refused(fresh);
  const { dataset, snapshot } = receive;
  return { ok: true, plan: { pool, dataset, snapshot, isNew: true, kept: [], ...fresh } };
}

/** Returns the reason why a full stream cannot overwrite the dataset, if there is one. */
function overwriteRefusal(
  { begin, dataset, flags, stage }: ReceiveContext,
  pool: Pool,
  existing: Dataset,
): ReceiveRefusal | undefined {
  if (!flags.isForced) return { rule: 'receive.exists', name: dataset, stage };
  const [snapshot] = existing.snapshots;
  if (snapshot) return { rule: 'receive.has-snapshots', snapshot: `${dataset}@${snapshot.name}`, stage };
  const isVolume = begin.type === 'volume';
  if (isVolume && !dataset.includes('/')) return { rule: 'receive.root-volume', name: dataset, stage };
  const child = Object.keys(pool.content.datasets).find((name) => name.startsWith(`${dataset}/`));
  if (isVolume && child !== undefined) return { rule: 'receive.has-children', child, stage };
  if (existing.origin !== undefined) return { rule: 'receive.is-clone', name: dataset, stage };
  const touchesKeys = existing.encryption !== undefined || begin.key !== undefined;
  return touchesKeys ? { rule: 'receive.force-encrypted', stage } : undefined;
}

function planOverwrite(receive: ReceiveContext, pool: Pool, existing: Dataset): ReceivePlanResult {
  const refusal = overwriteRefusal(receive, pool, existing);
  if (refusal) return refused(refusal);
  if (existing.resume)
    return refused({ rule: 'receive.partial', name: receive.dataset, stage: receive.stage });
  const fresh = freshBase(receive, pool);
  if ('rule' in fresh) return refused(fresh);
  const { dataset, snapshot } = receive;
  return { ok: true, plan: { pool, dataset, snapshot, isNew: false, kept: [], ...fresh } };
}

/** The first of these snapshots with a hold or a clone, which a forced receive cannot destroy. */
function heldAmong(
  { ctx, host, dataset }: ReceiveContext,
  pool: Pool,
  given: readonly Snapshot[],
): string | undefined {
  return given
    .map(({ name }) => `${dataset}@${name}`)
    .find((name) => busyRefusal(ctx.world, host, pool, [name]) || clonesOf(pool, name).length > 0);
}

function planIncremental(receive: ReceiveContext, pool: Pool, existing: Dataset): ReceivePlanResult {
  const { begin, dataset, snapshot, flags, stage } = receive;
  if (begin.key !== undefined && !existing.encryption)
    return refused({ rule: 'receive.raw-on-plain', stage });
  if (existing.resume) return refused({ rule: 'receive.partial', name: dataset, stage });
  const twin = existing.snapshots.find(({ name }) => name === snapshot);
  if (twin?.guid === begin.toGuid) return { ok: true, known: `${dataset}@${snapshot}` };
  if (twin) return refused({ rule: 'receive.snapshot-exists', name: `${dataset}@${snapshot}`, stage });
  const at = existing.snapshots.findIndex(({ guid }) => guid === begin.fromGuid);
  const from = existing.snapshots[at];
  if (!from) return refused({ rule: 'receive.no-match', name: dataset, stage });
  const last = existing.snapshots.at(-1) ?? from;
  if (!flags.isForced && hasChangedSince(existing, from)) {
    return refused({ rule: 'receive.modified', name: dataset, stage });
  }
  if (isLocked(existing) && begin.key === undefined)
    return refused({ rule: 'receive.key-not-loaded', stage });
  if (begin.key !== undefined && begin.key.keyDigest !== existing.encryption?.keyDigest) {
    return refused({ rule: 'receive.other-key', stage });
  }
  const kept = flags.isForced ? existing.snapshots.slice(0, at + 1) : existing.snapshots;
  const held = flags.isForced ? heldAmong(receive, pool, existing.snapshots.slice(at + 1)) : undefined;
  if (held !== undefined) return refused({ rule: 'receive.busy', name: held, stage });
  const base = flags.isForced ? from.tree : last.tree;
  return { ok: true, plan: { pool, dataset, snapshot, isNew: false, base, kept } };
}

function planResume(receive: ReceiveContext, pool: Pool, existing: Dataset): ReceivePlanResult {
  const { begin, dataset, snapshot, stage } = receive;
  const { resume } = existing;
  if (resume?.toGuid !== begin.toGuid) return refused({ rule: 'receive.no-match', name: dataset, stage });
  const at = existing.snapshots.findIndex(({ guid }) => guid === begin.fromGuid);
  const kept = at < 0 ? existing.snapshots : existing.snapshots.slice(0, at + 1);
  const base = resume.tree ?? existing.head;
  return { ok: true, plan: { pool, dataset, snapshot, isNew: resume.tree === undefined, base, kept } };
}

function stageOf(begin: BeginRecord): ReceiveStage {
  if (begin.resume) return 'resume';
  return isNewFileSystem(begin) ? 'new' : 'incremental';
}

/** Plans receiving a stream into `destination`, without changing anything. */
export function planReceive(
  ctx: ZfsContext,
  host: string,
  begin: BeginRecord,
  destination: string,
  flags: ReceiveFlags,
): ReceivePlanResult {
  const [dataset = '', snapshot = ''] = destination.split('@');
  const receive = { ctx, host, begin, dataset, snapshot, flags, stage: stageOf(begin) };
  const pool = poolOf(receive);
  const existing = pool?.content.datasets[dataset];
  if (pool && isInTransfer(ctx.world, host, pool, dataset)) {
    const rule = existing ? 'receive.partial' : 'receive.exists';
    return refused({ rule, name: dataset, stage: receive.stage });
  }
  if (!pool || !existing) return planNew(receive, pool);
  const known = existing.snapshots.find(({ guid }) => guid === begin.toGuid);
  if (known && flags.isInPackage) return { ok: true, known: `${dataset}@${known.name}` };
  const refusal = poolRefusal(pool);
  if (refusal?.rule === 'pool.read-only' || refusal?.rule === 'pool.suspended') {
    return refused({ ...refusal, stage: receive.stage });
  }
  if (begin.resume) return planResume(receive, pool, existing);
  return isNewFileSystem(begin)
    ? planOverwrite(receive, pool, existing)
    : planIncremental(receive, pool, existing);
}
