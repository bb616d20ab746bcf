/** The texts of the figures on live migration. */
import de from '#content/i18n/figure-migration.de.json' with { type: 'json' };
import en from '#content/i18n/figure-migration.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function migrationTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
