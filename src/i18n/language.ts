/** The course's languages and their number notation. The first language is served at the site's root. */
export const LANGUAGES = ['de', 'en'] as const;
export type Lang = (typeof LANGUAGES)[number];

export const ROOT_LANGUAGE = LANGUAGES[0];
export const FALLBACK_LANGUAGE = 'en' satisfies Lang;

/** One value per language. */
export type Translated<T = string> = Readonly<Record<Lang, T>>;

/** The tags that `Intl` formats numbers, dates and lists with. */
export const LOCALES: Translated = { de: 'de-DE', en: 'en-GB' };

export function isLang(code: unknown): code is Lang {
  return LANGUAGES.some((lang) => lang === code);
}

/** The folder of a language's pages, relative to the site's root and to `content/docs`: `''` or `'en/'`. */
export function languageFolder(lang: Lang): string {
  return lang === ROOT_LANGUAGE ? '' : `${lang}/`;
}

/** Splits a path relative to the site's root into its language and the part that all languages share. */
export function splitLanguage(path: string): { readonly lang: Lang; readonly rest: string } {
  const lang = LANGUAGES.find((one) => path.startsWith(`${one}/`)) ?? ROOT_LANGUAGE;
  return { lang, rest: path.slice(languageFolder(lang).length) };
}

/** The language named by an HTML `lang` attribute, or the root language. */
export function toLang(tag: string): Lang {
  return LANGUAGES.find((lang) => tag.startsWith(lang)) ?? ROOT_LANGUAGE;
}

/** Picks the version for `lang`, else the one in the fallback language, else the first. */
export function inLanguage<T>(versions: Readonly<Partial<Record<string, T>>>, lang: Lang): T | undefined {
  return (
    versions[lang] ??
    versions[FALLBACK_LANGUAGE] ??
    Object.values(versions).find((version) => version !== undefined)
  );
}

/** The space between a number and its unit. */
export const noBreakSpace = '\u00a0';
/** The space between a number and its percent sign. */
export const narrowNoBreakSpace = '\u202f';

interface Separators {
  readonly decimal: '.' | ',';
  readonly group: '.' | ',';
}

export const separators: Readonly<Record<Lang, Separators>> = {
  de: { decimal: ',', group: '.' },
  en: { decimal: '.', group: ',' },
};

/** Removes all white space (including no-break, narrow and thin spaces) and normalises minus signs to ASCII. */
export function withoutSpaces(text: string): string {
  return text
    .replace(/[\s\u00a0\u2000-\u200b\u202f\u205f\u2060\ufeff]/gu, '')
    .replace(/[\u2212\u2013]/gu, '-');
}
