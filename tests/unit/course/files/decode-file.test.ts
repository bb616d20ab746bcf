import { expect, it } from 'vitest';
import { decodeFile } from '../../../../src/course/files/decode-file.ts';
import { readRecordFile } from '../../../../src/course/record/file.ts';
import { parseDeck } from '../../../../src/presenter/custom/deck.ts';

it.each([
  ['Windows-1252', Buffer.from('\x84groß\x93 \x96 5 \x80 \x9f', 'latin1'), '„groß“ – 5 € Ÿ'],
  [
    'UTF-8 with a word in Windows-1252',
    Buffer.concat([Buffer.from('\ufeffGröße – 🙂 '), Buffer.from('für', 'latin1')]),
    'Größe – 🙂 für',
  ],
  [
    'UTF-16 that is cut within a character',
    Buffer.from('\ufeffGröße', 'utf16le').subarray(0, -1),
    'Größ\ufffd',
  ],
])('decodes %s', (_, bytes, text) => {
  expect(decodeFile(bytes)).toBe(text);
});

const image = { name: 'büro', alt: '', data: 'data:image/png;base64,AAAA' };
const deck = JSON.stringify({ format: 'quorate-deck', version: 2, slides: [], images: [image] });

it('reads a file inside a code fence', () => {
  const fenced = (json: string) => ['```json', json, '```', ''].join('\r\n');
  const sections = { lessons: { 'L1.1': { at: 1, value: true } } };
  const record = JSON.stringify({ format: 'quorate-record', version: 1, sections });
  expect(parseDeck(fenced(deck))).toMatchObject({ images: [image] });
  expect(readRecordFile(Buffer.from(fenced(record)))).toMatchObject({ record: { sections } });
});

it("reads a deck whose image's name has a decomposed umlaut", () => {
  expect(parseDeck(deck.normalize('NFD'))).toMatchObject({ images: [image] });
});
