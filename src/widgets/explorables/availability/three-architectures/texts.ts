/** The texts of the architecture comparison. */
import de from '#content/i18n/three-architectures.de.json' with { type: 'json' };
import en from '#content/i18n/three-architectures.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const comparisonTexts = (lang: Lang) => textsFor(lang, { de, en });
