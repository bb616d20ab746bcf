/** Lists the how-to guides in the docs collection. */
import { getCollection, getEntry } from 'astro:content';
import { type Lang, languageFolder, splitLanguage } from '#i18n/language.ts';
import { MESSAGES_SLUG } from './messages.ts';
import { GUIDE_GROUPS, type GuideFrontMatter } from './schema.ts';

export interface Guide extends GuideFrontMatter {
  /** The last segment of the guide's URL, which is also the id of its exercise. */
  readonly id: string;
  readonly title: string;
  readonly description: string;
}

export const guideId = (pageId: string): string => pageId.slice(pageId.lastIndexOf('/') + 1);

/** Returns the guides in one language, sorted by group and order as on the index page. */
export async function guidesIn(lang: Lang): Promise<readonly Guide[]> {
  const pages = await getCollection('docs', ({ id }) => splitLanguage(id).lang === lang);
  return pages
    .flatMap(({ id, data: { guide, title, description = '' } }) =>
      guide ? [{ ...guide, id: guideId(id), title, description }] : [],
    )
    .toSorted((a, b) => GUIDE_GROUPS.indexOf(a.group) - GUIDE_GROUPS.indexOf(b.group) || a.order - b.order);
}

type Link = Pick<Guide, 'id' | 'group' | 'title' | 'description'>;

/** What the index and the sidebar list: the guides, and the error messages as the last page of first aid. */
export async function guideLinksIn(lang: Lang): Promise<readonly Link[]> {
  const messages = await getEntry('docs', languageFolder(lang) + MESSAGES_SLUG);
  if (!messages) throw new Error(`There is no page '${MESSAGES_SLUG}' (${lang}).`);
  const { title, description = '' } = messages.data;
  return [...(await guidesIn(lang)), { id: guideId(MESSAGES_SLUG), group: 'first-aid', title, description }];
}
