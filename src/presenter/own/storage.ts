/** The own deck in this browser. */
import { onRememberedElsewhere, remembered } from '../../widgets/ui/browser/browser-memory.ts';
import { saveJsonFile } from '../../widgets/ui/browser/save-file.ts';
import { refusedEntries, storeOrReport } from '../../widgets/ui/frame/unsaved.ts';
import { type DeckProblem, EMPTY_DECK, type OwnDeck, parseDeck, serializeDeck } from './deck.ts';

const KEY = 'quorate.presenter.deck';

export const FILE_NAME = 'quorate-deck.json';

export const savedDeckText = () => remembered(KEY);

export function loadDeck(): OwnDeck | DeckProblem {
  const text = savedDeckText();
  return text === null ? EMPTY_DECK : parseDeck(text);
}

/** False if the browser refuses. */
export function saveDeck(deck: OwnDeck): boolean {
  const isEmpty = deck.slides.length === 0 && !deck.logo;
  return storeOrReport(KEY, serializeDeck(deck), isEmpty ? undefined : FILE_NAME);
}

export function exportDeck(deck: OwnDeck): void {
  saveJsonFile(FILE_NAME, serializeDeck(deck));
  const refused = refusedEntries.get(KEY);
  if (refused) refused.fileName = undefined;
}

export const onDeckSavedElsewhere = (listener: () => void) => onRememberedElsewhere(KEY, listener);
