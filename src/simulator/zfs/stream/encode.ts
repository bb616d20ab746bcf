/** Encodes and decodes the records of a send stream. */
import { fnv1a } from '../../kernel/fnv1a.ts';
import { byteLength, piecesOf, recordContent, sliceContent } from '../../os/files/content.ts';
import { RECORD_BYTES, recordBytes, type StreamRecord, type WriteRecord } from './records.ts';

/** A checksum that detects forged or corrupted records. */
function checksum(text: string): number {
  let sum = 5381;
  for (let i = 0; i < text.length; i++) sum = Math.imul(sum, 33) + text.charCodeAt(i);
  return (fnv1a(text) >>> 0) * 2 ** 20 + ((sum >>> 0) % 2 ** 20);
}

function blocksOf(record: StreamRecord): number {
  return record.kind === 'write' ? Math.ceil(byteLength(record.content) / record.blockBytes) : 0;
}

function encodeOne(record: StreamRecord): string {
  const text = JSON.stringify(record);
  return recordContent(`{"sum":${checksum(text)},"record":${text}}`, recordBytes(record, blocksOf(record)));
}

/** Encodes a stream or part of one. */
export function encodeRecords(records: readonly StreamRecord[]): string {
  return records.map(encodeOne).join('');
}

function isStreamRecord(value: unknown, sum: unknown): value is StreamRecord {
  return checksum(JSON.stringify(value)) === sum;
}

function decodeOne(json: string): StreamRecord | undefined {
  try {
    const read: unknown = JSON.parse(json);
    if (typeof read !== 'object' || read === null || !('record' in read) || !('sum' in read))
      return undefined;
    return isStreamRecord(read.record, read.sum) ? read.record : undefined;
  } catch {
    return undefined;
  }
}

/** A record that was read, and how many bytes of the stream it took. */
export interface ReadRecord {
  readonly record: StreamRecord;
  readonly bytes: number;
}

/** The records of a stream, up to the first invalid one. */
export interface ReadStream {
  readonly records: readonly ReadRecord[];
  readonly end:
    | 'complete'
    /** The stream ends within a record. */
    | 'truncated'
    /** The remaining data is not a valid record. */
    | 'damaged';
}

/** The first blocks of a write that was cut off. */
function cutWrite(record: WriteRecord, bytes: number): ReadRecord | undefined {
  const each = RECORD_BYTES + record.sentBytes;
  const blocks = Math.floor(bytes / each);
  if (blocks === 0) return undefined;
  return { record: { ...record, content: firstBlocks(record, blocks) }, bytes: blocks * each };
}

function firstBlocks({ content, blockBytes }: WriteRecord, blocks: number): string {
  return sliceContent(content, 0, blocks * blockBytes);
}

/** Decodes a stream up to its end or the first invalid record. */
export function readStream(content: string): ReadStream {
  const records: ReadRecord[] = [];
  const pieces = piecesOf(content);
  for (const [at, piece] of pieces.entries()) {
    const record = piece.kind === 'record' && piece.from === 0 ? decodeOne(piece.json) : undefined;
    if (piece.kind !== 'record' || !record) return { records, end: 'damaged' };
    if (piece.bytes === piece.total) {
      records.push({ record, bytes: piece.bytes });
      continue;
    }
    const cut = record.kind === 'write' ? cutWrite(record, piece.bytes) : undefined;
    if (cut) records.push(cut);
    const isLast = at === pieces.length - 1;
    return { records, end: isLast ? 'truncated' : 'damaged' };
  }
  return { records, end: 'complete' };
}
