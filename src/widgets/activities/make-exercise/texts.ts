import de from '#content/i18n/make-exercise.de.json' with { type: 'json' };
import en from '#content/i18n/make-exercise.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../i18n/texts.ts';

export function makeExerciseTexts(lang: Lang): Texts<keyof typeof en> {
  return textsFor(lang, { de, en });
}
