import de from '../../../content/i18n/deck.de.json' with { type: 'json' };
import en from '../../../content/i18n/deck.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../widgets/ui/frame/texts.ts';
import { type DeckProblem, LIMITS } from './deck.ts';

export const deckTexts = (lang: Lang) => textsFor(lang, { de, en });
export type DeckTexts = ReturnType<typeof deckTexts>;

export function problemText(text: DeckTexts, { problem, field = '', limit = 0 }: DeckProblem): string {
  const [, index, ...inSlide] = field.split('.');
  const place = { slide: Number(index) + 1, part: inSlide.join('.') };
  return text(`problem.${problem}`, { field, ...place, limit, megabytes: LIMITS.fileBytes / 1e6 });
}
