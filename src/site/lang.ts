/** Helpers for the site's texts and page paths in each language. */

import de from '#content/i18n/site.de.json' with { type: 'json' };
import en from '#content/i18n/site.en.json' with { type: 'json' };
import { LANGUAGES, type Lang, ROOT_LANGUAGE } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export { toLang } from '#i18n/language.ts';
export { pagePath } from '#widgets/ui/frame/page-path.ts';

/** Each language with the value of a route's `[...locale]` parameter. */
export const ROUTE_LOCALES = LANGUAGES.map((lang) => ({
  lang,
  locale: lang === ROOT_LANGUAGE ? undefined : lang,
}));

/** Lookup of the site's texts. */
export const siteTexts = (lang: Lang) => textsFor(lang, { de, en });
