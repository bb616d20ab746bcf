/** The labels of a live figure's controls, and the words that many figures have in their picture. */
import de from '../../../../content/i18n/live-figure.de.json' with { type: 'json' };
import en from '../../../../content/i18n/live-figure.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../i18n/texts.ts';

export function liveFigureTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
