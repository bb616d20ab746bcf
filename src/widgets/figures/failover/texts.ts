/** The texts of the figures on a failover. */
import de from '../../../../content/i18n/figure-failover.de.json' with { type: 'json' };
import en from '../../../../content/i18n/figure-failover.en.json' with { type: 'json' };
import { type FigureTexts, type Lang, type Texts, textsFor } from '../authoring.ts';

export function failoverTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}

export function figureTexts(lang: Lang, view: 'phases' | 'timers'): FigureTexts {
  const text = failoverTexts(lang);
  return { title: text(`${view}.title`), ask: text(`${view}.ask`), description: text(`${view}.description`) };
}
