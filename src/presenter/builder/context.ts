import type { Lang } from '../../widgets/ui/frame/texts.ts';
import type { DeckSlide } from '../own/deck.ts';
import { titleOf } from '../own/OwnSheet.tsx';
import type { DeckTexts } from '../own/texts.ts';
import type { SlideInfo } from '../slides.ts';
import type { DeckState } from './useDeck.ts';

export interface CourseModule {
  readonly id: string;
  readonly title: string;
}

/** What every part of the builder needs. */
export interface Editing extends DeckState {
  readonly lang: Lang;
  readonly text: DeckTexts;
  readonly modules: readonly CourseModule[];
  readonly courseSlides: readonly SlideInfo[];
  /** Opens a slide in the editor. */
  select(id: string): void;
}

export interface Props {
  readonly editing: Editing;
}

export function slideTitle({ lang, text, courseSlides }: Editing, slide: DeckSlide): string {
  if (slide.kind !== 'course') return titleOf(slide, lang);
  return courseSlides.find(({ id }) => id === slide.id)?.title ?? text('slideMissing');
}
