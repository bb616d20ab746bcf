/** The quiz questions of an own deck: their numbers, their texts and the order of their options. */
import { moduleOfKey } from '#course/quiz/key.ts';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { loadQuestions } from '#widgets/study/quiz/load-bank.ts';
import { QUESTION_SLIDES } from '../slides.ts';
import type { DeckSlide } from './deck.ts';

const MODULE = /^M(?:\d|1[01])$/;

/** Shuffles a question's options, in the same way on its slide and on a phone. */
export const SLIDE_SEED = 1;

export const questionSlidesOf = (slides: readonly DeckSlide[]) =>
  slides.filter((slide) => slide.kind === 'question');

/** The number of a quiz question's slide. The webinar's questions keep theirs, so beside them the count starts later. */
export function questionNumberOf(slides: readonly DeckSlide[], id: string): number {
  const taken = slides.some((slide) => QUESTION_SLIDES.includes(slide.id)) ? QUESTION_SLIDES.length : 0;
  return taken + questionSlidesOf(slides).findIndex((slide) => slide.id === id) + 1;
}

export function loadSlideQuestions(lang: Lang, keys: readonly string[]): Promise<Questions> {
  const modules = [...new Set(keys.map(moduleOfKey))].filter((module) => MODULE.test(module));
  return loadQuestions(lang, modules, keys);
}
