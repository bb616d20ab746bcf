/** Reads an exported learner record, even if an editor has saved it again. */

import { isObject, parseJson } from '../base/json.ts';
import { decodeText } from '../files/decode-text.ts';
import type { FileKind } from '../files/problem.ts';
import { cleanJson, declaredFileKind } from '../files/versioned.ts';
import { type ParsedProgress, parseProgress } from './format.ts';
import { listEntries } from './saved-progress.ts';

/**
 * Only keeps a wrongly chosen video from being read. A full browser storage exports to at most 16 MB, which leaves room
 * for unsaved work, indentation and UTF-16.
 */
export const FILE_MEGABYTES_MAX = 100;
export const FILE_BYTES_MAX = FILE_MEGABYTES_MAX * 1_000_000;

export type OtherKind = Exclude<FileKind, 'record'>;

/**
 * A reason for rejecting the file. `seconds`: its timestamps are in seconds instead of milliseconds. `blank`: it is a
 * record without any work.
 */
type Refusal =
  | { readonly kind: 'empty' | 'notText' | 'seconds' | 'blank' }
  | { readonly kind: 'other-kind'; readonly found: OtherKind };

/**
 * Whether a timestamp appears to be in seconds: that gives a date from 2001 on, whereas milliseconds would give one
 * before 1974.
 */
const isInSeconds = (at: unknown) => typeof at === 'number' && at >= 1e9 && at < 1e11;

const valuesOf = (value: unknown) => (isObject(value) ? Object.values(value) : []);

/**
 * Whether any entry's timestamp is in seconds. Merging and scheduling compare times, so such entries would seem older
 * than all others.
 */
function hasTimesInSeconds(text: string): boolean {
  const data = parseJson(text.trim());
  const entries = valuesOf(isObject(data) && data.sections).flatMap(valuesOf);
  return entries.some((entry) => isObject(entry) && isInSeconds(entry.at));
}

export function readProgressFile(bytes: Uint8Array): ParsedProgress | Refusal {
  const decoded = decodeText(bytes);
  if (decoded === undefined) return { kind: 'notText' };
  const text = cleanJson(decoded);
  if (text.trim() === '') return { kind: 'empty' };
  const parsed = parseProgress(text);
  const found = parsed.kind === 'foreign' ? declaredFileKind(text) : undefined;
  if (found && found !== 'record') return { kind: 'other-kind', found };
  if (parsed.kind !== 'found') return parsed;
  if (hasTimesInSeconds(text)) return { kind: 'seconds' };
  if (listEntries(parsed.record).some(([, , { value }]) => value !== null)) return parsed;
  return { kind: parsed.damagedEntries > 0 ? 'damaged' : 'blank' };
}
