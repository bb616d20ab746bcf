/** Adds custom decks to the browser's storage under unique names, and detects duplicates. */
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { type CustomDeck, LIMITS } from '../custom/deck.ts';
import { withShownLook } from '../custom/deck-look.ts';
import { loadDeck, newDeckId, saveDeck } from '../custom/saved-deck.ts';
import { type ListedDeck, listDecks } from '../custom/storage.ts';

const NUMBER = / \(\d+\)$/;

/** The wanted name, with a number if a deck already has it. */
function freeName(wanted: string, decks: readonly ListedDeck[]): string {
  const stem = wanted.replace(NUMBER, '').slice(0, LIMITS.name - ' (999)'.length);
  let name = wanted;
  for (let number = 2; decks.some((deck) => deck.name === name); number++) name = `${stem} (${number})`;
  return name;
}

export function addDeck(deck: CustomDeck, defaultName: string): ListedDeck & { readonly isSaved: boolean } {
  const id = newDeckId();
  const name = freeName(deck.name?.trim() || defaultName, listDecks(defaultName));
  return { id, name, isSaved: saveDeck(id, { ...deck, name }) };
}

/** The look counts as it is shown, because an exported deck has it and the saved one may not. */
function contentOf(saved: CustomDeck) {
  const { slides, images, logo, accent, footer } = withShownLook(saved).deck;
  return fingerprintOf({ slides, images, logo, accent, footer });
}

/**
 * Finds a saved deck with the same content and name, ignoring a suffix such as " (2)". If `deck` has no name, only
 * the content is compared.
 */
export function findDuplicateDeck(deck: CustomDeck, defaultName: string): ListedDeck | undefined {
  const wanted = deck.name?.trim();
  const content = contentOf(deck);
  return listDecks(defaultName).find(({ id, name }) => {
    if (wanted && ![name, name.replace(NUMBER, '')].includes(wanted)) return false;
    const saved = loadDeck(id);
    return 'slides' in saved && contentOf(saved) === content;
  });
}
