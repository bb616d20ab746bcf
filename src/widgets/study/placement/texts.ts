import de from '#content/i18n/placement.de.json' with { type: 'json' };
import en from '#content/i18n/placement.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const placementTexts = (lang: Lang) => textsFor(lang, { de, en });
