/** The texts of a widget's frame. */
import de from '#content/i18n/frame.de.json' with { type: 'json' };
import en from '#content/i18n/frame.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const frameTexts = (lang: Lang) => textsFor(lang, { de, en });
