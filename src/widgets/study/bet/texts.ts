import de from '#content/i18n/bet.de.json' with { type: 'json' };
import en from '#content/i18n/bet.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../i18n/texts.ts';

export type BetText = keyof typeof de;

export function betTexts(lang: Lang): Texts<BetText> {
  return textsFor(lang, { de, en });
}
