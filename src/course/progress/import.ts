/** Merges imported progress into the saved one (`record`). It is separate from `saved-progress.ts`, which every page loads. */
import { isObject } from '../base/json.ts';
import { LOG_PREFIX, latestAnswers, parseLog } from './answer-log.ts';
import { extentOf, isWrittenPassed } from './further-work.ts';
import { PASS_PERCENT } from './progress.ts';
import {
  type Entry,
  entryIn,
  listEntries,
  readEntry,
  readSection,
  recordOf,
  type SavedProgress,
  wins,
  withEntry,
  writtenAt,
} from './saved-progress.ts';
import { isFinishedWork, rankOf, type Section } from './sections.ts';

/** The name of the placement test among the quizzes. */
const PLACEMENT = 'placement';

/** When the work was done. `at` is when the entry was written, which an import may have moved forward. */
const madeAtOf = ({ at, madeAt = at }: Entry): number => madeAt;

const caseOf = ({ value }: Entry): unknown => isObject(value) && value.case;

/** Whether to keep a drill's unfinished run instead of a finished run on another incident. The finished one's result is stored separately. */
const prefersUnfinishedDrill = (open: Entry, closed: Entry): boolean =>
  !isFinishedWork('runs', open.value) &&
  isFinishedWork('runs', closed.value) &&
  caseOf(open) !== caseOf(closed) &&
  ((open.rounds ?? 0) >= (closed.rounds ?? 0) || madeAtOf(open) > madeAtOf(closed));

/** Whether `entry` is kept instead of `other`: by the better result, then the more advanced work, then the later time. */
function isMoreAdvanced(section: string, id: string, entry: Entry, other: Entry): boolean {
  if (section === 'runs' && id.startsWith('drill:')) {
    if (prefersUnfinishedDrill(entry, other)) return true;
    if (prefersUnfinishedDrill(other, entry)) return false;
  }
  const [text, otherText] = [JSON.stringify(entry.value), JSON.stringify(other.value)];
  // Equal values need not be measured, which can mean unpacking a long run.
  const measure = (one: Entry) => [
    rankOf(section, one.value),
    ...(text === otherText ? [one.rounds ?? 0] : extentOf(section, id, one)),
  ];
  const otherMeasure = measure(other);
  const leads = measure(entry).map((amount, index) => amount - (otherMeasure[index] ?? 0));
  const lead = [...leads, madeAtOf(entry) - madeAtOf(other)].find((one) => one !== 0);
  return lead === undefined ? (text === otherText ? entry.at > other.at : text > otherText) : lead > 0;
}

const notBefore = (entry: Entry, at: number): Entry =>
  entry.at >= at ? entry : { ...entry, at, madeAt: madeAtOf(entry) };

/** The answers of both logs, so that practice on two devices adds up. */
function unitedLog(own: Entry, imported: Entry): Entry {
  const value = { answers: latestAnswers([...parseLog(own.value), ...parseLog(imported.value)]) };
  const isKnown = JSON.stringify(value) === JSON.stringify(own.value);
  return isKnown ? own : { at: Math.max(own.at, imported.at) + 1, value };
}

/** Returns the entry to keep, with a timestamp that also wins against a tab that still has the other one. */
function entryToKeep(section: string, id: string, own: Entry, imported: Entry): Entry {
  if (section === 'practice' && id.startsWith(LOG_PREFIX)) return unitedLog(own, imported);
  const isReplaced = own.value === null || isMoreAdvanced(section, id, imported, own);
  const [kept, dropped] = isReplaced ? [imported, own] : [own, imported];
  return wins(section, dropped, kept) ? notBefore(kept, dropped.at + 1) : kept;
}

const seedOf = (saved: unknown): unknown =>
  isObject(saved) && isObject(saved.round) ? saved.round.seed : Number.NaN;

/** Lists the entries that a merge makes obsolete: open work on a finished lab or test, and superseded failing grades. */
function obsoleteIn(record: SavedProgress): readonly (readonly [Section, string])[] {
  const result = readEntry(record, 'placement', 'result');
  const round = readEntry(record, 'quizzes', PLACEMENT);
  const isPlacementFinished =
    result &&
    (seedOf(round) === seedOf(result.round) ||
      writtenAt(record, 'quizzes', PLACEMENT) < writtenAt(record, 'placement', 'result'));
  const failures = [...readSection(record, 'grades')].filter(
    ([id, { percent }]) => percent < PASS_PERCENT && isWrittenPassed(readEntry(record, 'exams', id)),
  );
  return [
    ...[...readSection(record, 'labs').keys()].map((lab) => ['runs', `lab:${lab}`] as const),
    ...failures.map(([id]) => ['grades', id] as const),
    ...(isPlacementFinished ? [['quizzes', PLACEMENT] as const] : []),
  ];
}

/** Merges another browser's progress, keeping the more advanced copy of each entry, even if one side has deleted it. */
export function withImported(record: SavedProgress, imported: SavedProgress): SavedProgress {
  const entries = listEntries(imported).flatMap(([section, id, entry]) => {
    if (entry.value === null) return [];
    const own = entryIn(record, section, id);
    const kept = own ? entryToKeep(section, id, own, entry) : entry;
    return [[section, id, notBefore(kept, record.clearedAt)] as const];
  });
  const merge = (added: typeof entries) => recordOf([...listEntries(record), ...added], record.clearedAt);
  const obsolete = obsoleteIn(merge(entries));
  return obsolete.reduce(
    (rest, [section, id]) => withEntry(rest, section, id, undefined, 0),
    merge(entries.filter(([section, id]) => !obsolete.some((one) => one[0] === section && one[1] === id))),
  );
}
