/** Counts the words of each lesson, and checks that neither language leaves out much of what the other says. */
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { findLesson, LESSONS } from '#site/course/course-map.ts';
import { lessonSlugs, proseOf, readPage, slugsOf, wordCount } from './lesson-page.ts';

/** The permitted ratio of English to German words. The English lesson is rewritten, not translated word for word. */
const ENGLISH_PER_GERMAN = { min: 0.75, max: 1.3 } as const;

export interface LessonLength {
  readonly id: string;
  readonly slug: string;
  /** Words of prose; undefined where the page is missing. */
  readonly words: Readonly<Record<Lang, number | undefined>>;
}

/** The lengths of every lesson that is written in German, in reading order. */
export function lessonLengths(): readonly LessonLength[] {
  const slugsByLanguage = { de: slugsOf('de'), en: slugsOf('en') };
  return lessonSlugs().flatMap((slug) => {
    const lesson = findLesson(slug)?.lesson;
    if (!lesson) return [];
    const words = (lang: Lang) =>
      slugsByLanguage[lang].includes(slug) ? wordCount(proseOf(readPage(lang, slug))) : undefined;
    return [{ id: lesson.id, slug, words: { de: words('de'), en: words('en') } }];
  });
}

/** Returns an error message if a language is missing, or is much shorter than the other. */
export function lengthProblems({ slug, words }: LessonLength): readonly string[] {
  const missing = LANGUAGES.filter((lang) => words[lang] === undefined);
  if (missing.length > 0) return missing.map((lang) => `${slug}: there is no page in ${lang}`);
  const ratio = (words.en ?? 0) / (words.de || 1);
  const isOff = ratio < ENGLISH_PER_GERMAN.min || ratio > ENGLISH_PER_GERMAN.max;
  return isOff ? [`${slug}: English has ${Math.round(100 * ratio)} % of the German words`] : [];
}

/** Formats a summary line, followed by a table with one row per lesson. */
export function lengthTable(lengths: readonly LessonLength[]): readonly string[] {
  const lines = lengths.map(({ id, slug, words: { de = 0, en = 0 } }) => {
    const share = Math.round((100 * en) / Math.max(1, de));
    return [id.padEnd(5), slug.padEnd(32), String(de).padStart(5), String(en).padStart(5), `${share} %`].join(
      ' ',
    );
  });
  const invalidCount = lengths.filter((length) => lengthProblems(length).length > 0).length;
  const count = (lang: Lang) => lengths.filter(({ words }) => words[lang] !== undefined).length;
  const sum = (lang: Lang) => lengths.reduce((total, { words }) => total + (words[lang] ?? 0), 0);
  return [
    `${count('de')} of ${LESSONS.length} lessons in German (${sum('de')} words), ${count('en')} in English (${sum('en')} words), ${invalidCount === 0 ? 'all alike in both' : `${invalidCount} unequal or in one language only`}`,
    `${'id'.padEnd(5)} ${'lesson'.padEnd(32)} ${'de'.padStart(5)} ${'en'.padStart(5)} en/de`,
    ...lines,
  ];
}
