import { expect, it } from 'vitest';
import { decodeFile } from '../../../src/course/decode-file.ts';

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
