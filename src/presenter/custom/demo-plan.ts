/** The demos of a custom deck, for the parts of the page that play, check or print them. */
import { signal } from '@preact/signals';
import type { DemoPlan } from '#course/demo/plan.ts';
import { customDemoPlan } from '#widgets/activities/demo/page-plan.ts';
import type { DeckSlide, SlideOf } from './deck.ts';

/** The course's slide with the live demo. */
export const DEMO_SLIDE = 'slide-12';

/** The recorded demos of the deck in this window. */
export const recordedDemos = signal<readonly SlideOf<'demo'>[]>([]);

/** Returns a custom deck's plan for the live demo; undefined if it does not have that slide. */
function demoPlanOf(slides: readonly DeckSlide[]): DemoPlan | undefined {
  const slide = slides.find(({ id }) => id === DEMO_SLIDE);
  return slide?.kind === 'course' ? (slide.demo ?? {}) : undefined;
}

/**
 * Publishes the live demo's plan and the recorded demos of the deck that this window shows. The live demo waits for
 * this call.
 */
export function registerDeckDemos(slides: readonly DeckSlide[]): void {
  customDemoPlan.value = demoPlanOf(slides) ?? {};
  recordedDemos.value = slides.filter((slide) => slide.kind === 'demo');
}
