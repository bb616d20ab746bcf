import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ExpectedNumber, gradeNumber, isTooHigh } from '#course/quiz/grade-number.ts';

const hours: ExpectedNumber = { value: 0.876, tolerance: 0.005, unit: 'h' };
const percent: ExpectedNumber = { value: 99.9696, tolerance: 0.0001, unit: '%' };

describe('a number as ZFS prints it', () => {
  it.each([
    ['2.45K', 2509, '', 'right'],
    ['2,45 k', 2509, '', 'right'],
    ['2509', 2509, '', 'right'],
    ['2K', 2048, '', 'right'],
    ['12.1K', 12_345, '', 'right'],
    ['1.18M', 1_234_567, '', 'right'],
    ['1.21G', 1234.5, 'MiB', 'right'],
    ['2.44K', 2509, '', 'wrong'],
    ['2.5K', 2509, '', 'wrong'],
    ['2508', 2509, '', 'wrong'],
    ['1.20G', 1234.5, 'MiB', 'wrong'],
    ['2.45K', 2509, 's', 'wrong'],
  ])('%s for %d %s is %s', (typed, value, unit, verdict) => {
    for (const lang of ['de', 'en'])
      expect(gradeNumber(typed, { value, unit, tolerance: 0 }, lang)).toBe(verdict);
  });
});

describe('a typed answer', () => {
  it.each(['0,876', '0.876', '0,88', ' 0,876 h', '52,56 min', '3153.6 s'])(
    '%s is right for 0.876 h',
    (typed) => {
      expect(gradeNumber(typed, hours, 'de')).toBe('right');
      expect(gradeNumber(typed, hours, 'en')).toBe('right');
    },
  );

  it.each(['0,53', '52,56', '0,0876'])('%s is wrong for 0.876 h', (typed) => {
    expect(gradeNumber(typed, hours, 'de')).toBe('wrong');
  });

  it.each(['', '   ', 'viel', 'h', '1,2,3,4'])('%j is not a number', (typed) => {
    expect(gradeNumber(typed, hours, 'de')).toBe('not-a-number');
  });

  it('accepts a percentage with either decimal separator, with or without the percent sign', () => {
    for (const typed of ['99,9696', '99.9696 %', '99,9696%'])
      expect(gradeNumber(typed, percent, 'de')).toBe('right');
    expect(gradeNumber('99,97', percent, 'de')).toBe('wrong');
  });

  it('says when the unit does not fit', () => {
    expect(gradeNumber('5 V', hours, 'de')).toBe('other-unit');
    expect(gradeNumber('5 h', percent, 'de')).toBe('other-unit');
  });

  it('accepts an ambiguous number when one reading is right', () => {
    const grouped: ExpectedNumber = { value: 26_280, tolerance: 0, unit: 'h' };
    expect(gradeNumber('26.280', grouped, 'de')).toBe('right');
    expect(gradeNumber('26.280', grouped, 'en')).toBe('right');
    expect(gradeNumber('26,280', grouped, 'de')).toBe('right');
  });

  it('accepts an answer exactly at the tolerance, and none beyond', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0.01, max: 1e6, noNaN: true }), (answer) => {
        const expected: ExpectedNumber = { value: answer, tolerance: answer / 100, unit: '' };
        expect(gradeNumber(String(answer * 1.01), expected, 'en')).toBe('right');
        expect(gradeNumber(String(answer * 1.0101), expected, 'en')).toBe('wrong');
      }),
    );
  });

  it('converts sizes, decimal and binary', () => {
    const tebibytes: ExpectedNumber = { value: 14.4, tolerance: 0.15, unit: 'TiB' };
    for (const typed of ['14,4', '14.41 TiB', '14746 GiB', '15,83 TB'])
      expect(gradeNumber(typed, tebibytes, 'de'), typed).toBe('right');
    expect(gradeNumber('14,4 TB', tebibytes, 'de')).toBe('ambiguous-unit');
    expect(gradeNumber('14,4 min', tebibytes, 'de')).toBe('other-unit');
  });

  it.each([
    ['5 h 59 min', 5.98, 'h', 'right'],
    ['52 min 34 s', 52.56, 'min', 'right'],
    ['24K', 24, 'KiB', 'right'],
    ['24 KB', 24, 'KiB', 'ambiguous-unit'],
    ['16 KB', 24, 'KiB', 'ambiguous-unit'],
    ['15,83T', 14.4, 'TiB', 'wrong'],
    ['6 M', 6, 'min', 'ambiguous-unit'],
    ['4 nodes', 3, '', 'wrong'],
  ] as const)('grades %s for %d %s as %s', (typed, value, unit, verdict) => {
    expect(gradeNumber(typed, { value, unit, tolerance: 0.02 }, 'de')).toBe(verdict);
  });

  it('accepts hexadecimal bytes', () => {
    expect(gradeNumber('0xD4', { value: 212, tolerance: 0, unit: '' }, 'de')).toBe('right');
    expect(gradeNumber('0x5C', { value: 212, tolerance: 0, unit: '' }, 'de')).toBe('wrong');
  });
});

it.each([
  ['2', true],
  ['0,5', false],
  ['30 min', false],
  ['90 min', true],
])('%s is too high for 0.876 h: %s', (typed, expected) => {
  expect(isTooHigh(typed, hours, 'de')).toBe(expected);
});
