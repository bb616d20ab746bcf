/** The labels of a live figure's controls, and the words that many figures have in their picture. */
import de from '#content/i18n/live-figure.de.json' with { type: 'json' };
import en from '#content/i18n/live-figure.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import type { FigureTexts } from './figure.ts';

export const liveFigureTexts = (lang: Lang) => textsFor(lang, { de, en });

/** The texts of a live figure, from the keys `NAME.title`, `NAME.ask` and `NAME.description`. */
export function textsOfFigure<const Name extends string>(
  texts: (lang: Lang) => (key: `${NoInfer<Name>}.${keyof FigureTexts}`) => string,
  name: Name,
): (lang: Lang) => FigureTexts {
  return (lang) => {
    const text = texts(lang);
    return {
      title: text(`${name}.title`),
      ask: text(`${name}.ask`),
      description: text(`${name}.description`),
    };
  };
}
