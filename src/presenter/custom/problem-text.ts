/**
 * Describes why a deck cannot be opened. Where possible, the message names the slide instead of the path in the file.
 */
import type { FileProblem } from '#course/files/problem.ts';
import type { Lang } from '#i18n/language.ts';
import { fileProblemText } from '#widgets/ui/files/texts.ts';
import { LIMITS } from './deck.ts';
import { deckTexts } from './texts.ts';

export function deckProblemText(lang: Lang, refusal: FileProblem): string {
  if (!('field' in refusal)) return fileProblemText(lang, 'deck', refusal);
  const text = deckTexts(lang);
  const [list, index, ...path] = refusal.field.split('.');
  const place = { number: Number(index) + 1, field: path.join('.') };
  const isOnSlide = list === 'slides' && path.length > 0;
  if (refusal.problem === 'invalid')
    return isOnSlide ? text('problem.invalid', place) : fileProblemText(lang, 'deck', refusal);
  const { field, limit } = refusal;
  if (isOnSlide) return text('limit.slide', { ...place, limit });
  if (field === 'slides' || field === 'demos' || field === 'images') return text(`limit.${field}`, { limit });
  if (field === 'logo') return text('limit.logo', { limit: LIMITS.logoBytes / 1000 });
  if (place.field === 'data') return text('limit.image', { ...place, limit: LIMITS.imageBytes / 1000 });
  return fileProblemText(lang, 'deck', refusal);
}
