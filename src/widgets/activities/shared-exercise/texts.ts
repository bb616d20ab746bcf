import de from '#content/i18n/shared-exercise.de.json' with { type: 'json' };
import en from '#content/i18n/shared-exercise.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/** The key under which a shared exercise is stored in the URL fragment. */
export const EXERCISE_PART = 'exercise';

/** Returns the interface texts of the page for shared exercises. */
export const sharedTexts = (lang: Lang) => textsFor(lang, { de, en });
