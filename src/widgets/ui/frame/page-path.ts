/** Builds the URL paths of the site's pages. */
import { type Lang, languageFolder, ROOT_LANGUAGE, splitLanguage } from '#i18n/language.ts';

/** Returns a page's URL path in a language: `pagePath('en', 'zfs/pools#mirror')` is `/en/zfs/pools/#mirror`. */
export function pagePath(lang: Lang, slug: string): string {
  const base = import.meta.env.BASE_URL.replace(/\/$/, '');
  return `${base}/${languageFolder(lang)}${slug === '' ? '' : slug.replace(/#|$/, '/$&')}`;
}

/** Returns the path of the same page in the root language, whose URLs have no language prefix. */
export function inRootLanguage(path: string): string {
  const root = pagePath(ROOT_LANGUAGE, '');
  return path.startsWith(root) ? root + splitLanguage(path.slice(root.length)).rest : path;
}
