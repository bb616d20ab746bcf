/** The live demo's plan (steps and layouts) for the deck in this window. */
import { signal } from '@preact/signals';
import { type DemoPlan, planOfDeck } from '../../../course/demo/plan.ts';

/** Set when a custom deck has been read. */
export const ownDemoPlan = signal<DemoPlan | undefined>(undefined);

export function deckInAddress(): string {
  return new URLSearchParams(globalThis.location?.search).get('deck') ?? '';
}

/** Undefined while a custom deck is loading. */
export function planOnPage(): DemoPlan | undefined {
  const deck = deckInAddress();
  return deck === 'own' ? ownDemoPlan.value : planOfDeck(deck);
}
