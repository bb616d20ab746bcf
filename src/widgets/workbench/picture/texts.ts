/** Texts of the cluster and pool pictures. */
import de from '#content/i18n/picture.de.json' with { type: 'json' };
import en from '#content/i18n/picture.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type PictureTexts = Texts<keyof typeof de>;

export function pictureTexts(lang: Lang): PictureTexts {
  return textsFor(lang, { de, en });
}
