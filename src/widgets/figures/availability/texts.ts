/** The texts of the figures on availability. */
import de from '#content/i18n/figure-availability.de.json' with { type: 'json' };
import en from '#content/i18n/figure-availability.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function availabilityTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
