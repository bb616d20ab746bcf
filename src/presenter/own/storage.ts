/**
 * The presenter's custom decks in this browser, as unparsed text. This module loads no schema, so any page can list
 * them.
 */
import { isObject, parseJson } from '../../course/base/json.ts';
import { DocumentStore } from '../../widgets/ui/files/document-store.ts';

export const DECK_LIST_KEY = 'quorate.presenter.decks';

/** The id of the deck saved by earlier versions, which supported only one. That deck keeps its old storage key. */
export const SINGLE_DECK = 'single';
const SINGLE_DECK_KEY = 'quorate.presenter.deck';

class DeckStore extends DocumentStore {
  override ids(): readonly string[] {
    return [...new Set([SINGLE_DECK, ...super.ids()])].filter((id) => this.read(id) !== undefined);
  }

  override keyOf(id: string): string {
    return id === SINGLE_DECK ? SINGLE_DECK_KEY : super.keyOf(id);
  }
}

export const ownDecks = new DeckStore(DECK_LIST_KEY);

export interface ListedDeck {
  readonly id: string;
  readonly name: string;
}

/** Lists the saved decks, oldest first. A deck without a name gets `defaultName`. */
export function listDecks(unnamed = ''): readonly ListedDeck[] {
  return ownDecks.ids().map((id) => {
    const data = parseJson(ownDecks.read(id) ?? '');
    return { id, name: (isObject(data) && typeof data.name === 'string' && data.name.trim()) || unnamed };
  });
}

/** Returns the deck id in this page's URL, or else the id of the oldest deck. */
export function deckInAddress(): string {
  return new URLSearchParams(location.search).get('id') ?? ownDecks.ids()[0] ?? SINGLE_DECK;
}

export const deckQuery = (id: string) => `deck=own&id=${encodeURIComponent(id)}`;
