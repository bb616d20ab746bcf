/** Labels and descriptions of the drawings in the reader's language. */
import de from '#content/i18n/figures.de.json' with { type: 'json' };
import en from '#content/i18n/figures.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const figureTexts = (lang: Lang) => textsFor(lang, { de, en });
