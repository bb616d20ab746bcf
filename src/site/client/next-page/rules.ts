/** Says which pages may run before they are opened. */
import { splitLanguage } from '#i18n/language.ts';

/** The attribute that has the browser prerender a link's target. */
export const PRERENDER = 'data-prerender';

/** Every page has the same rule, so that the security policy can allow it by its hash. */
export const SPECULATION_RULES = JSON.stringify({
  prerender: [{ where: { selector_matches: `a[${PRERENDER}]` }, eagerness: 'immediate' }],
});

/** The page at `path`, without language and file name. Undefined for a download or a path outside the site. */
export function slugAt(path: string): string | undefined {
  const root = import.meta.env.BASE_URL.replace(/\/?$/, '/');
  if (!path.startsWith(root) || !/\/(index\.html)?$/.test(path)) return undefined;
  return splitLanguage(path.slice(root.length)).rest.replace(/\/?(index\.html)?$/, '');
}

/** The exam, drills and assignments are not among these, because opening them can begin or continue an attempt. */
export function isWorkbench(path: string): boolean {
  return /^(first-hour|labs\/[^/]+|terminal|sandbox|demo)$/.test(slugAt(path) ?? '');
}
