/** How the deck in this window shows the course's live demo. */
import { signal } from '@preact/signals';
import { type DemoPlan, planOfDeck } from '../../../course/demo/plan.ts';

/** Set when an own deck has been read. */
export const ownDemoPlan = signal<DemoPlan | undefined>(undefined);

export function deckInAddress(): string {
  return new URLSearchParams(globalThis.location?.search).get('deck') ?? '';
}

/** Undefined while an own deck is loading. */
export function planOnPage(): DemoPlan | undefined {
  const deck = deckInAddress();
  return deck === 'own' ? ownDemoPlan.value : planOfDeck(deck);
}
