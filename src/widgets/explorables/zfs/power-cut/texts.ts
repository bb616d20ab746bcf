import de from '#content/i18n/power-cut.de.json' with { type: 'json' };
import en from '#content/i18n/power-cut.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export const powerCutTexts = (lang: Lang) => textsFor(lang, { de, en });
export type PowerCutTexts = ReturnType<typeof powerCutTexts>;
