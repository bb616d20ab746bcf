/** Loads, saves and exports one custom deck. */
import { fileNameOf } from '#course/files/file-name.ts';
import type { FileProblem } from '#course/files/problem.ts';
import { saveJsonFile } from '#widgets/ui/browser/save-file.ts';
import { refusedEntries } from '#widgets/ui/frame/unsaved.ts';
import type { LookPart } from '../details/stored-details.ts';
import { type CustomDeck, EMPTY_DECK, parseDeck, serializeDeck } from './deck.ts';
import { withShownLook } from './deck-look.ts';
import { customDecks } from './storage.ts';

export const deckFileName = (name = '') => fileNameOf(['deck', name], 'json');

/** Generates a random deck id. It avoids `randomUUID()`, which is unavailable over plain HTTP. */
export const newDeckId = () => crypto.getRandomValues(new Uint32Array(1)).join('');

export function loadDeck(id: string): CustomDeck | FileProblem {
  const text = customDecks.read(id);
  return text === undefined ? EMPTY_DECK : parseDeck(text);
}

/** Saves a deck in the browser. Returns false if the browser refuses to store it. */
export function saveDeck(id: string, deck: CustomDeck): boolean {
  return customDecks.write(id, serializeDeck(deck), deckFileName(deck.name));
}

/** Saves the deck as a file, as its slides look here. Returns the parts of that look for which it has no room. */
export function exportDeck(id: string, saved: CustomDeck): readonly LookPart[] {
  const { deck, omitted } = withShownLook(saved);
  saveJsonFile(deckFileName(deck.name), serializeDeck(deck));
  const refused = refusedEntries.get(customDecks.keyOf(id));
  if (refused) refused.isExported = true;
  return omitted;
}
