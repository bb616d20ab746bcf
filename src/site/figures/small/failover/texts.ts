/** The texts of the small figures that explain a failover. */
import de from '../../../../../content/i18n/figure-failover.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/figure-failover.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../../i18n/texts.ts';

export function failoverTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
