/** What a learning management system needs from a record: completion, the exam score and a short summary. */
import { parseJson } from '../parse-json.ts';
import { drillResult } from './drills.ts';
import { type LearnerRecord, readEntry, readSection, recordOf, withImported } from './record.ts';
import { type ExamResult, isObject, isStorable, type Section } from './sections.ts';

/** The size of `cmi.suspend_data` in SCORM 1.2. */
export const SUMMARY_LENGTH = 4096;

/** The share of these lessons that were read, from 0 to 1. */
export function completion(record: LearnerRecord, lessonIds: readonly string[]): number {
  const read = readSection(record, 'lessons');
  return lessonIds.filter((id) => read.has(id)).length / Math.max(1, lessonIds.length);
}

/** The best finished exam with its id: a passed one if there is any. */
export function bestExam(record: LearnerRecord): (ExamResult & { readonly id: string }) | undefined {
  return [...readSection(record, 'grades')]
    .map(([id, result]) => ({ ...result, id }))
    .toSorted((a, b) => Number(b.isPassed) - Number(a.isPassed) || b.percent - a.percent)[0];
}

/** The sections of a summary, most important first, with the fields that it keeps of each value. */
const FIELDS: readonly (readonly [Section, readonly string[]])[] = [
  ['grades', ['finishedAt', 'percent', 'isPassed']],
  ['place', []],
  ['lessons', []],
  ['labs', ['finishedAt', 'hints', 'solutions', 'undos', 'resets', 'retries']],
  ['scores', ['right', 'total']],
  ['drills', ['isSolved', 'isHarmless', 'isCauseRight', 'isUnaided']],
  ['help', ['since', 'hints', 'solutions', 'undos', 'resets']],
  ['bet', []],
  ['measurements', ['downtimeS', 'lostS']],
];

export const isInSummary = (section: string) => FIELDS.some(([name]) => name === section);

/** Results without work in progress, answers or cards. Entries that do not fit are left out. */
export function summarize(record: LearnerRecord): string {
  const summary: Record<string, Record<string, unknown>> = {};
  const best = bestExam(record)?.id;
  let room = SUMMARY_LENGTH - JSON.stringify(FIELDS.map(([section]) => [section, {}])).length;
  for (const [section, fields] of FIELDS) {
    const packed: [string, unknown][] = [];
    for (const [id, value] of readSection(record, section)) {
      // A drill's result says whether help was taken, and that its solution has been seen.
      if (section === 'help' && readEntry(record, 'drills', id)) continue;
      const entry: [string, unknown] = [
        id,
        pack(section === 'drills' ? drillResult(record, id) : value, fields),
      ];
      const { length } = JSON.stringify(entry);
      if (length > room || (section === 'grades' && id !== best)) continue;
      room -= length;
      packed.push(entry);
    }
    if (packed.length > 0) summary[section] = Object.fromEntries(packed);
  }
  return JSON.stringify(summary);
}

/** Fields at the end that an older result lacks are left out. */
function pack(value: unknown, fields: readonly string[]): unknown {
  if (!isObject(value)) return value;
  const values = fields.map((field) => value[field]);
  return values.slice(0, values.findLastIndex((one) => one !== undefined) + 1);
}

const unpack = (value: unknown, fields: readonly string[]) =>
  Array.isArray(value)
    ? Object.fromEntries(fields.slice(0, value.length).map((field, at) => [field, value[at]]))
    : value;

/** Adds what the record lacks. A text that is no summary changes nothing. */
export function withSummary(record: LearnerRecord, text: string): LearnerRecord {
  const summary = parseJson(text);
  if (!isObject(summary)) return record;
  const entries = FIELDS.flatMap(([section, fields]) => {
    const known = readSection(record, section);
    const packed = summary[section];
    const isRanked = section === 'scores' || section === 'drills';
    return Object.entries(isObject(packed) ? packed : {})
      .map(([id, value]) => [section, id, { at: 0, value: unpack(value, fields) }] as const)
      .filter(
        ([, id, { value }]) => isStorable(section, value) && differs(known.get(id), value, fields, isRanked),
      );
  });
  return withImported(record, recordOf(entries));
}

/** A summary must not replace the full entry that it was made from. */
function differs(known: unknown, value: unknown, fields: readonly string[], isRanked: boolean): boolean {
  if (known === undefined) return true;
  return isRanked && JSON.stringify(pack(known, fields)) !== JSON.stringify(pack(value, fields));
}
