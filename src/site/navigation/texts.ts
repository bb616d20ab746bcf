import de from '#content/i18n/navigation.de.json' with { type: 'json' };
import en from '#content/i18n/navigation.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export type NavigationText = keyof typeof de;

export const navigationTexts = (lang: Lang) => textsFor(lang, { de, en });
