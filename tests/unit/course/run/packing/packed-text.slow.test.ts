import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { packText, unpackPieces } from '#course/run/packing/packed-text.ts';

const text = fc.string({ unit: 'grapheme', maxLength: 300 }).filter((one) => !one.includes('\0'));

const unpackText = (packed: Uint8Array, known: string) =>
  [...unpackPieces(packed, known)].map((piece) => piece.text).join('');

describe('a packed text', () => {
  test('unpacks to the original', async () => {
    await fc.assert(
      fc.property(text, text, (one, known) => {
        expect(unpackText(packText(one, known), known)).toBe(one);
      }),
      { numRuns: 40 },
    );
  });

  test('is shorter if it repeats itself or matches the dictionary', () => {
    const line = 'zpool create tank mirror sda sdb\n';
    const alone = packText(line, '').length;
    expect(packText(line.repeat(20), '').length).toBeLessThan(2 * alone);
    expect(packText(line, line).length).toBeLessThan(alone / 4);
  });

  test('is refused if it has no end marker', () => {
    expect(() => unpackText(new Uint8Array(4), '')).toThrow();
  });

  test('is unpacked in pieces, which may end within a character', () => {
    const long = '€'.repeat(1_000);
    const pieces = [...unpackPieces(packText(long, ''), '')];
    expect(Math.max(...pieces.map(({ bytes }) => bytes))).toBe(1_000);
    expect(pieces.map((piece) => piece.text).join('')).toBe(long);
  });
});
