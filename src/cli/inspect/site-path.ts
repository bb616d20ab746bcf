import { type Lang, languageFolder } from '#i18n/language.ts';

/** A page's path on the site, such as `/en/how-to/grow-pool/`. */
export function sitePath(lang: Lang, page: string): string {
  return `/${languageFolder(lang)}${page.replace(/#|$/, '/$&')}`;
}
