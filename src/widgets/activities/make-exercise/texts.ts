import de from '#content/i18n/make-exercise.de.json' with { type: 'json' };
import en from '#content/i18n/make-exercise.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/** Returns the translated texts of the page "Make an exercise". */
export const makeExerciseTexts = (lang: Lang) => textsFor(lang, { de, en });
