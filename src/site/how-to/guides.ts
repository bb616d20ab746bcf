/** Lists the how-to guides in the docs collection. */
import { getCollection } from 'astro:content';
import { type Lang, splitLanguage } from '../../i18n/language.ts';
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
