/** The deck being edited. Every change is saved at once and can be undone, also after a reload. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { FileProblem } from '#course/files/problem.ts';
import { onStorageChange, readStorage, writeStorage } from '#widgets/ui/browser/web-storage.ts';
import { refusedEntries } from '#widgets/ui/frame/unsaved.ts';
import { type CustomDeck, EMPTY_DECK, isWithinLimits } from '../custom/deck.ts';
import { loadDeck, newDeckId, saveDeck } from '../custom/saved-deck.ts';
import { customDecks, DECK_LIST_KEY, type ListedDeck, listDecks } from '../custom/storage.ts';
import { DeckHistory, type Direction } from './deck-history.ts';

/** Storage key for the id of the last opened deck, which receives recordings from the sandbox. */
const LAST_KEY = 'quorate.presenter.last-deck';

interface OpenDeck {
  /** The deck's id. Empty until the browser's storage has been read. */
  readonly id: string;
  readonly deck: CustomDeck;
  /** The reason why the saved deck cannot be opened. Its stored data is left untouched. */
  readonly unreadable?: FileProblem | undefined;
  /**
   * The reason why the last change failed: the browser refused to store it (`unsaved`), or it exceeded a limit
   * (`full`).
   */
  readonly failure?: 'unsaved' | 'full' | undefined;
}

export interface DeckState extends OpenDeck {
  /** The saved decks. The empty deck that a new user starts with is not saved or listed until it is edited. */
  readonly decks: readonly ListedDeck[];
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /**
   * Applies and saves an edit. Returns false if it exceeds a limit. Consecutive edits of one `group`, such as typing,
   * are undone together.
   */
  change(edit: (deck: CustomDeck) => CustomDeck, group?: string): boolean;
  undo(): void;
  redo(): void;
  /** Deletes the deck for good, and opens another. */
  remove(): void;
  /** Opens the deck with the given id. Falls back to the oldest saved deck, then to a new, empty one. */
  open(id?: string): void;
}

function readDeck(wanted: string | undefined): OpenDeck {
  const ids = customDecks.ids();
  const id = ids.find((one) => one === wanted) ?? ids[0] ?? newDeckId();
  const saved = loadDeck(id);
  if ('problem' in saved) return { id, deck: EMPTY_DECK, unreadable: saved };
  return { id, deck: saved, failure: refusedEntries.has(customDecks.keyOf(id)) ? 'unsaved' : undefined };
}

/**
 * Stores the open deck's id in the browser's storage and in the URL, so that a reload opens the same deck even if
 * another tab has opened a different one.
 */
function saveOpenDeckId(id: string): void {
  const address = new URL(location.href);
  address.searchParams.set('id', id);
  history.replaceState(history.state, '', address);
  writeStorage(LAST_KEY, id);
}

export function useDeck(defaultName: string): DeckState {
  const [state, setState] = useState<OpenDeck>({ id: '', deck: EMPTY_DECK });
  const [decks, setDecks] = useState<readonly ListedDeck[]>([]);
  const latest = useRef(state);
  const [earlier] = useState(() => new DeckHistory());
  const lastGroup = useRef<string>();
  const show = (next: OpenDeck) => {
    latest.current = next;
    setState(next);
  };
  const list = () => setDecks(listDecks(defaultName));
  const open = (id?: string) => {
    lastGroup.current = undefined;
    show(readDeck(id));
    list();
    saveOpenDeckId(latest.current.id);
  };

  useLayoutEffect(() => {
    open(new URLSearchParams(location.search).get('id') ?? readStorage(LAST_KEY) ?? undefined);
    return onStorageChange(DECK_LIST_KEY, list);
  }, []);
  useLayoutEffect(() => onStorageChange(customDecks.keyOf(state.id), () => open(state.id)), [state.id]);

  const commit = (deck: CustomDeck) => {
    const { id, deck: before } = latest.current;
    show({ id, deck, failure: saveDeck(id, deck) ? undefined : 'unsaved' });
    if (deck.name !== before.name || !decks.some((listed) => listed.id === id)) list();
  };
  const move = (direction: Direction) => {
    lastGroup.current = undefined;
    const deck = earlier.move(latest.current.id, direction, latest.current.deck);
    if (deck) commit(deck);
  };
  return {
    ...state,
    decks,
    open,
    canUndo: earlier.has(state.id, 'undo'),
    canRedo: earlier.has(state.id, 'redo'),
    change(edit, group) {
      // An upload may finish after another deck has been opened.
      if (state.id === '' || latest.current.id !== state.id || latest.current.unreadable) return false;
      const before = latest.current.deck;
      const deck = edit(before);
      if (!isWithinLimits(deck)) {
        show({ ...latest.current, failure: 'full' });
        return false;
      }
      if (group === undefined || group !== lastGroup.current) earlier.add(state.id, before);
      lastGroup.current = group;
      commit(deck);
      return true;
    },
    undo: () => move('undo'),
    redo: () => move('redo'),
    remove() {
      earlier.forget(state.id);
      customDecks.remove(state.id);
      open();
    },
  };
}
