/** Splits a stream package into the streams of individual snapshots. */
import { byteLength } from '../../os/files/content.ts';
import { type ReadRecord, readStream } from './encode.ts';
import {
  type BeginRecord,
  type ObjectRecord,
  type PackageRecord,
  RECORD_BYTES,
  type WriteRecord,
} from './records.ts';

/**
 * The stream of one snapshot. `state` says whether it is complete (`whole`), truncated (`cut`) or corrupt
 * (`damaged`).
 */
export interface Substream {
  readonly begin: BeginRecord;
  readonly body: readonly (ObjectRecord | WriteRecord)[];
  /** Bytes read for this substream. */
  readonly bytes: number;
  readonly state: 'whole' | 'cut' | 'damaged';
}

export interface StreamParts {
  readonly head?: PackageRecord;
  readonly substreams: readonly Substream[];
  /** The package is truncated: its end record is missing. */
  readonly isCutBetween: boolean;
}

interface Open {
  readonly begin: BeginRecord;
  readonly body: (ObjectRecord | WriteRecord)[];
  bytes: number;
}

class Splitter {
  head: PackageRecord | undefined;
  readonly substreams: Substream[] = [];
  isEnded = false;
  #open: Open | undefined;

  take({ record, bytes }: ReadRecord): void {
    if (this.#open) this.#open.bytes += bytes;
    if (record.kind === 'package') this.head = record;
    else if (record.kind === 'package-end') this.isEnded = true;
    else if (record.kind === 'begin') this.#open = { begin: record, body: [], bytes };
    else if (record.kind === 'end') this.close('whole');
    else this.#open?.body.push(record);
  }

  close(state: Substream['state']): void {
    if (this.#open) this.substreams.push({ ...this.#open, state });
    this.#open = undefined;
  }
}

/** Returns the parts, `nothing` for input shorter than a record, or `no-stream` if it does not begin like a stream. */
export function splitStream(content: string): StreamParts | 'nothing' | 'no-stream' {
  if (byteLength(content) < RECORD_BYTES) return 'nothing';
  const { records, end } = readStream(content);
  const first = records[0]?.record.kind;
  if (first !== 'begin' && first !== 'package') return 'no-stream';
  const splitter = new Splitter();
  for (const record of records) {
    splitter.take(record);
    // A single stream stops at its end record; the rest is left unread.
    if (splitter.isEnded || (first === 'begin' && splitter.substreams.length > 0)) break;
  }
  splitter.close(end === 'damaged' ? 'damaged' : 'cut');
  const { head, substreams } = splitter;
  return { ...(head ? { head } : {}), substreams, isCutBetween: head !== undefined && !splitter.isEnded };
}
