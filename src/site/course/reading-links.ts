import type { Lang } from '#i18n/language.ts';
import { guideLinksIn } from '../how-to/guides.ts';
import { pagePath } from '../lang.ts';
import { lessonLinks } from './lesson-links.ts';
import { mergedLessons } from './merged-lessons.ts';

/** The lessons and how-to guides that an incident may refer to, by id. A merged lesson's id leads to its successor. */
export async function readingLinks(lang: Lang): Promise<ReturnType<typeof lessonLinks>> {
  const guides = (await guideLinksIn(lang)).map(
    ({ id, title }) => [id, { href: pagePath(lang, `how-to/${id}`), label: title }] as const,
  );
  const merged = mergedLessons().map(
    ({ id, successor, successorPage }) =>
      [id, { href: pagePath(lang, successorPage), label: successor.title[lang] }] as const,
  );
  return { ...lessonLinks(lang), ...Object.fromEntries([...merged, ...guides]) };
}
