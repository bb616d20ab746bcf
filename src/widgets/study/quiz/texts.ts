import de from '#content/i18n/quiz.de.json' with { type: 'json' };
import en from '#content/i18n/quiz.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const quizTexts = (lang: Lang) => textsFor(lang, { de, en });
