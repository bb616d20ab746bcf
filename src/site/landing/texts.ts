import de from '#content/i18n/landing.de.json' with { type: 'json' };
import en from '#content/i18n/landing.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const landingTexts = (lang: Lang) => textsFor(lang, { de, en });
