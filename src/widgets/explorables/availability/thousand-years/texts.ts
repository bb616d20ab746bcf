/** The texts of the thousand-year simulation. */
import de from '#content/i18n/thousand-years.de.json' with { type: 'json' };
import en from '#content/i18n/thousand-years.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../../../authoring.ts';

export type YearsText = keyof typeof de;

export function yearsTexts(lang: Lang): Texts<YearsText> {
  return textsFor(lang, { de, en });
}
