/** Loads the picture questions from YAML at build time, and caches the variants (cases) of each type (family). */
import { readFileSync } from 'node:fs';
import { z } from 'astro/zod';
import { buildResult } from '#course/base/build-results.ts';
import { idOfKey } from '#course/quiz/key.ts';
import type { PictureQuestion } from '#course/quiz/local-question.ts';
import {
  caseKey,
  type FamilyCases,
  type PictureEntry,
  pictureQuestion,
} from '#course/quiz/pictures/entry.ts';
import { CASE_LEVELS, FAMILY_IDS, type FamilyId } from '#course/quiz/pictures/family.ts';
import { selectCases } from '#course/quiz/pictures/select-cases.ts';
import { CASE_SOURCES } from '#course/quiz/pictures/sources.ts';
import type { Lang } from '#i18n/language.ts';
import { LESSONS } from '../course/course-map.ts';
import { readQuiz } from './quiz-files.ts';

const FOLDER = 'content/quizzes/pictures';

const entrySchema = z.strictObject({
  id: z.string().regex(/^M\d{1,2}-P\d{1,3}$/, 'expected an id like M7-P1'),
  type: z.literal('picture'),
  lesson: z
    .string()
    .refine((id) => LESSONS.some((lesson) => lesson.id === id), 'the course has no such lesson'),
  source: z.strictObject({ title: z.string(), url: z.url().optional() }),
  read: z.strictObject({ de: z.string().startsWith('#'), en: z.string().startsWith('#') }),
  levels: z.array(z.literal(CASE_LEVELS)).default([]),
  only: z.record(z.string(), z.string()).default({}),
  example: z.unknown(),
});

/** @throws Error that names the file and the field */
function readEntries(family: FamilyId) {
  const source = CASE_SOURCES[family];
  const file = readQuiz(family, readFileSync(`${process.cwd()}/${FOLDER}/${family}.yaml`, 'utf8'), FOLDER);
  if ('problem' in file) throw new Error(file.problem);
  const parsed = z.array(entrySchema.extend({ example: source.family.schema })).safeParse(file.data);
  if (!parsed.success) throw new Error(`${file.path}:\n${z.prettifyError(parsed.error)}`);
  return parsed.data.map((entry) => ({ ...entry, family }));
}

const ENTRIES = FAMILY_IDS.flatMap(readEntries);

export function pictureEntries(lang: Lang): readonly PictureEntry[] {
  return ENTRIES.map(({ id, family, lesson, read, levels, only, example }) => ({
    id,
    family,
    lesson,
    anchor: read[lang],
    levels,
    only,
    example: caseKey({ id, family }, example),
  }));
}

/** The question with this key, or for an id such as `M7-P1` its example. */
export function builtPictureQuestion(key: string, lang: Lang): PictureQuestion | undefined {
  const entry = pictureEntries(lang).find(({ id }) => id === idOfKey(key));
  if (!entry) return undefined;
  return pictureQuestion(
    key === entry.id ? entry.example : key,
    entry,
    CASE_SOURCES[entry.family].family,
    lang,
  );
}

const selected = new Map<FamilyId, FamilyCases>();

export function familyCases(family: FamilyId): FamilyCases {
  const source = CASE_SOURCES[family];
  const cases =
    selected.get(family) ??
    buildResult(['question', family], () => ({
      1: selectCases(source, 1),
      2: selectCases(source, 2),
      3: selectCases(source, 3),
    }));
  selected.set(family, cases);
  return cases;
}
