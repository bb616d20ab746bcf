/** The languages of the course, and how they write numbers. The first is served at the site's root. */
export const LANGUAGES = ['de', 'en'] as const;
export type Lang = (typeof LANGUAGES)[number];

export const FALLBACK_LANGUAGE: Lang = 'en';

/** The version in that language. If there is none, the one in the fallback language, or else the first. */
export function inLanguage<T>(versions: Readonly<Partial<Record<string, T>>>, lang: Lang): T | undefined {
  return (
    versions[lang] ??
    versions[FALLBACK_LANGUAGE] ??
    Object.values(versions).find((version) => version !== undefined)
  );
}

/** Between a number and its unit. */
export const noBreakSpace = '\u00a0';
/** Between a number and its percent sign. */
export const narrowNoBreakSpace = '\u202f';

interface Separators {
  readonly decimal: '.' | ',';
  readonly group: '.' | ',';
}

export const separators: Readonly<Record<Lang, Separators>> = {
  de: { decimal: ',', group: '.' },
  en: { decimal: '.', group: ',' },
};

/** Without white space of any kind (no-break, narrow, thin) and with an ASCII minus sign. */
export function withoutSpaces(text: string): string {
  return text
    .replace(/[\s\u00a0\u2000-\u200b\u202f\u205f\u2060\ufeff]/gu, '')
    .replace(/[\u2212\u2013]/gu, '-');
}
