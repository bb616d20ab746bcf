/** The workbench's texts. */
import de from '#content/i18n/workbench.de.json' with { type: 'json' };
import en from '#content/i18n/workbench.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export function workbenchTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
