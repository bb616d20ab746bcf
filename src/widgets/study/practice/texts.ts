import de from '#content/i18n/practice.de.json' with { type: 'json' };
import en from '#content/i18n/practice.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/** Returns the translated texts of the practice page. */
export const practiceTexts = (lang: Lang) => textsFor(lang, { de, en });
