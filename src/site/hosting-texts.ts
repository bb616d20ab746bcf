import de from '#content/i18n/hosting.de.json' with { type: 'json' };
import en from '#content/i18n/hosting.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const hostingTexts = (lang: Lang) => textsFor(lang, { de, en });
