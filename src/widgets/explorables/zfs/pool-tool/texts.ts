import de from '../../../../../content/i18n/pool-tool.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/pool-tool.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../../i18n/texts.ts';

type GameText = keyof typeof de;

export function gameTexts(lang: Lang): Texts<GameText> {
  return textsFor(lang, { de, en });
}
