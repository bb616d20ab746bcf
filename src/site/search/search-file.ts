/** Reads `content/search.yaml`. */
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { contentFile } from '../build/content-file.ts';
import { currentLessonPage } from '../course/merged-lessons.ts';
import { PURPOSES } from './index-file.ts';

const FILE = 'content/search.yaml';

const words = z.string().transform((line) => line.trim().split(/\s+/));
const phrases = z.string().transform((line) => line.trim().split(/,\s+/));
const schema = z.strictObject({
  synonyms: z.array(words),
  ignored: words,
  kept: words,
  incidentals: z.strictObject({ names: words, events: words, prepositions: words }),
  messageSigns: z.strictObject({ endings: phrases, diction: phrases, trouble: phrases, human: phrases }),
  purposeSigns: z.record(z.enum(PURPOSES), phrases),
  pages: z.record(z.string(), z.record(z.enum(LANGUAGES), z.array(z.string()))),
});

export const readSearchFile = contentFile(FILE, (text) => schema.parse(parse(text)));

type Place = { readonly path: string };

/**
 * Returns the lookup of a page's further terms. Those of a merged lesson go to its successor.
 * @throws Error when there are terms for a page that does not exist.
 */
export function termsFor(listed: z.infer<typeof schema>['pages'], pages: readonly Place[], lang: Lang) {
  const entries = Object.entries(listed).map(([written, terms]) => {
    const path = written.replace(/.*(?=\/$)/, currentLessonPage);
    if (!pages.some((page) => page.path === path))
      throw new Error(`${FILE}: there is no searchable page '${written}'.`);
    return { path, terms: terms[lang] };
  });
  return (page: Place): readonly string[] =>
    entries.flatMap(({ path, terms }) => (path === page.path ? terms : []));
}
