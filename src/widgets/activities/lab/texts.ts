/** The interface texts of a lab. */
import de from '#content/i18n/lab.de.json' with { type: 'json' };
import en from '#content/i18n/lab.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

type LabText = keyof typeof de;

export function labTexts(lang: Lang): Texts<LabText> {
  return textsFor(lang, { de, en });
}
