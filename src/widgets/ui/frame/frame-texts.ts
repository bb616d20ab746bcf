/** The texts of a widget's frame. */
import de from '#content/i18n/frame.de.json' with { type: 'json' };
import en from '#content/i18n/frame.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../i18n/texts.ts';

export function frameTexts(lang: Lang): Texts<keyof typeof en> {
  return textsFor(lang, { de, en });
}
