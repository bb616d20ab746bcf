import type { DemoPlan } from '../../course/demo/plan.ts';
import type { DeckSlide } from './deck.ts';

/** The course's slide with the live demo. */
export const DEMO_SLIDE = 'slide-12';

/** How an own deck shows the course's live demo; undefined if it does not have that slide. */
export function demoPlanOf(slides: readonly DeckSlide[]): DemoPlan | undefined {
  const slide = slides.find(({ id }) => id === DEMO_SLIDE);
  return slide?.kind === 'course' ? (slide.demo ?? {}) : undefined;
}
