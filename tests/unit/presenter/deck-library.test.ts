import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { addDeck, findDuplicateDeck } from '#presenter/builder/deck-library.ts';
import { withImage, withImageOn } from '#presenter/builder/edit.ts';
import { parseDeck, serializeDeck } from '#presenter/custom/deck.ts';
import { deckFileName, loadDeck, saveDeck } from '#presenter/custom/saved-deck.ts';
import { customDecks, deckIdFromUrl, listDecks } from '#presenter/custom/storage.ts';

const slide = { kind: 'text', id: 'slide-own-1', title: '', body: 'a', notes: '', seconds: 1, reveal: false };
const released = JSON.stringify({ format: 'quorate-deck', version: 1, slides: [{ ...slide, body: '*a*' }] });
const names = () => listDecks('Mine').map(({ name }) => name);
const stored = new Map<string, string>();

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('dispatchEvent', () => true);
  vi.stubGlobal('location', { search: '?deck=own' });
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
    removeItem: (key: string) => stored.delete(key),
  });
});
afterEach(() => vi.unstubAllGlobals());

it('opens the deck stored by the last release when the URL has no deck id', () => {
  stored.set('quorate.presenter.deck', released);
  const added = addDeck({ slides: [slide] }, 'Mine');
  expect(names()).toEqual(['Mine', 'Mine (2)']);
  expect(stored.get('quorate.presenter.deck')).toBe(released);

  const id = deckIdFromUrl();
  saveDeck(id, { ...loadDeck(id), name: 'Old' });
  expect(loadDeck(id)).toEqual({ name: 'Old', slides: [{ ...slide, body: '\\*a\\*' }] });
  customDecks.remove(id);
  expect([names(), deckIdFromUrl()]).toEqual([['Mine (2)'], added.id]);
});

it('never replaces a deck, and recognises duplicates', () => {
  const [first, second] = [
    { name: 'Day 1', slides: [] },
    { name: 'Day 1', slides: [slide] },
  ];
  addDeck(first, 'Mine');
  expect(findDuplicateDeck(second, 'Mine')).toBeUndefined();
  addDeck(second, 'Mine');
  expect(names()).toEqual(['Day 1', 'Day 1 (2)']);
  expect(findDuplicateDeck(second, 'Mine')?.name).toBe('Day 1 (2)');
  expect(findDuplicateDeck({ slides: [slide] }, 'Mine')?.name).toBe('Day 1 (2)');
  expect(findDuplicateDeck({ ...second, name: 'Day 2' }, 'Mine')).toBeUndefined();
  expect(deckFileName('Tag 1: Büro')).toBe('quorate-deck-tag-1-büro.json');
});

it('gives each image a short, unique name', () => {
  let deck = { slides: [slide] };
  const files = ['Netz Büro.PNG', 'netz_büro.jpg', '!.png', 'Screenshot 2026-1 at 10.00.png', 'İstanbul.png'];
  for (const [index, file] of files.entries())
    deck = withImage(deck, file, `data:image/png;base64,A${index}`).deck;
  expect(deck.images.map(({ name }) => name)).toEqual([
    'netz-büro',
    'netz-büro-2',
    'image',
    'screenshot-2026-1',
    'i-stanbul',
  ]);
  expect(withImage(deck, 'again.png', deck.images[0].data)).toEqual({ deck, name: 'netz-büro' });
  expect(withImageOn(deck, slide.id, 'image').slides[0].body).toBe('a\n\n![](image)\n');
  expect(parseDeck(serializeDeck(deck))).toEqual(deck);
});
