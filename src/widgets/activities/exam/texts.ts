import de from '#content/i18n/exam.de.json' with { type: 'json' };
import en from '#content/i18n/exam.en.json' with { type: 'json' };
import { type Lang, LOCALES } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const examTexts = (lang: Lang) => textsFor(lang, { de, en });

export function dateText(atMs: number, lang: Lang): string {
  return new Date(atMs).toLocaleDateString(LOCALES[lang], { dateStyle: 'long' });
}
