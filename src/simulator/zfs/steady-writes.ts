/**
 * What a running guest writes all the time. It costs nothing while nobody looks: before a pool is read, sent or left, what
 * has come since is written at once (`catchUp`), as if it had been written bit by bit.
 */
import { byteLength, randomContent, sliceContent } from '../os/files/content.ts';
import {
  DATA_BYTES,
  DATA_FILE,
  type NewWriter,
  NOTE_EVERY_MS,
  NOTES_BYTES,
  NOTES_FILE,
  newWriter,
  nextData,
  noteMs,
  notesIn,
  notesUntilNow,
  type SteadyWriter,
  unwrittenSeconds,
} from '../os/steady-writer.ts';
import type { ObjectTree, StoredObject } from './blocks/types.ts';
import { sizeProperty } from './dataset/effective.ts';
import { overwrite } from './dataset/object-change.ts';
import { bytesLeft } from './dataset/room-left.ts';
import { newObject, withObject } from './dataset/tree-change.ts';
import { writeVolume } from './dataset/volume-device.ts';
import { loseMemory } from './intent-log.ts';
import { poolByName, poolNameOf, type ZfsContext, zfsOf } from './pool-state.ts';
import { refusesAny } from './refused-requests.ts';
import { changeContent, syncPool, TXG_TIMEOUT_MS } from './txg.ts';
import type { Pool, ZfsWorld } from './types.ts';

function objectFor(tree: ObjectTree, path: string, nowMs: number): StoredObject {
  return tree.objects[path] ?? newObject(tree.nextObjectId, 'file', 0o644, nowMs);
}

/** The notes as the guest reads them. */
function notesOf({ objects }: ObjectTree, isVolume: boolean): readonly string[] {
  const content = isVolume
    ? sliceContent(objects['']?.content ?? '', 0, NOTES_BYTES)
    : (objects[NOTES_FILE]?.content ?? '');
  return notesIn(content);
}

/** The tree with everything that was written since. */
function grownTree(
  ctx: ZfsContext,
  pool: Pool,
  name: string,
  writer: SteadyWriter,
  bytes: number,
): ObjectTree {
  const dataset = pool.content.datasets[name];
  if (!dataset) return { objects: {}, nextObjectId: 0, metadata: [] };
  const isVolume = dataset.type === 'volume';
  const recordBytes = sizeProperty(pool, name, isVolume ? 'volblocksize' : 'recordsize');
  const { nowMs } = ctx;
  const put = (tree: ObjectTree, path: string, at: number, part: string) =>
    withObject(tree, path, overwrite(objectFor(tree, path, nowMs), at, part, recordBytes, nowMs));
  const notes = notesUntilNow(ctx.world, notesOf(dataset.head, isVolume), writer);
  const noted = put(dataset.head, isVolume ? '' : NOTES_FILE, 0, notes);
  const base = isVolume ? NOTES_BYTES : 0;
  return nextData(writer, bytes).reduce(
    (tree, { at, part }) => put(tree, isVolume ? '' : DATA_FILE, base + at, part),
    noted,
  );
}

function poolOf(world: ZfsWorld, host: string, dataset: string): Pool | undefined {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] ? pool : undefined;
}

/**
 * Writes what this guest wrote since, when that is so many seconds ago; nothing where there is no room or the pool takes
 * nothing. With 0 seconds only notes that are missing are written.
 */
function catchUpOne(
  ctx: ZfsContext,
  host: string,
  name: string,
  writer: SteadyWriter,
  leastSeconds = 1,
): SteadyWriter {
  const pool = poolOf(ctx.world, host, name);
  const seconds = unwrittenSeconds(ctx.world, writer);
  if (!pool || seconds < leastSeconds || pool.isSuspended || pool.isReadOnly) return writer;
  const bytes = seconds * writer.bytesPerSecond;
  if (bytesLeft(pool, name) <= Math.min(bytes, DATA_BYTES)) return writer;
  const head = grownTree(ctx, pool, name, writer, bytes);
  changeContent(
    ctx,
    host,
    pool,
    (datasets) => {
      const dataset = datasets[name];
      return dataset ? { ...datasets, [name]: { ...dataset, head } } : datasets;
    },
    bytes,
  );
  return { ...writer, writtenUntilAtMs: ctx.nowMs, writtenBytes: writer.writtenBytes + bytes };
}

