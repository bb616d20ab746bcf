/** The live demo's plan (steps and layouts) for the deck in this window. */
import lists from 'virtual:exercise-demo-lists';
import { signal } from '@preact/signals';
import { type DemoPlan, planOfDeck } from '#course/demo/plan.ts';

/** The demo plan of a custom deck, set once that deck has been read. */
export const customDemoPlan = signal<DemoPlan | undefined>(undefined);

function deckInUrl(): string {
  return new URLSearchParams(globalThis.location?.search).get('deck') ?? '';
}

/** Returns the demo plan of the deck named in the URL, or undefined while a custom deck is loading. */
export function planOnPage(): DemoPlan | undefined {
  const deck = deckInUrl();
  return deck === 'own' ? customDemoPlan.value : planOfDeck(deck, lists);
}

/** Whether a deck with this plan asks its audience the demo's question: it does if it shows the webinar's steps. */
export function asksAudience(plan: DemoPlan | undefined): boolean {
  return plan?.steps?.join() === lists.webinar?.join();
}
