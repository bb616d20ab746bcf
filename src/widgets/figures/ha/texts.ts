/** The texts of the figures on HA resources, rules and maintenance mode. */
import de from '#content/i18n/figure-ha.de.json' with { type: 'json' };
import en from '#content/i18n/figure-ha.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function haTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
