/** Serialises and parses the saved progress, for browser storage and exported files. */
import { isObject, isShallow, parseJson } from '../base/json.ts';
import { type Entry, recordOf, type SavedProgress } from './saved-progress.ts';
import { isCount, isStorable } from './sections.ts';

const FORMAT = 'quorate-record';
/** The format version. Adding a section or field does not require a new one. */
const VERSION = 1;
const DEPTH_MAX = 32;

export type ParsedProgress =
  | { readonly kind: 'found'; readonly record: SavedProgress; readonly damagedEntries: number }
  /**
   * `damaged`: a record that is truncated or garbled. `foreign`: not a record at all. `newer`: written in a later
   * format version.
   */
  | { readonly kind: 'damaged' | 'foreign' | 'newer' };

export function formatProgress({ clearedAt, sections }: SavedProgress): string {
  return JSON.stringify({ format: FORMAT, version: VERSION, clearedAt, sections });
}

/** Parses a record without ever throwing. Damaged entries are dropped and counted. */
export function parseProgress(text: string): ParsedProgress {
  const data = parseJson(text.trim());
  if (data === null) return { kind: text.slice(0, 200).includes(FORMAT) ? 'damaged' : 'foreign' };
  if (!isObject(data) || data.format !== FORMAT) return { kind: 'foreign' };
  if (isCount(data.version) && data.version > VERSION) return { kind: 'newer' };
  if (data.version !== VERSION || !isObject(data.sections)) return { kind: 'damaged' };
  const found = Object.entries(data.sections).flatMap(([section, entries]) =>
    isObject(entries) ? Object.entries(entries).map(([id, entry]) => readEntry(section, id, entry)) : [null],
  );
  const entries = found.filter((entry) => entry !== null);
  return {
    kind: 'found',
    record: recordOf(entries, isCount(data.clearedAt) ? data.clearedAt : 0),
    damagedEntries: found.length - entries.length,
  };
}

function readEntry(section: string, id: string, entry: unknown): readonly [string, string, Entry] | null {
  if (!isObject(entry) || !isCount(entry.at) || !isStorable(section, entry.value)) return null;
  const { at, value, madeAt, rounds } = entry;
  const history = { ...(isCount(madeAt) && { madeAt }), ...(isCount(rounds) && { rounds }) };
  return isShallow(value, DEPTH_MAX) ? [section, id, { at, value, ...history }] : null;
}
