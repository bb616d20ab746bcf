/** The texts of the figures on pools and their limits. */
import de from '#content/i18n/figure-pool.de.json' with { type: 'json' };
import en from '#content/i18n/figure-pool.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function poolTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
