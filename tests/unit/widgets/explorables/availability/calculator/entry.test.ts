import fc from 'fast-check';
import { assert, describe, expect, it } from 'vitest';
import { readPercent } from '../../../../../../src/availability/notation/percent.ts';
import { calculate, goalRange } from '../../../../../../src/course/models/calculator.ts';
import {
  repairOf,
  shownAvailability,
  shownTime,
} from '../../../../../../src/course/models/calculator-values.ts';
import { LANGUAGES } from '../../../../../../src/i18n/language.ts';
import type { CalculatorState } from '../../../../../../src/widgets/explorables/availability/calculator/comparison.ts';
import { readDowntime } from '../../../../../../src/widgets/explorables/availability/calculator/downtime-entry.ts';
import {
  applyEntry,
  type Entry,
  entryIssue,
} from '../../../../../../src/widgets/explorables/availability/calculator/entry.ts';
import {
  erratumText,
  summarize,
  timeBefore,
} from '../../../../../../src/widgets/explorables/availability/calculator/sentences.ts';
import { calculatorPresets } from '../../../../../../src/widgets/explorables/availability/calculator/settings.ts';

const { server, failover, conventions } = calculatorPresets;
const plain = (text = '') => text.replace(/[\u00a0\u202f]/g, ' ');
const availability = (value: number): Entry => ({ of: 'availability', value });
const hours = (of: 'mtbf' | 'mttr', value: number): Entry => ({ of, value: { value, unit: 'h' } });

function resultOf(state: CalculatorState) {
  const view = calculate(state);
  assert(view.kind === 'result');
  return view;
}

function figuresOf(state: CalculatorState): string[] {
  const { availability, year, month } = summarize('en', state, resultOf(state));
  return [availability, year, month].map(plain);
}

describe.each(LANGUAGES)('one entry in %s', (lang) => {
  it.each(['99,95 %', '99.95 %', '99,95%', '99,95', '99.95', '0.9995'])('turns %s into 4.38 h', (typed) => {
    const read = readPercent(typed, lang, goalRange);
    assert(read.ok);
    const state = applyEntry(server, availability(read.value));
    expect(figuresOf(state)).toEqual(['99.95 %', '4.38 h', '21.9 min']);
    expect(shownTime('mttr', state)).toEqual({ value: 13.1, unit: 'h' });
    expect([timeBefore(lang, 'mtbf', state), plain(timeBefore(lang, 'mttr', state))]).toEqual([
      undefined,
      '8 h',
    ]);
  });

  it.each([
    ['year', '4,38 h', ['99.95 %', '4.38 h', '21.9 min']],
    ['year', '1', ['99.9886 %', '1 h', '5 min']],
    ['year', '53 min', ['99.9899 %', '53 min', '4.42 min']],
    ['month', '43.8', ['99.9 %', '8.76 h', '43.8 min']],
    ['month', '1 h 30 min', ['99.795 %', '18 h', '1.5 h']],
  ] as const)('reads a downtime per %s of %s', (period, typed, figures) => {
    const read = readDowntime(typed, lang, period, 'common');
    assert(read.ok);
    expect(figuresOf(applyEntry(server, availability(read.value)))).toEqual(figures);
  });

  it.each(['0', '-1 h', '1e-9 s', '31 d', '99,95 %'])('refuses a downtime per month of %s', (typed) => {
    expect(readDowntime(typed, lang, 'month', 'common').ok).toBe(false);
  });
});

describe('a series of entries', () => {
  it.each<[CalculatorState, Entry[], string]>([
    [server, [availability(0.9999)], 'mttr'],
    [server, [hours('mttr', 4)], 'availability'],
    [server, [hours('mttr', 4), availability(0.9999)], 'mtbf'],
    [server, [availability(0.9999), hours('mttr', 4)], 'mtbf'],
    [server, [availability(0.9999), hours('mtbf', 900), hours('mttr', 4)], 'availability'],
    [failover, [availability(0.9999)], 'mtbf'],
    [failover, [hours('mtbf', 900)], 'availability'],
  ])('calculates the value that was not entered last (%#)', (start, entries, sought) => {
    expect(entries.reduce(applyEntry, start).sought).toBe(sought);
  });

  it('keeps the last two entries, and all shown values fit the formula', () => {
    const entry = fc.oneof(
      fc.integer({ min: 90_000, max: 99_999 }).map((value) => availability(value / 1e5)),
      fc.integer({ min: 1, max: 1e5 }).map((value) => hours('mtbf', value)),
      fc.integer({ min: 1, max: 100 }).map((value) => hours('mttr', value)),
    );
    fc.assert(
      fc.property(fc.array(entry, { minLength: 1 }), (entries) => {
        const state = entries.reduce(applyEntry, server);
        const { unavailability } = resultOf(state).value;
        const last = entries[entries.length - 1];
        for (const { of, value } of [last, entries.findLast(({ of }) => of !== last.of) ?? last])
          expect(
            of === 'availability' ? shownAvailability(state, unavailability) : shownTime(of, state),
          ).toEqual(value);
        expect(Math.abs(repairOf(state).unavailability / unavailability - 1)).toBeLessThan(0.01);
      }),
    );
  });
});

it('rejects a time that makes the repair as long as the whole cycle', () => {
  const cycle: CalculatorState = { ...conventions, convention: 'cycle' };
  expect(entryIssue(cycle, hours('mttr', 100))?.code).toBe('mttr-not-below-mtbf');
  expect(entryIssue(cycle, hours('mtbf', 10))).toEqual({ code: 'too-small', minimum: 10, inclusive: false });
  expect(entryIssue(cycle, hours('mttr', 99))).toBeUndefined();
  expect(entryIssue(conventions, hours('mttr', 100))).toBeUndefined();
});

it("mentions the talk's 0.53 h only at 99.99 %", () => {
  expect(plain(erratumText('de', applyEntry(server, availability(0.9999))))).toMatch(/0,53 h.*0,88 h/);
  for (const state of [server, failover, applyEntry(server, availability(0.9995))])
    expect(erratumText('de', state)).toBeUndefined();
});
