/** The texts of the thousand-year simulation. */
import de from '#content/i18n/thousand-years.de.json' with { type: 'json' };
import en from '#content/i18n/thousand-years.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export const yearsTexts = (lang: Lang) => textsFor(lang, { de, en });
