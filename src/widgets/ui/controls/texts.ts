/** Texts shared by the input fields and the availability widgets. */
import de from '#content/i18n/availability.de.json' with { type: 'json' };
import en from '#content/i18n/availability.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const sharedTexts = (lang: Lang) => textsFor(lang, { de, en });
