/** The view model of the flash cards: decks, sides and due date texts. */

import { daysBetween } from '../../../course/cards/days.ts';
import { type CardHistory, GRADES, type Grade, withGrade } from '../../../course/cards/schedule.ts';
import type { CardSchedule, DailyCards } from '../../../course/cards/today.ts';
import { type Answer, isRightAnswer } from '../../../course/quiz/grade.ts';
import { missedCardId, moduleOfKey } from '../../../course/quiz/key.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import type { Lang } from '../../../i18n/language.ts';
import { cardTexts } from './texts.ts';

export const KINDS = ['term', 'command', 'figure', 'question'] as const;

/** A card in the page's language. For commands and key figures, `term` is the front and `meaning` the back. */
export interface CardFace {
  /** The kind of card; absent for a glossary term. */
  readonly kind?: 'command' | 'figure';
  readonly id: string;
  readonly module: string;
  /** The deck of the card's part. */
  readonly part?: string | undefined;
  readonly term: string;
  /** The full form of the term if it is an abbreviation; otherwise empty. */
  readonly full: string;
  readonly meaning: string;
  /** Whether the card can be asked in reverse. False if the explanation gives the term away. */
  readonly isTwoWay: boolean;
  /** The lesson that explains the term. */
  readonly lesson: { readonly id: string; readonly name: string; readonly href: string };
}

export interface PartDeck {
  readonly deck: string;
  readonly title: string;
  /** The ids of the part's modules. */
  readonly modules: readonly string[];
}

export const SIDES = ['term', 'meaning'] as const;
/** The side of a card that is shown first. */
export type Side = (typeof SIDES)[number];

export interface DeckCard extends CardFace {
  readonly side: Side;
}

/**
 * The cards of a deck by their ids in the learner record. `deck` is a part's deck, a kind, or `''` for all.
 * Each side of a term is a card of its own. `newSide` chooses among the new ones only, so that no due card is hidden.
 * New cards come from the lessons that were `read`, unless none was or the learner has chosen a part.
 */
export function deckOf(
  cards: readonly CardFace[],
  deck: string,
  newSide: Side,
  schedule: CardSchedule,
  read: readonly string[] = [],
): ReadonlyMap<string, DeckCard> {
  const chosen = cards.filter(({ kind, part }) => ['', part, kind ?? 'term'].includes(deck));
  return new Map(
    chosen.flatMap((card): [string, DeckCard][] => {
      const isOffered = read.length === 0 || card.part === deck || read.includes(card.lesson.id);
      const sides: readonly Side[] = card.kind ? ['term'] : SIDES;
      return sides.flatMap((side): [string, DeckCard][] => {
        const id = `${card.kind ?? side}/${card.id}`;
        const isNewSide = card.kind !== undefined || (side === newSide && (side === 'term' || card.isTwoWay));
        return id in schedule || (isOffered && isNewSide) ? [[id, { ...card, side }]] : [];
      });
    }),
  );
}

/** Returns a deck's wrongly answered quiz questions, keyed by their card ids in the learner record. */
export function missedIn(
  missed: readonly LocalQuestion[],
  deck: string,
  parts: readonly PartDeck[],
): ReadonlyMap<string, LocalQuestion> {
  const partOf = (key: string) => parts.find(({ modules }) => modules.includes(moduleOfKey(key)))?.deck;
  const chosen = missed.filter(({ id }) => ['', 'question', partOf(id)].includes(deck));
  return new Map(chosen.map((question) => [missedCardId(question.id), question]));
}

/** The rating that an answer to a missed question earns: “well” or “not at all”. */
export function ratingOf(question: LocalQuestion, answer: Answer | undefined): Grade {
  return isRightAnswer(question, answer) ? 3 : 1;
}

/** Returns the card's next due date for each rating: “today”, “in 3 days”. */
export function dueTextsByGrade(
  cardHistory: CardHistory | undefined,
  nowMs: number,
  lang: Lang,
): Record<Grade, string> {
  const when = (grade: Grade) => dayText(daysBetween(nowMs, withGrade(cardHistory, grade, nowMs).due), lang);
  const [again, hard, good, easy] = GRADES.map(when);
  return { 1: again ?? '', 2: hard ?? '', 3: good ?? '', 4: easy ?? '' };
}

/** The sentence at the end of a day's cards. */
export function doneSentence(next: DailyCards['next'], lang: Lang): string {
  const text = cardTexts(lang);
  if (!next) return text('done');
  const when = dayText(next.days, lang);
  return text.plural('doneNext', next.count, { when });
}

function dayText(days: number, lang: Lang): string {
  return new Intl.RelativeTimeFormat(lang, { numeric: 'auto' }).format(days, 'day');
}
