import de from '#content/i18n/path.de.json' with { type: 'json' };
import en from '#content/i18n/path.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const pathTexts = (lang: Lang) => textsFor(lang, { de, en });
