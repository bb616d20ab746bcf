import { expect, it } from 'vitest';
import { decodeText } from '#course/files/decode-text.ts';
import { readProgressFile } from '#course/progress/file.ts';
import { parseDeck } from '#presenter/custom/deck.ts';
import { readText } from '#widgets/ui/files/read-text.ts';

const TEXT = 'Größe – 🙂 \ufffd\n\0\0';

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16LE', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
])('decodes %s', (_, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT);
});

it.each([
  ['Windows-1252', Buffer.from('Größe', 'latin1')],
  ['UTF-8 with a word in Windows-1252', Buffer.concat([Buffer.from(TEXT), Buffer.from('für', 'latin1')])],
  ['UTF-16 that is cut within a character', Buffer.from('\ufeffGröße', 'utf16le').subarray(0, -1)],
  ['UTF-16LE without a byte order mark', Buffer.from('size', 'utf16le')],
  ['UTF-16BE without a byte order mark', Buffer.from('size', 'utf16le').swap16()],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
])('refuses %s, also in the readers of files', async (_, bytes) => {
  expect(decodeText(bytes)).toBeUndefined();
  expect(readProgressFile(bytes)).toEqual({ kind: 'notText' });
  expect(await readText(new Blob([bytes]), 100)).toEqual({ problem: 'not-text' });
});

const image = { name: 'büro', alt: '', data: 'data:image/png;base64,AAAA' };
const deck = JSON.stringify({ format: 'quorate-deck', version: 2, slides: [], images: [image] });

it('reads a file inside a code fence', () => {
  const fenced = (json: string) => ['```json', json, '```', ''].join('\r\n');
  const sections = { lessons: { 'L1.1': { at: 1, value: true } } };
  const record = JSON.stringify({ format: 'quorate-record', version: 1, sections });
  expect(parseDeck(fenced(deck))).toMatchObject({ images: [image] });
  expect(readProgressFile(Buffer.from(fenced(record)))).toMatchObject({ record: { sections } });
});

it("reads a deck whose image's name has a decomposed umlaut", () => {
  expect(parseDeck(deck.normalize('NFD'))).toMatchObject({ images: [image] });
});
