import de from '#content/i18n/nines-ruler.de.json' with { type: 'json' };
import en from '#content/i18n/nines-ruler.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export const rulerTexts = (lang: Lang) => textsFor(lang, { de, en });
