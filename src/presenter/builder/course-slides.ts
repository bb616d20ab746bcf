/** The course's slides, read from the hidden deck on the builder's page. */
import lists from 'virtual:exercise-demo-lists';
import { planOfDeck } from '#course/demo/plan.ts';
import type { DeckSlide } from '../custom/deck.ts';
import { DEMO_SLIDE } from '../custom/demo-plan.ts';
import type { SlideInfo } from '../slides.ts';
import { listItems } from '../talk/reveals.ts';

/**
 * Converts a course slide to an entry of a custom deck. `deck` names the built-in deck being copied, whose selection
 * of live demo steps is kept.
 */
export function toDeckSlide({ id, seconds }: SlideInfo, deck = 'talk'): DeckSlide {
  const { steps, layouts } = planOfDeck(deck, lists);
  const demo = id === DEMO_SLIDE && steps ? { steps: [...steps], layouts } : undefined;
  // The stages of a picture are reveals too, but only those of a list can be switched off.
  const reveal = document.getElementById(id)?.dataset.reveal === 'items';
  return { kind: 'course', id, seconds, reveal, demo };
}

export function courseNotes(id: string): string {
  return [...document.querySelectorAll(`#${id} .slide-notes > *`)]
    .map((line) => `${line.matches('.slide-cue') ? '→ ' : ''}${line.textContent.trim()}`)
    .join('\n\n');
}

export function hasList(id: string): boolean {
  const slide = document.getElementById(id);
  return slide !== null && listItems(slide).length > 1;
}
