/**
 * The texts that describe a click path (the web interface's equivalent of a command), or explain why a command has
 * none.
 */
import de from '#content/i18n/click-path.de.json' with { type: 'json' };
import en from '#content/i18n/click-path.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type PathTexts = Texts<keyof typeof en>;

export function clickPathTexts(lang: Lang): PathTexts {
  return textsFor(lang, { de, en });
}
