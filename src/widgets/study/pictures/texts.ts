import de from '#content/i18n/pictures.de.json' with { type: 'json' };
import en from '#content/i18n/pictures.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/** Returns the translated texts that all types of picture question share. */
export const pictureTexts = (lang: Lang) => textsFor(lang, { de, en });
