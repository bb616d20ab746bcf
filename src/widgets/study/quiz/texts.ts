import de from '#content/i18n/quiz.de.json' with { type: 'json' };
import en from '#content/i18n/quiz.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../i18n/texts.ts';

export function quizTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
