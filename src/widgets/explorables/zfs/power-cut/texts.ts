import de from '#content/i18n/power-cut.de.json' with { type: 'json' };
import en from '#content/i18n/power-cut.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const powerCutTexts = (lang: Lang) => textsFor(lang, { de, en });
export type PowerCutTexts = ReturnType<typeof powerCutTexts>;
