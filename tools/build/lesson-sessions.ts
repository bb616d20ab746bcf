import { runInNewContext } from 'node:vm';
import type { Lang } from '#i18n/language.ts';
import type { SessionSpec } from '#site/sessions/play-session.ts';
import { elementsOf, readPage, slugsOf } from '../content/lesson-page.ts';

function specOf({ start, stage, before, lines }: Readonly<Record<string, string>>): SessionSpec[] {
  const code = `({ ...names, before: ${before}, lines: ${lines} })`;
  try {
    return [structuredClone(runInNewContext(code, { names: { start, stage } }))];
  } catch {
    // The lines refer to a variable of the page, which therefore plays them itself.
    return [];
  }
}

/** Returns the arguments of each `<Session>` that the pages of one language play. */
export function lessonSessions(lang: Lang): readonly SessionSpec[] {
  return slugsOf(lang)
    .flatMap((slug) => elementsOf(readPage(lang, slug).tree))
    .filter(({ name, attributes }) => name === 'Session' && attributes.open === undefined)
    .flatMap(({ attributes }) => specOf(attributes));
}
