import de from '#content/i18n/capacity-calculator.de.json' with { type: 'json' };
import en from '#content/i18n/capacity-calculator.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type CapacityText = keyof typeof de;

export function capacityTexts(lang: Lang): Texts<CapacityText> {
  return textsFor(lang, { de, en });
}
