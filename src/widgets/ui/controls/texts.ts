/** Texts shared by the input fields and the availability widgets. */
import de from '#content/i18n/availability.de.json' with { type: 'json' };
import en from '#content/i18n/availability.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../i18n/texts.ts';

export type SharedText = keyof typeof de;

export function sharedTexts(lang: Lang): Texts<SharedText> {
  return textsFor(lang, { de, en });
}
