import de from '#content/i18n/calculator.de.json' with { type: 'json' };
import en from '#content/i18n/calculator.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export const calculatorTexts = (lang: Lang) => textsFor(lang, { de, en });
