/** Encodes and decodes a run (its Start and journal) as a short text for links and browser storage. */
import * as z from 'zod/mini';
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import { parseJson } from '../base/json.ts';
import { runSync, type Task } from '../base/task.ts';
import { fromBase64Url, toBase64Url } from '../files/base64-url.ts';
import { parseStart } from '../start/schema.ts';
import type { Start } from '../start/start.ts';
import { LimitScanner, RUN_LIMITS, type RunLimit } from './limits.ts';
import { knownEntries } from './packing/known-run.ts';
import { KNOWN_STARTS } from './packing/known-starts.ts';
import { packText, unpackPieces } from './packing/packed-text.ts';

/**
 * The current format number. It prefixes the packed bytes (`2-…`), so that every version can tell a newer link from a
 * damaged one. Format 1 has no prefix and always begins with a letter.
 */
const FORMAT = 2;
const FORMAT_MARK = /^([1-9]\d{0,2})-/;
const DAY_MS = 86_400_000;

export interface SavedRun {
  /** The run's initial state. Format 1 has a scenario name here, and any setup in the journal. */
  readonly scenario: string | Start;
  readonly seed: number;
  /** Virtual time at which the setup ended when the run was recorded. */
  readonly startMs?: number;
  readonly entries: readonly JournalEntry[];
  /** Virtual milliseconds at which it was saved. */
  readonly endMs: number;
  /** Fingerprint of the run's result (`outcomeOf`). */
  readonly outcome?: string;
  /** Fingerprint of the whole World, for diagnosis: shows whether two JavaScript engines computed the same. */
  readonly world?: string;
}

/** A decoded run. Only the simulation of its Start can check the inputs (`parseInput`). */
export interface UncheckedRun extends Omit<SavedRun, 'entries'> {
  readonly entries: readonly { readonly atMs: number; readonly input: { readonly kind: string } }[];
}

/** The reason why a text cannot be decoded as a run. The page translates it. */
export type SavedRunProblem =
  'not-readable' | 'newer-format' | 'not-a-run' | 'bad-start' | `limit-${RunLimit}`;

export type SavedRunResult =
  /** `isCut`: the run ends before an input that is too long. */
  | { readonly ok: true; readonly run: UncheckedRun; readonly isCut?: true }
  | { readonly ok: false; readonly problem: SavedRunProblem; readonly detail: string };

/**
 * The stored form of a run: `s` scenario, `n` seed, `b` start time, `e` end time, `w` World fingerprint and `o`
 * outcome. Unknown fields are ignored, so an optional one can be added without a new format.
 */
const envelope = z.lazy(() =>
  z.object({
    s: z.unknown(),
    n: z.int(),
    b: z.optional(z.int().check(z.gte(0))),
    e: z.int().check(z.gte(0)),
    w: z.optional(z.string().check(z.maxLength(20))),
    o: z.optional(z.string().check(z.maxLength(20))),
    /**
     * Milliseconds since the previous entry. Stored apart from the inputs for compression: neither helps to predict
     * the other.
     */
    t: z.array(z.int().check(z.gte(0))),
    /** Kind and data of each entry. */
    j: z.array(z.tuple([z.string(), z.record(z.string(), z.unknown())])),
  }),
);

function journalFields(entries: UncheckedRun['entries'], startMs = 0) {
  return {
    t: entries.map(({ atMs }, at) => atMs - (entries[at - 1]?.atMs ?? startMs)),
    j: entries.map(({ input: { kind, ...data } }) => [kind, data]),
  };
}

const KNOWN_RUN = JSON.stringify({
  v: 1,
  s: 'pair-qdevice',
  n: 1,
  e: 4_000_000,
  w: '2gosa7pa2gv',
  ...journalFields(knownEntries),
});

/** The compressor's dictionary of each format. Changing a single character breaks all links of that format. */
function dictionaryOf(format: number): string {
  return format === 1 ? KNOWN_RUN : KNOWN_STARTS + KNOWN_RUN;
}

