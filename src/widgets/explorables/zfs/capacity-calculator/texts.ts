import de from '#content/i18n/capacity-calculator.de.json' with { type: 'json' };
import en from '#content/i18n/capacity-calculator.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type BuilderText = keyof typeof de;

export function builderTexts(lang: Lang): Texts<BuilderText> {
  return textsFor(lang, { de, en });
}
