/**
 * The presenter's custom decks in this browser, as unparsed text. This module loads no schema, so any page can list
 * them.
 */
import { isObject, parseJson } from '#course/base/json.ts';
import { DocumentStore } from '#widgets/ui/files/document-store.ts';
import { type DeckLook, LOOK_PARTS } from '../details/stored-details.ts';

export const DECK_LIST_KEY = 'quorate.presenter.decks';

/** The id of the deck saved by earlier versions, which supported only one. That deck keeps its old storage key. */
export const LEGACY_DECK_ID = 'single';
const LEGACY_DECK_KEY = 'quorate.presenter.deck';

class DeckStore extends DocumentStore {
  override ids(): readonly string[] {
    return [...new Set([LEGACY_DECK_ID, ...super.ids()])].filter((id) => this.read(id) !== undefined);
  }

  override keyOf(id: string): string {
    return id === LEGACY_DECK_ID ? LEGACY_DECK_KEY : super.keyOf(id);
  }
}

export const customDecks = new DeckStore(DECK_LIST_KEY);

export interface ListedDeck {
  readonly id: string;
  readonly name: string;
}

/** Lists the saved decks, oldest first. A deck without a name gets `defaultName`. */
export function listDecks(defaultName = ''): readonly ListedDeck[] {
  return customDecks.ids().map((id) => {
    const data = parseJson(customDecks.read(id) ?? '');
    return { id, name: (isObject(data) && typeof data.name === 'string' && data.name.trim()) || defaultName };
  });
}

/** The logo, colour and footer that a saved deck has of its own. */
export function lookOfDeck(id: string): DeckLook {
  const data = parseJson(customDecks.read(id) ?? '');
  if (!isObject(data)) return {};
  return Object.fromEntries(
    LOOK_PARTS.flatMap((part) => (typeof data[part] === 'string' ? [[part, data[part]]] : [])),
  );
}

/** Returns the deck id in this page's URL, or else the id of the oldest deck. */
export function deckIdFromUrl(): string {
  return new URLSearchParams(location.search).get('id') ?? customDecks.ids()[0] ?? LEGACY_DECK_ID;
}

export const deckQuery = (id: string) => `deck=own&id=${encodeURIComponent(id)}`;
