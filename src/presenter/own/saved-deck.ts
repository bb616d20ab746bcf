/** Loads, saves and exports one custom deck. */
import { fileNameOf } from '../../course/files/file-name.ts';
import type { FileProblem } from '../../course/files/problem.ts';
import { saveJsonFile } from '../../widgets/ui/browser/save-file.ts';
import { refusedEntries } from '../../widgets/ui/frame/unsaved.ts';
import { EMPTY_DECK, type OwnDeck, parseDeck, serializeDeck } from './deck.ts';
import { ownDecks } from './storage.ts';

export const deckFileName = (name = '') => fileNameOf(['deck', name], 'json');

/** Not `randomUUID()`: it does not exist on plain http. */
export const newDeckId = () => crypto.getRandomValues(new Uint32Array(1)).join('');

export function loadDeck(id: string): OwnDeck | FileProblem {
  const text = ownDecks.read(id);
  return text === undefined ? EMPTY_DECK : parseDeck(text);
}

/** False if the browser refuses. */
export function saveDeck(id: string, deck: OwnDeck): boolean {
  return ownDecks.write(id, serializeDeck(deck), deckFileName(deck.name));
}

export function exportDeck(id: string, deck: OwnDeck): void {
  saveJsonFile(deckFileName(deck.name), serializeDeck(deck));
  const refused = refusedEntries.get(ownDecks.keyOf(id));
  if (refused) refused.isExported = true;
}
