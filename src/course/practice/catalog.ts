/** Defines the index of questions and flash cards that the practice page embeds, to plan rounds without a download. */
import type { PictureEntry } from '../quiz/pictures/entry.ts';

export interface LessonItems {
  readonly id: string;
  readonly module: string;
  /** The keys of all variants of the lesson's text questions. */
  readonly questions: readonly string[];
  /** The keys of earlier revisions, which the card of a missed question may still hold. */
  readonly retired: readonly string[];
  /** The ids of the lesson's cards, such as `term/quorum`. */
  readonly cards: readonly string[];
}

export interface Catalog {
  readonly pictures: readonly PictureEntry[];
  readonly lessons: readonly LessonItems[];
}

/** Whether an item of a round is a card that the learner rates. All other items are the keys of questions. */
export const isCardId = (key: string): boolean => key.includes('/');

/** The id of a card's content. `meaning/rto` is `term/rto` with its back shown first. */
export const faceIdOf = (cardId: string): string => cardId.replace(/^meaning\//, 'term/');
