import de from '#content/i18n/pool-setup.de.json' with { type: 'json' };
import en from '#content/i18n/pool-setup.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../../../authoring.ts';

export function setupTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
