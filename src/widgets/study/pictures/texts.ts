import de from '#content/i18n/pictures.de.json' with { type: 'json' };
import en from '#content/i18n/pictures.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { textsFor } from '../../../i18n/texts.ts';

/** The texts that all picture questions share. Each family has its own file. */
export const pictureTexts = (lang: Lang) => textsFor(lang, { de, en });
