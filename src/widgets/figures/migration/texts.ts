/** The texts of the figures on live migration. */
import de from '#content/i18n/figure-migration.de.json' with { type: 'json' };
import en from '#content/i18n/figure-migration.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const migrationTexts = (lang: Lang) => textsFor(lang, { de, en });
