import de from '#content/i18n/pool-tool.de.json' with { type: 'json' };
import en from '#content/i18n/pool-tool.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export function toolTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