/** The run as uncompressed JSON: too long for a link, but quick to write. */
export function encodePlainRun({
  scenario,
  seed,
  startMs,
  entries,
  endMs,
  outcome,
  world,
}: UncheckedRun): string {
  const fields = {
    s: scenario,
    n: seed,
    b: startMs,
    e: endMs,
    o: outcome,
    w: world,
    ...journalFields(entries, startMs),
  };
  return JSON.stringify(fields);
}

/** Compresses a run to URL-safe text. Equal runs give equal texts. */
export function encodeRun(run: UncheckedRun): string {
  return `${FORMAT}-${toBase64Url(packText(encodePlainRun(run), dictionaryOf(FORMAT)))}`;
}

function refused(problem: SavedRunProblem, detail: string): SavedRunResult {
  return { ok: false, problem, detail };
}

const overLimit = (limit: RunLimit) => refused(`limit-${limit}`, String(RUN_LIMITS[limit]));

function parseRun(raw: unknown): SavedRunResult {
  const parsed = envelope.safeParse(raw);
  if (!parsed.success) return refused('not-a-run', parsed.error.issues[0]?.message ?? '');
  const { s, n, b, e, o, w, t, j } = parsed.data;
  if (j.length > RUN_LIMITS.inputs) return overLimit('inputs');
  if (e > RUN_LIMITS.days * DAY_MS) return overLimit('days');
  if (t.length !== j.length) return refused('not-a-run', 'not one time for each input');
  const start = parseStart(typeof s === 'string' ? { cluster: s } : s);
  if (!start.ok) return refused('bad-start', start.reason);
  let atMs = b ?? 0;
  const entries = j.map(([kind, data], at) => {
    atMs += t[at] ?? 0;
    return { atMs, input: { ...data, kind } };
  });
  if (atMs > e) return refused('not-a-run', 'an input after the end');
  const scenario = typeof s === 'string' ? s : start.start;
  return { ok: true, run: { scenario, seed: n, startMs: b, entries, endMs: e, outcome: o, world: w } };
}

/** Recovers the inputs before an over-long string, such as a huge paste. `json` is truncated inside that string. */
function runBeforeLastInput(json: string): SavedRunResult {
  const end = json.lastIndexOf('}],["');
  const fields = envelope.safeParse(parseJson(`${json.slice(0, Math.max(0, end))}}]]}`)).data;
  if (!fields) return overLimit('field');
  const { b = 0, t, j } = fields;
  const e = t.slice(0, j.length + 1).reduce((sum, ms) => sum + ms, b);
  const result = parseRun({ ...fields, t: t.slice(0, j.length), e });
  return result.ok ? { ...result, isCut: true } : result;
}

function* unpackRun(text: string, format: number): Task<SavedRunResult> {
  const bytesMax = RUN_LIMITS.megabytes * 1e6;
  if (text.startsWith('{'))
    return text.length < bytesMax ? parseRun(JSON.parse(text)) : overLimit('megabytes');
  if (text.length > RUN_LIMITS.characters) return overLimit('characters');
  const scanner = new LimitScanner();
  let json = '';
  let bytes = 0;
  for (const piece of unpackPieces(fromBase64Url(text), dictionaryOf(format))) {
    json += piece.text;
    bytes += piece.bytes;
    if (bytes >= bytesMax) return overLimit('megabytes');
    const excess = scanner.scan(piece.text);
    if (excess === 'field') return runBeforeLastInput(json.slice(0, scanner.position));
    if (excess) return overLimit(excess);
    yield bytes / bytesMax;
  }
  return parseRun(JSON.parse(json));
}

/** Decodes a run of this or an earlier format. Damaged text is reported in the result, never thrown. */
export function* readRun(text: string): Task<SavedRunResult> {
  const format = Number(FORMAT_MARK.exec(text)?.[1] ?? 1);
  if (format > FORMAT) return refused('newer-format', String(format));
  try {
    return yield* unpackRun(text.replace(FORMAT_MARK, ''), format);
  } catch (error) {
    return refused('not-readable', error instanceof Error ? error.message : String(error));
  }
}

/** Decodes a run synchronously. This can take seconds, so pages must use `readRun` instead. */
export function decodeRun(text: string): SavedRunResult {
  return runSync(readRun(text));
}
