/** Builds links to the Proxmox VE admin guide and forum, for `<HandOn>` in a guide and for the search results. */
import { fillPlaceholders } from '#i18n/placeholders.ts';

const ADMIN_GUIDE = 'https://pve.proxmox.com/pve-docs/';
const FORUM_SEARCH = 'https://forum.proxmox.com/search/';

/** An entry of `content/admin-guide.json`. The search offers the first chapter that has one of a query's `words`. */
export type Chapter = Readonly<Record<'title' | 'page' | 'words', string>>;

export const UPSTREAM_TEXTS = ['chapter', 'contents', 'forumWords', 'forum'] as const;

/** Without a chapter, the first link opens the whole guide. Without words, the second opens the forum's search form. */
export function upstreamLinks(
  text: (key: (typeof UPSTREAM_TEXTS)[number]) => string,
  chapter: Chapter | undefined,
  words: string,
): readonly { readonly href: string; readonly label: string }[] {
  return [
    {
      href: ADMIN_GUIDE + (chapter?.page ?? 'pve-admin-guide.html'),
      label: chapter ? fillPlaceholders(text('chapter'), { title: chapter.title }) : text('contents'),
    },
    {
      href: words ? `${FORUM_SEARCH}search?${new URLSearchParams({ keywords: words })}` : FORUM_SEARCH,
      label: words ? fillPlaceholders(text('forumWords'), { words }) : text('forum'),
    },
  ];
}
