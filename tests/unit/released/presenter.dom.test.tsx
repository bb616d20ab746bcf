/** A presenter's decks and details, read from the storage keys and files of each release. */
import { expect, test } from 'vitest';
import { parseDeck } from '#presenter/custom/deck.ts';
import { loadDeck } from '#presenter/custom/saved-deck.ts';
import { deckIdFromUrl } from '#presenter/custom/storage.ts';
import { storedPresenter } from '#presenter/details/stored-details.ts';
import type { Sample } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { expectTexts, withoutMarkup } from './support.ts';

function restore({ local = {}, link, page }: Sample): void {
  for (const entry of Object.entries(local)) localStorage.setItem(...entry);
  history.replaceState(null, '', link ?? page);
}

/** The samples' pictures are SVG or PNG files. */
function sizeOf(file: Buffer): string {
  const size = /<svg [^>]*width="(\d+)" height="(\d+)"/.exec(String(file))?.slice(1);
  return (size ?? [file.readUInt32BE(16), file.readUInt32BE(20)]).join('x');
}

function expectPictures(data: object, { expected }: Sample): void {
  const files = [...JSON.stringify(data).matchAll(/;base64,([^"]+)/g)];
  const sizes = files.map(([, text]) => sizeOf(Buffer.from(text, 'base64')));
  expect(sizes).toEqual(expect.arrayContaining([...(expected.kept.pictures ?? [])]));
}

test.each(OPENED.deckContents)('$name', (sample) => {
  restore(sample);
  const deck = sample.file ? parseDeck(sample.file.text) : loadDeck(deckIdFromUrl());
  if ('problem' in deck) throw new Error(`The deck does not open: ${JSON.stringify(deck)}`);
  const numbers = deck.slides.map((_, at) => `${at + 1} / ${deck.slides.length}`);
  expectTexts([withoutMarkup(JSON.stringify(deck)), ...numbers].join('\n'), sample);
  expectPictures(deck, sample);
});

test.each(OPENED.presenters)('$name', (sample) => {
  const { says = [], settings = [], chosen = [] } = sample.expected.kept;
  restore(sample);
  const details = [...says, ...settings, ...chosen.map((field) => field.split('|')[0])];
  expect(Object.values(storedPresenter())).toEqual(expect.arrayContaining(details));
  expectPictures(storedPresenter(), sample);
});
