/** Types and helpers shared by the deck builder's components. */
import type { TicketSummary } from '#course/drill/tickets.ts';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { titleOf } from '../custom/CustomSlideSheet.tsx';
import type { DeckSlide } from '../custom/deck.ts';
import { questionNumberOf } from '../custom/questions.ts';
import type { DeckTexts } from '../custom/texts.ts';
import type { SlideInfo } from '../slides.ts';
import type { DeckState } from './useDeck.ts';

interface CoursePart {
  readonly title: string;
  readonly modules: readonly { readonly id: string; readonly title: string }[];
}

/** An exercise that can be added to a deck as a slide. */
export interface ExerciseOffer {
  readonly title: string;
  /** The task description, in Markdown. */
  readonly task: string;
  readonly minutes: number;
}

/** The course material that can be added to a deck. */
export interface Course {
  readonly lang: Lang;
  readonly parts: readonly CoursePart[];
  /** The available labs. `page` is the lab's path below the language root. */
  readonly labs: readonly (ExerciseOffer & { readonly page: string })[];
  readonly tickets: readonly TicketSummary[];
}

/** The state and actions shared by all parts of the deck builder. */
export interface Editing extends DeckState, Course {
  readonly text: DeckTexts;
  readonly courseSlides: readonly SlideInfo[];
  /** Opens a slide in the editor. */
  select(id: string): void;
  /** The id of the slide after which new slides are inserted. If undefined, they are appended. */
  readonly insertAfter: string | undefined;
  /** Adds a slide after `insertAfter`. Returns false if that would exceed the deck's limits. */
  insert(slide: DeckSlide): boolean;
}

export interface Props {
  readonly editing: Editing;
}

export function slideTitle(
  { lang, text, deck, courseSlides }: Editing,
  slide: DeckSlide,
  questions: Questions,
): string {
  if (slide.kind !== 'course')
    return titleOf(slide, lang, questionNumberOf(deck.slides, slide.id), questions);
  const original = courseSlides.find(({ id }) => id === slide.id);
  return original ? slide.wording?.title?.trim() || original.title : text('slideMissing');
}
