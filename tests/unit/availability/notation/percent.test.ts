import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  formatAvailability,
  formatPercent,
  formatPercentExactly,
  readPercent,
} from '#availability/notation/percent.ts';
import { fromAvailability } from '#availability/step.ts';
import type { Lang } from '#i18n/language.ts';

const lang = fc.constantFrom<Lang>('de', 'en');
const plain = (text: string) => text.replace(/[\u00a0\u202f]/g, ' ');

describe('parsing percentages', () => {
  it.each([
    ['99,99 %', 0.9999],
    ['99.99%', 0.9999],
    ['99,99', 0.9999],
    ['99.999', 0.99999],
    ['99,999', 0.99999],
    ['99,999 %', 0.99999],
    ['0,9999', 0.9999],
    ['0.9999', 0.9999],
    ['0,5 %', 0.005],
    ['1', 0.01],
    ['100', 1],
    ['0', 0],
  ])('%s', (text, share) => {
    expect(readPercent(text, 'de')).toEqual({ ok: true, value: share });
    expect(readPercent(text, 'en')).toEqual({ ok: true, value: share });
  });

  it('reports the limits in per cent', () => {
    expect(readPercent('100,1', 'de')).toEqual({
      ok: false,
      issue: { code: 'too-large', maximum: 100, inclusive: true },
    });
    expect(readPercent('0.3', 'en', { minimum: 0.5 })).toEqual({
      ok: false,
      issue: { code: 'too-small', minimum: 50, inclusive: true },
    });
    expect(readPercent('%', 'de')).toEqual({ ok: false, issue: { code: 'empty' } });
  });
});

describe('formatting percentages', () => {
  it.each([
    [0.995, '99,5 %', '99.5 %'],
    [0.9999, '99,99 %', '99.99 %'],
    [0.99969568, '99,9696 %', '99.9696 %'],
    [0.99999991, '99,999991 %', '99.999991 %'],
    [0.9, '90 %', '90 %'],
    [1, '100 %', '100 %'],
    [0, '0 %', '0 %'],
  ])('%d', (availability, german, english) => {
    const { unavailability } = fromAvailability(availability);
    expect(plain(formatAvailability(unavailability, 'de'))).toBe(german);
    expect(plain(formatAvailability(unavailability, 'en'))).toBe(english);
  });

  it('never rounds across the boundary of an availability class', async () => {
    const limit = fc.constantFrom(0.9, 0.99, 0.995, 0.999, 0.9999, 0.99999, 0.999999);
    const offset = fc.integer({ min: -20_000, max: 20_000 });
    await fc.assert(
      fc.property(
        limit,
        offset,
        fc.integer({ min: 2, max: 4 }),
        lang,
        (goal, millionths, digits, language) => {
          const unavailability = fromAvailability(goal).unavailability * (1 + millionths / 1e6);
          const shown = readPercent(formatAvailability(unavailability, language, digits), language);
          expect(shown.ok && shown.value >= goal).toBe(millionths <= 0);
        },
      ),
      { numRuns: 1_000 },
    );
  });

  it('never shows 100 % for an unavailability above zero', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 1e-20, max: 1, noNaN: true }), lang, (u, language) => {
        expect(plain(formatAvailability(u, language))).not.toBe('100 %');
      }),
    );
  });

  it('an exactly formatted percentage parses back to the same value', async () => {
    const share = fc.tuple(fc.integer({ min: 0, max: 10 ** 14 })).map(([n]) => n / 10 ** 14);
    await fc.assert(
      fc.property(share, lang, (x, language) => {
        expect(readPercent(formatPercentExactly(x, language), language)).toEqual({ ok: true, value: x });
      }),
      { numRuns: 1_000 },
    );
  });

  it('β as percent', () => {
    expect(plain(formatPercent(0.055, 'de', 1))).toBe('5,5 %');
  });
});
