/** The texts of the slides that settle the bet. */
import de from '../../content/i18n/result-slide.de.json' with { type: 'json' };
import en from '../../content/i18n/result-slide.en.json' with { type: 'json' };
import type { Lang } from '../i18n/language.ts';
import { textsFor } from '../i18n/texts.ts';

export const resultTexts = (lang: Lang) => textsFor(lang, { de, en });
