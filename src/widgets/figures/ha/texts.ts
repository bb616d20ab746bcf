/** The texts of the figures on HA resources, rules and maintenance mode. */
import de from '#content/i18n/figure-ha.de.json' with { type: 'json' };
import en from '#content/i18n/figure-ha.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const haTexts = (lang: Lang) => textsFor(lang, { de, en });
