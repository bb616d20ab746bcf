/** The texts of the figures on availability. */
import de from '#content/i18n/figure-availability.de.json' with { type: 'json' };
import en from '#content/i18n/figure-availability.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const availabilityTexts = (lang: Lang) => textsFor(lang, { de, en });
