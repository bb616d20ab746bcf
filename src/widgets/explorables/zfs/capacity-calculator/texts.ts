import de from '#content/i18n/capacity-calculator.de.json' with { type: 'json' };
import en from '#content/i18n/capacity-calculator.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export type CapacityText = keyof typeof de;

/** Returns the translated texts of the ZFS capacity calculator. */
export const capacityTexts = (lang: Lang) => textsFor(lang, { de, en });
