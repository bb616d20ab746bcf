/** Migrates the browser storage keys of the first release to a learner record. */
import { isObject, parseJson } from '../base/json.ts';
import { recordOf, type SavedProgress } from './saved-progress.ts';
import { isCount, isStorable, type Section } from './sections.ts';

const QUIZ_PREFIX = 'quorate.quiz.';

export const isLegacyStorageKey = (key: string) =>
  ['quorate.progress', 'quorate.cards', 'quorate.wager'].includes(key) || key.startsWith(QUIZ_PREFIX);

/** A migrated entry as section, id and value, or null if the stored data is unreadable. */
type Found = readonly [Section, string, unknown] | null;
type Data = Readonly<Record<string, unknown>>;

/** Builds a record from the old storage keys. Its entries get the time 0, so every later change wins over them. */
export function migrate(stored: Readonly<Record<string, string>>): {
  readonly record: SavedProgress;
  readonly damagedEntries: number;
} {
  const found = Object.entries(stored).flatMap(([key, text]) =>
    isLegacyStorageKey(key) ? read(key, text) : [],
  );
  const entries = found.flatMap((one) =>
    one && isStorable(one[0], one[2]) ? [[one[0], one[1], { at: 0, value: one[2] }] as const] : [],
  );
  return { record: recordOf(entries), damagedEntries: found.length - entries.length };
}

function read(key: string, text: string): readonly Found[] {
  if (key === 'quorate.wager') return [['bet', 'bet', text]];
  const data = parseJson(text);
  if (!isObject(data)) return [null];
  if (data.version !== 1) return isCount(data.version) && data.version > 1 ? [] : [null];
  if (key === 'quorate.progress') return readLessons(data);
  if (key !== 'quorate.cards') return readRound(key.slice(QUIZ_PREFIX.length), data);
  return isObject(data.cards) ? Object.entries(data.cards).map(([id, card]) => ['cards', id, card]) : [null];
}

const isLessonId = (value: unknown): value is string =>
  typeof value === 'string' && /^L\d+\.\d+$/.test(value);

function readLessons({ read: lessons, last }: Data): readonly Found[] {
  const ids: readonly unknown[] = Array.isArray(lessons) ? lessons : [null];
  const found = ids.map((id): Found => (isLessonId(id) ? ['lessons', id, true] : null));
  return isLessonId(last) ? [...found, ['place', 'lesson', last]] : found;
}

/** Migrates a quiz round unchanged, including its version. A completed first pass also produces a score entry. */
function readRound(quiz: string, data: Data): readonly Found[] {
  if (!isObject(data.round)) return [null];
  const { pass, at, size, missed } = data.round;
  const round: Found = ['quizzes', quiz, data];
  if (!isCount(size) || !Array.isArray(missed) || (pass === 1 && at !== size)) return [round];
  return [round, ['scores', quiz, { right: size - missed.length, total: size }]];
}
