import * as fc from 'fast-check';
import { assert, describe, expect, it } from 'vitest';
import { readPercent } from '#availability/notation/percent.ts';
import { calculate, goalRange } from '#course/models/calculator/model.ts';
import { repairOf, shownAvailability, shownTime } from '#course/models/calculator/values.ts';
import { LANGUAGES } from '#i18n/language.ts';
import type { CalculatorState } from '#widgets/explorables/availability/calculator/comparison.ts';
import { readDowntime } from '#widgets/explorables/availability/calculator/downtime-entry.ts';
import {
  applyDefinitions,
  applyEntry,
  chooseSought,
  type Entry,
  entryIssue,
} from '#widgets/explorables/availability/calculator/entry.ts';
import { erratumText, summarize } from '#widgets/explorables/availability/calculator/sentences.ts';
import { calculatorPresets } from '#widgets/explorables/availability/calculator/settings.ts';
import { toolCodec } from '#widgets/explorables/availability/calculator/tool-link.ts';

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
  });

  it.each([
    ['year', '4,38 h', ['99.95 %', '4.38 h', '21.9 min']],
    ['year', '1', ['99.9886 %', '1 h', '5 min']],
    ['year', '53 min', ['99.9899 %', '53 min', '4.42 min']],
    ['month', '43.8', ['99.9 %', '8.76 h', '43.8 min']],
    ['quarter', '2.19', ['99.9 %', '8.76 h', '43.8 min']],
    ['week', '10 min 4.8 s', ['99.9 %', '8.76 h', '43.8 min']],
    ['day', '1.44', ['99.9 %', '8.76 h', '43.8 min']],
    ['month', '1 h 30 min', ['99.795 %', '18 h', '1.5 h']],
  ] as const)('reads a downtime per %s of %s', (period, typed, figures) => {
    const read = readDowntime(typed, lang, period, server);
    assert(read.ok);
    expect(figuresOf(applyEntry(server, availability(read.value)))).toEqual(figures);
  });

  it.each(['0', '-1 h', '1e-9 s', '31 d', '99,95 %'])('refuses a downtime per month of %s', (typed) => {
    expect(readDowntime(typed, lang, 'month', server).ok).toBe(false);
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

  it('follows the last two of any four entries, also if they repeat the value shown', () => {
    const kinds = ['availability', 'mtbf', 'mttr'] as const;
    const retype = (state: CalculatorState, of: (typeof kinds)[number]) =>
      applyEntry(
        state,
        of === 'availability'
          ? availability(shownAvailability(state, resultOf(state).value.unavailability))
          : { of, value: shownTime(of, state) },
      );
    const orders = kinds.flatMap((a) =>
      kinds.flatMap((b) => kinds.flatMap((c) => kinds.map((d) => [a, b, c, d]))),
    );
    for (const order of orders.filter((one) => new Set(one).size > 1)) {
      const kept = [...new Set(order.toReversed())].slice(0, 2);
      expect(order.reduce(retype, server).sought, order.join()).toBe(
        kinds.find((kind) => !kept.includes(kind)),
      );
    }
  });

  it('keeps the last two entries, and all shown values fit the formula', async () => {
    const entry = fc.oneof(
      fc.integer({ min: 90_000, max: 99_999 }).map((value) => availability(value / 1e5)),
      fc.integer({ min: 1, max: 1e5 }).map((value) => hours('mtbf', value)),
      fc.integer({ min: 1, max: 100 }).map((value) => hours('mttr', value)),
    );
    await fc.assert(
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

describe('choosing the calculated value', () => {
  it('keeps the values shown, and holds while the others are entered', () => {
    const chosen = chooseSought(applyEntry(server, availability(0.9995)), 'mtbf');
    assert(chosen);
    expect(chosen).toMatchObject({ sought: 'mtbf', goal: 0.9995, mttr: { value: 13.1, unit: 'h' } });
    expect([hours('mttr', 4), availability(0.999)].reduce(applyEntry, chosen).sought).toBe('mtbf');
    expect(chooseSought(server, 'mttr')?.goal).toBe(0.999696);
  });

  it('is not possible while a value is beyond the limits of its field', () => {
    expect(chooseSought({ ...server, sought: 'mtbf', goal: 0.999999999999 }, 'mttr')).toBeUndefined();
  });
});

describe('service hours', () => {
  const service = { text: 'Mo-Fr 8-18', weekHours: 50, days: 5 };
  const office = applyDefinitions(server, { service });
  const downtime = (state: CalculatorState, typed: number): CalculatorState => {
    const read = readDowntime(`${typed} h`, 'en', 'year', state);
    assert(read.ok);
    return applyEntry(state, {
      of: 'availability',
      value: read.value,
      downtime: { hours: typed, period: 'year' },
    });
  };

  it('shorten the downtime of a percentage, whichever is entered first', () => {
    const first = applyDefinitions(applyEntry(server, availability(0.999)), { service });
    for (const state of [first, applyEntry(office, availability(0.999))])
      expect(figuresOf(state)).toEqual(['99.9 %', '2.61 h', '13 min']);
  });

  it('lower the percentage of a downtime, whichever is entered first', () => {
    for (const state of [downtime(office, 2.607), applyDefinitions(downtime(server, 2.607), { service })])
      expect(figuresOf(state)).toEqual(['99.9 %', '2.61 h', '13 min']);
  });

  it('keep the percentage if the downtime is longer than they are', () => {
    expect(applyDefinitions(downtime(server, 4_380), { service }).goal).toBe(0.5);
  });

  it('do not change the availability that follows from MTBF and MTTR', () => {
    expect(figuresOf(office)).toEqual(['99.9696 %', '47.6 min', '3.97 min']);
  });
});

describe('a calendar month', () => {
  const outage = (state: CalculatorState): CalculatorState => {
    const read = readDowntime('21 h', 'en', 'month', state);
    assert(read.ok);
    return applyEntry(state, {
      of: 'availability',
      value: read.value,
      downtime: { hours: 21, period: 'month' },
    });
  };

  it.each([
    [undefined, '97.12 %'],
    [28, '96.875 %'],
    [29, '96.98 %'],
    [30, '97.08 %'],
    [31, '97.18 %'],
  ] as const)('of %s days makes 21 h %s, whichever is entered first', (month, percentage) => {
    for (const state of [
      outage(applyDefinitions(server, { month })),
      applyDefinitions(outage(server), { month }),
    ])
      expect(figuresOf(state)).toEqual([percentage, expect.any(String), '21 h']);
  });

  it('has the share of the service hours that its days have of a week', () => {
    const service = { text: 'Mo-Fr 8-18', weekHours: 50, days: 5 };
    expect(applyDefinitions(outage(server), { month: 28, service }).goal).toBe(1 - 21 / 200);
    expect(applyDefinitions(outage(server), { month: 31, service }).goal).toBeCloseTo(0.905_16, 5);
  });

  it('changes neither a percentage nor the downtime per year', () => {
    const state = applyDefinitions(applyEntry(server, availability(0.999)), { month: 30 });
    expect(figuresOf(state)).toEqual(['99.9 %', '8.76 h', '43.2 min']);
  });

  it('is in the link only if it was chosen', () => {
    const { encode, decode } = toolCodec('calculator', server);
    const fields = encode(outage(applyDefinitions(server, { month: 31 })));
    expect(fields.month).toBe('31');
    expect(figuresOf(decode(fields) ?? server)).toEqual(['97.18 %', expect.any(String), '21 h']);
    expect(encode(outage(server))).not.toHaveProperty('month');
    expect(decode({ ...fields, month: '32' })).toBeNull();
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