/** Writes what the running guests of this host wrote since it was last looked at. */
export function catchUp(ctx: ZfsContext, host: string): void {
  const zfs = zfsOf(ctx.world, host);
  if (!zfs?.writers) return;
  const late = new Set<Pool>();
  for (const [name, writer] of Object.entries(zfs.writers)) {
    const next = catchUpOne(ctx, host, name, writer);
    const pool = poolOf(ctx.world, host, name);
    if (pool && next.writtenUntilAtMs - writer.writtenUntilAtMs >= TXG_TIMEOUT_MS) late.add(pool);
    zfs.writers[name] = next;
  }
  // Bit by bit, all but the last seconds of it would have reached the disks by now.
  for (const pool of late) syncPool(ctx, pool);
}

/** Guests sync their notes: what they wrote since reaches the disks, or their pool finds out that it does not. */
export function syncNotes(ctx: ZfsContext, host: string): void {
  catchUp(ctx, host);
  const writers = Object.keys(zfsOf(ctx.world, host)?.writers ?? {});
  for (const pool of new Set(writers.map((name) => poolOf(ctx.world, host, name)))) {
    if (pool) syncPool(ctx, pool);
  }
}

/** Disks of this host answer otherwise from now on: the guests' next notes will show it. */
export function expectNotes(ctx: ZfsContext, host: string): void {
  if (zfsOf(ctx.world, host)?.writers) ctx.schedule(NOTE_EVERY_MS, 'zfs.notes-due', { host });
}

/** An operating system on a volume that nothing was written to yet, as much of it as there is room for. */
function install(ctx: ZfsContext, host: string, name: string, { seed, systemBytes }: NewWriter): void {
  const pool = poolOf(ctx.world, host, name);
  const volume = pool?.content.datasets[name]?.head.objects[''];
  if (!pool || volume?.kind !== 'volume' || volume.runs.length + volume.dirty.length > 0) return;
  const at = NOTES_BYTES + DATA_BYTES;
  const bytes = Math.min(systemBytes, byteLength(volume.content) - at);
  if (bytes <= 0) return;
  const device = { pool, name, volume, sizeBytes: byteLength(volume.content) };
  writeVolume(ctx, host, device, at, randomContent(seed, 0, bytes));
}

/** A guest begins to write to this data set; a VM whose disk is empty is installed first. */
export function startWriting(ctx: ZfsContext, host: string, dataset: string, writer: NewWriter): void {
  const zfs = zfsOf(ctx.world, host);
  const pool = poolOf(ctx.world, host, dataset);
  if (!zfs || !pool) return;
  install(ctx, host, dataset, writer);
  zfs.writers = { ...zfs.writers, [dataset]: newWriter(writer, ctx.nowMs) };
  if (refusesAny(ctx.world, host, pool, 'write')) expectNotes(ctx, host);
}

/** It writes no more; everything up to now is on the disks, since it synced its notes. */
export function stopWriting(ctx: ZfsContext, host: string, dataset: string, leastSeconds = 1): void {
  const zfs = zfsOf(ctx.world, host);
  const writer = zfs?.writers?.[dataset];
  if (!zfs || !writer) return;
  catchUpOne(ctx, host, dataset, writer, leastSeconds);
  const pool = poolOf(ctx.world, host, dataset);
  if (pool?.onDisk) syncPool(ctx, pool);
  const { [dataset]: _, ...others } = zfs.writers ?? {};
  if (Object.keys(others).length > 0) zfs.writers = others;
  else delete zfs.writers;
}

/**
 * The power is gone: of what was not yet written as a transaction group only the guests' notes are there at the next import,
 * since they were synced (the intent log).
 */
export function loseWriters(ctx: ZfsContext, host: string): void {
  const zfs = zfsOf(ctx.world, host);
  for (const name of Object.keys(zfs?.writers ?? {})) {
    const pool = poolOf(ctx.world, host, name);
    if (pool?.onDisk) loseMemory(ctx, pool);
  }
  // Notes that were looked at a moment ago may just have gone with the group.
  for (const name of Object.keys(zfs?.writers ?? {})) stopWriting(ctx, host, name, 0);
}

/** Up to when the guest's data is there, in virtual milliseconds; undefined where no guest ever wrote. */
export function lastNoteMs(world: ZfsWorld, host: string, dataset: string): number | undefined {
  const found = poolOf(world, host, dataset)?.content.datasets[dataset];
  const last = found && notesOf(found.head, found.type === 'volume').at(-1);
  return last === undefined ? undefined : noteMs(world, last);
}
