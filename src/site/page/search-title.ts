import type { Lang } from '#i18n/language.ts';
import { siteTexts } from '../lang.ts';

interface Titles {
  readonly title: string;
  readonly searchTitle?: string | undefined;
}

/** A page's title in browser tabs, search engines and link previews, where it must name its subject by itself. */
export function searchTitleOf(slug: string, { title, searchTitle }: Titles, lang: Lang): string {
  const text = siteTexts(lang);
  if (searchTitle) return searchTitle;
  if (slug === 'first-hour') return text('title.buildACluster');
  if (title.includes('Proxmox')) return title;
  if (slug.startsWith('how-to/')) return text('title.guide', { title });
  return text(slug.startsWith('labs/') ? 'title.lab' : 'title.course', { title });
}
