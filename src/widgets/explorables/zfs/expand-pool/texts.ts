import de from '#content/i18n/expand-pool.de.json' with { type: 'json' };
import en from '#content/i18n/expand-pool.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../../../authoring.ts';

export function toolTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
