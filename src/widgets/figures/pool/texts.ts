/** The texts of the figures on pools and their limits. */
import de from '#content/i18n/figure-pool.de.json' with { type: 'json' };
import en from '#content/i18n/figure-pool.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const poolTexts = (lang: Lang) => textsFor(lang, { de, en });
