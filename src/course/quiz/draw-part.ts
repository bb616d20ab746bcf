/** Randomly selects the questions for the quiz on one part of the course. About a third are picture questions. */
import { textSeed } from '#simulator/kernel/random.ts';
import { drawAcrossLessons } from './draw.ts';
import { type BankQuestion, byKey } from './local-bank.ts';
import { drawCase, type FamilyCases, type PictureEntry } from './pictures/entry.ts';
import type { CaseLevel, FamilyId } from './pictures/family.ts';
import { shuffledIndexes } from './shuffle.ts';

/** The difficulty levels, each repeated in proportion to its probability. */
const LEVEL_ODDS: readonly CaseLevel[] = [1, 1, 1, 2, 2, 2, 3];

interface Sources {
  readonly bank: readonly BankQuestion[];
  readonly entries: readonly PictureEntry[];
  readonly casesOf: (family: FamilyId) => Promise<FamilyCases>;
}

/** Samples `count` picture questions: first one of each type (family), then the rest, and only then repeats. */
function drawEntries(pool: readonly PictureEntry[], seed: number, count: number): readonly PictureEntry[] {
  const mixed = shuffledIndexes(pool.length, seed).flatMap((at) => pool[at] ?? []);
  const firsts = mixed.filter((entry) => entry === mixed.find(({ family }) => family === entry.family));
  const ordered = [...new Set([...firsts, ...mixed])];
  return Array.from({ length: count }).flatMap((_, at) => ordered[at % ordered.length] ?? []);
}

/** Returns the keys of up to `size` questions, in the order of their lessons. */
export async function drawPartQuiz(
  { bank, entries, casesOf }: Sources,
  lessons: readonly string[],
  seed: number,
  size: number,
): Promise<readonly string[]> {
  const pool = entries.filter(({ lesson, levels }) => lessons.includes(lesson) && levels.length > 0);
  const pictures = drawEntries(pool, seed, Math.round(size / 3)).map(async (entry, at) => {
    const levels = LEVEL_ODDS.filter((level) => entry.levels.includes(level));
    const level = levels[(textSeed(`level ${at} ${seed}`) >>> 0) % levels.length] ?? 1;
    return [drawCase(entry, await casesOf(entry.family), level, seed + at), entry.lesson] as const;
  });
  const lessonOf = new Map(await Promise.all(pictures));
  const questions = byKey(bank);
  for (const key of drawAcrossLessons(bank, lessons, seed, size - lessonOf.size))
    lessonOf.set(key, questions.get(key)?.lesson ?? '');
  return lessons.flatMap((lesson) => [...lessonOf.keys()].filter((key) => lessonOf.get(key) === lesson));
}
