/** Returns the translated labels for the slide after the live demo, which shows a failure's downtime and data loss. */
import de from '#content/i18n/result-slide.de.json' with { type: 'json' };
import en from '#content/i18n/result-slide.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const resultTexts = (lang: Lang) => textsFor(lang, { de, en });
