/** Edits the content of a file or volume. Blocks are allocated in the next transaction group. */
import { appendContent, byteLength, overwriteContent, resizeContent } from '../../os/files/content.ts';
import type { StoredObject } from '../blocks/types.ts';
import { normaliseRanges } from '../space/ranges.ts';
import { roundUp } from '../space/rounding.ts';
import type { Range } from '../vdev/types.ts';
import { withoutBlocks } from '../write-dataset.ts';
import { withObjectChange } from './tree-change.ts';

const SECTOR = 512;

/**
 * The object's block size after a write. A small file is a single block sized to fit; a larger one keeps the record
 * size that it started with.
 */
function blockBytesFor(object: StoredObject, sizeBytes: number, recordBytes: number): number {
  if (object.kind === 'volume' || object.blockBytes >= recordBytes) return object.blockBytes;
  return sizeBytes > recordBytes
    ? recordBytes
    : Math.max(SECTOR, roundUp(sizeBytes, SECTOR), object.blockBytes);
}

function withDirty(
  object: StoredObject,
  content: string,
  range: Range,
  recordBytes: number,
  nowMs: number,
): StoredObject {
  const sizeBytes = byteLength(content);
  const blockBytes = blockBytesFor(object, sizeBytes, recordBytes);
  const isReblocked = blockBytes !== object.blockBytes && object.runs.length + object.dirty.length > 0;
  const all = { from: 0, to: sizeBytes };
  return withObjectChange(object, {
    content,
    blockBytes,
    dirty: isReblocked ? [all] : normaliseRanges([...object.dirty, range]),
    modifiedAtMs: nowMs,
  });
}

/** Returns the object with `part` appended. */
export function appendTo(
  object: StoredObject,
  part: string,
  recordBytes: number,
  nowMs: number,
): StoredObject {
  const from = byteLength(object.content);
  const content = appendContent(object.content, part);
  return withDirty(object, content, { from, to: from + byteLength(part) }, recordBytes, nowMs);
}

/** Returns the object with `part` written at byte offset `at`. */
export function overwrite(
  object: StoredObject,
  at: number,
  part: string,
  recordBytes: number,
  nowMs: number,
): StoredObject {
  const size = byteLength(object.content);
  const range = { from: Math.min(at, size), to: at + byteLength(part) };
  return withDirty(object, overwriteContent(object.content, at, part), range, recordBytes, nowMs);
}

/** Truncates the object, or extends it with a hole. */
export function resize(object: StoredObject, sizeBytes: number, nowMs: number): StoredObject {
  const end = Math.ceil(sizeBytes / object.blockBytes);
  return withObjectChange(object, {
    content: resizeContent(object.content, sizeBytes),
    runs: withoutBlocks(object.runs, [{ from: end, to: Number.MAX_SAFE_INTEGER }]),
    dirty: object.dirty
      .map(({ from, to }) => ({ from, to: Math.min(to, sizeBytes) }))
      .filter(({ from, to }) => to > from),
    modifiedAtMs: nowMs,
  });
}

/** Replaces the whole content and releases the old blocks. */
export function replaceContent(
  object: StoredObject,
  content: string,
  recordBytes: number,
  nowMs: number,
): StoredObject {
  const empty: StoredObject = { ...object, content: '', runs: [], dirty: [], blockBytes: SECTOR };
  return appendTo(
    object.kind === 'volume' ? { ...empty, blockBytes: object.blockBytes } : empty,
    content,
    recordBytes,
    nowMs,
  );
}
