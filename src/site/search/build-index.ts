/** Builds the search index of one language. */

import { stopwords as english } from '@orama/stopwords/english';
import { stopwords as german } from '@orama/stopwords/german';
import chapters from '#content/admin-guide.json' with { type: 'json' };
import { type Lang, splitLanguage } from '#i18n/language.ts';
import type { SiteFiles } from '../build/site-files.ts';
import { COURSE, LESSON_PAGES } from '../course/course-map.ts';
import { builtInCatalog, guideOf } from '../exercises/catalog.ts';
import { loadTickets } from '../exercises/tickets.ts';
import { MESSAGES_SLUG } from '../how-to/messages.ts';
import type { PageKind, SearchIndex, SearchPage } from './index-file.ts';
import { readPage } from './read-page.ts';
import { readSearchFile, termsFor } from './search-file.ts';

const STOP_WORDS: Readonly<Record<Lang, readonly string[]>> = { de: [...german, ...english], en: english };

const LESSON_PATHS = LESSON_PAGES.map(({ slug }) => `${slug}/`);
/** A module's own pages serve packages and trainers. Learners find its lessons. */
const MODULE_PATHS = COURSE.flatMap(({ slug }) => [`${slug}/`, `${slug}/quiz/`]);

function kindOf(path: string): PageKind {
  if (path === 'glossary/') return 'term';
  if (/^how-to\/./.test(path) && path !== `${MESSAGES_SLUG}/`) return 'guide';
  if (/^labs\/./.test(path)) return 'lab';
  return LESSON_PATHS.includes(path) ? 'lesson' : 'page';
}

/** Indexes only a ticket's title and teaser, so that the search does not reveal its causes. */
async function ticketPages(lang: Lang): Promise<readonly SearchPage[]> {
  return (await loadTickets(lang)).map(({ summary: { id, title, teaser } }) => ({
    path: `drills/#${id}`,
    kind: 'drill',
    title,
    description: teaser,
    terms: [],
    sections: [],
  }));
}

/** A guide's message leads straight to the guide, so its entry among the error messages only supplies the cause. */
function withCausesInGuides(pages: readonly SearchPage[]): readonly SearchPage[] {
  const messagesOf = ({ kind, terms }: SearchPage): readonly SearchPage[] =>
    kind === 'guide' ? pages.filter((one) => one.kind === 'message' && terms.includes(one.title)) : [];
  const cured = new Set(pages.flatMap(messagesOf));
  return pages
    .filter((page) => !cured.has(page))
    .map((page) => {
      const causes = messagesOf(page).map(({ title, sections }) => [title, sections[0]?.text ?? '']);
      return causes.length > 0 ? { ...page, causes: Object.fromEntries(causes) } : page;
    });
}

/**
 * Builds the index from the built pages, the drill tickets and `content/search.yaml`.
 * @throws Error when that file has terms for a page that does not exist.
 */
export async function buildIndex(site: SiteFiles, lang: Lang): Promise<SearchIndex> {
  // The exercises of how-to guides are not indexed, because the guides are.
  const guideExercises = builtInCatalog()
    .filter(guideOf)
    .map(({ id }) => `labs/${id}/`);
  const omitted = [...guideExercises, ...MODULE_PATHS];
  const built = [...site].flatMap(([file, html]) => {
    const place = splitLanguage(file);
    const path = place.rest.replace(/index\.html$/, '');
    if (place.lang !== lang || path === place.rest || omitted.includes(path)) return [];
    return readPage(html.toString(), path, kindOf(path));
  });
  const pages = [...withCausesInGuides(built), ...(await ticketPages(lang))];
  const { ignored, kept, pages: listed, ...lists } = readSearchFile();
  const terms = termsFor(listed, pages, lang);
  return {
    lang,
    pages: pages.map((page) => ({ ...page, terms: [...page.terms, ...terms(page)] })),
    ...lists,
    chapters: Object.values(chapters),
    stopWords: [...STOP_WORDS[lang], ...ignored].filter((word) => !kept.includes(word)),
  };
}
