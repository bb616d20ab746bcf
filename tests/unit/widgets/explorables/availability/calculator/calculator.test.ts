import * as fc from 'fast-check';
import { assert, describe, expect, it } from 'vitest';
import { slideClasses } from '#availability/classes.ts';
import { readDuration } from '#availability/notation/duration.ts';
import { hoursOf, timeUnits } from '#availability/notation/time-unit.ts';
import {
  type CalculatorSettings,
  calculate,
  conventions,
  scaleDuration,
  soughtKinds,
  timeRange,
  yearLengths,
} from '#course/models/calculator/model.ts';
import { shownTime } from '#course/models/calculator/values.ts';
import { LANGUAGES } from '#i18n/language.ts';
import {
  OFFERS,
  toggleOffer,
  withBaseline,
} from '#widgets/explorables/availability/calculator/comparison.ts';
import {
  adviceText,
  assumptionText,
  questionText,
  summaryText,
} from '#widgets/explorables/availability/calculator/sentences.ts';
import { calculatorCodec, calculatorPresets } from '#widgets/explorables/availability/calculator/settings.ts';
import type { Fields } from '#widgets/ui/frame/fragment.ts';

const { server, failover, conventions: close } = calculatorPresets;
const plain = (text: string) => text.replace(/[\u00a0\u202f]/g, ' ');

const duration = fc.record({
  value: fc.double({ min: 0.001, max: 1_000, noNaN: true }),
  unit: fc.constantFrom(...timeUnits),
});
const settings: fc.Arbitrary<CalculatorSettings> = fc.record({
  sought: fc.constantFrom(...soughtKinds),
  convention: fc.constantFrom(...conventions),
  mtbf: duration,
  mttr: duration,
  goal: fc.double({ min: 0.001, max: 0.999_999, noNaN: true }),
  year: fc.constantFrom(...yearLengths),
});

describe('the calculator', () => {
  it('computes the availability of a server with an MTBF of 3 years and an MTTR of 8 hours', () => {
    const view = calculate(server);
    expect(view).toMatchObject({ kind: 'result', slideClass: { id: 'raised' } });
    expect(plain(summaryText('de', server, view))).toBe(
      'MTBF 3 a, MTTR 8 h: Der Dienst ist zu 99,9696 % verfügbar. Im Mittel fällt er 2,67 h im Jahr aus, also 13,3 min im Monat. ' +
        'Klasse: Erhöhte Verfügbarkeit. ' +
        'Für die Klasse „Cluster-Verfügbarkeit“ (99,99 %) muss die MTTR auf 2,62 Stunden sinken oder die MTBF auf 9,14 Jahre steigen.',
    );
    expect(plain(summaryText('en', server, view))).toContain(
      'up 99.9696 % of the time and down 2.67 h per year',
    );
  });

  it('solves for the MTBF that gives five nines with the planned failover time', () => {
    const view = calculate(failover);
    expect(shownTime('mtbf', failover)).toEqual({ value: 278, unit: 'd' });
    expect(plain(summaryText('de', failover, view))).toContain(
      'Die MTBF muss mindestens 278 Tage betragen, damit es im Mittel bei 5,26 min Ausfallzeit im Jahr bleibt.',
    );
  });

  it('shows a task that matches the fields', () => {
    const slower: CalculatorSettings = { ...failover, mttr: { value: 230, unit: 's' } };
    expect(plain(questionText('en', 'failover', slower))).toContain('takes 230 seconds');
    expect(questionText('en', 'failover', server)).not.toContain('failover');
  });

  it('solves for the MTTR that gives 99.99 %', () => {
    expect(shownTime('mttr', { ...server, sought: 'mttr', goal: 0.9999 })).toEqual({
      value: 2.62,
      unit: 'h',
    });
  });

  it('shows the result under both MTBF conventions', () => {
    const view = calculate(close);
    expect(view.kind === 'result' && view.value.availability).toBeCloseTo(0.909, 3);
    expect(view.kind === 'result' && view.otherConvention?.availability).toBeCloseTo(0.9, 12);
  });

  it('marks the MTTR field if the repair is longer than the cycle', () => {
    const impossible: CalculatorSettings = { ...close, convention: 'cycle', mttr: { value: 200, unit: 'h' } };
    const view = calculate(impossible);
    expect(view).toMatchObject({ kind: 'impossible', issues: [{ field: 'mttrHours' }] });
    expect(summaryText('en', impossible, view)).toContain('Correct the marked field');
  });

  it('keeps the unit when a time is doubled or halved', () => {
    expect(scaleDuration({ value: 3, unit: 'a' }, 2)).toEqual({ value: 6, unit: 'a' });
    expect(hoursOf(scaleDuration({ value: 0.3, unit: 'min' }, 0.5))).toBeCloseTo(0.0025, 12);
  });
});

describe('the advice', () => {
  it('reaches the target when typed as shown, and is within 1 % of the limit', async () => {
    await fc.assert(
      fc.property(settings, fc.constantFrom(...LANGUAGES), (drawn, lang) => {
        const view = calculate(drawn);
        fc.pre(
          view.kind === 'result' &&
            hoursOf(shownTime('mtbf', drawn)) < 9e8 &&
            hoursOf(shownTime('mttr', drawn)) < 9e8,
        );
        const next = slideClasses.find((row) => row.availability > (view.slideClass?.availability ?? 0));
        const goal = drawn.sought === 'availability' ? Math.min(next.availability, 0.9999) : drawn.goal;
        const fields = drawn.sought === 'availability' ? ['mttr', 'mtbf'] : [drawn.sought];
        const times = [...adviceText(lang, drawn, view).matchAll(/\*\*(.+?)\*\*/g)];
        expect(times).not.toEqual([]);
        times.forEach(([, typed], index) => {
          const read = readDuration(typed, lang, 'h', timeRange);
          assert(read.ok, typed);
          const after = calculate({ ...drawn, sought: 'availability', [fields[index]]: read.value });
          assert(after.kind === 'result');
          const used = after.value.unavailability / (1 - goal);
          expect(used).toBeLessThanOrEqual(1 + 1e-9);
          expect(used).toBeGreaterThan(0.99);
          if (drawn.sought === 'availability') expect(after.slideClass?.availability).toBe(goal);
        });
      }),
      { numRuns: 1_000 },
    );
  });

  it.each<[CalculatorSettings, RegExp]>([
    [
      close,
      /below the lowest availability class\. To reach the class “basic availability” \(99\.5 %\), cut the MTTR to 30\.1 minutes/,
    ],
    [
      { ...server, mttr: { value: 1, unit: 's' } },
      /Class: cluster.*99\.99 %.*up to an MTTR of 2\.62 hours\. Do not promise 99\.999 %/i,
    ],
    [
      { ...server, mttr: { value: 4, unit: 'min' } },
      /99\.9997.*Class: cluster.*99\.99 %.*Do not promise 99\.999 %/i,
    ],
    [{ ...server, mttr: { value: 2, unit: 'h' } }, /one outage already exceeds the 52\.6 min/],
    [{ ...server, sought: 'mttr', goal: 0.99999 }, /No cluster can guarantee so little downtime/],
    [{ ...server, mttr: { value: 1e8, unit: 'h' } }, /cut the MTTR to 5\.5 days\.$/],
    [{ ...close, convention: 'cycle' }, /to 30 minutes or/],
  ])('covers the ends of the scale and exact limits (%#)', (given, says) => {
    expect(plain(summaryText('en', given, calculate(given)))).toMatch(says);
  });
});

describe('the two offers, double MTBF and half MTTR,', () => {
  const doubled = toggleOffer(server, 'mtbf');
  const halved = toggleOffer(doubled, 'mttr');

  it('never combine, in any order', async () => {
    await fc.assert(
      fc.property(settings, fc.array(fc.constantFrom(...OFFERS)), (start, presses) => {
        const alone = OFFERS.map((offer) => toggleOffer(start, offer));
        expect([start, ...alone]).toContainEqual(presses.reduce(toggleOffer, start));
      }),
    );
  });

  it('name their starting values', () => {
    expect(plain(assumptionText('en', halved))).toContain('MTBF was 3 years and the MTTR 8 hours');
  });

  it('start from what the reader has typed since', () => {
    const typed = withBaseline(doubled, { ...doubled, mttr: { value: 2, unit: 'h' } });
    expect(toggleOffer(typed, 'mttr')).toMatchObject({ mtbf: { value: 6 }, mttr: { value: 1 } });
  });

  it('improve a calculated time as it is shown, and let the availability follow', () => {
    expect(toggleOffer(failover, 'mtbf')).toMatchObject({
      sought: 'availability',
      mtbf: { value: 556, unit: 'd' },
    });
  });

  it('save the same downtime', () => {
    for (const state of [doubled, halved])
      expect(plain(summaryText('en', state, calculate(state)))).toMatch(/down 1\.33 h.*Before: .* 2\.67 h/);
  });
});

describe('the link', () => {
  const codec = calculatorCodec('calculator', server);

  it('round-trips the settings', async () => {
    await fc.assert(
      fc.property(settings, settings, (drawn, baseline) => {
        // The offers are disabled while a calculated time is out of range.
        fc.pre(OFFERS.every((time) => hoursOf(shownTime(time, drawn)) <= 1e9));
        for (const state of [drawn, { ...drawn, baseline }, toggleOffer(drawn, 'mttr')])
          expect(codec.decode(codec.encode(state))).toEqual(state);
      }),
    );
  });

  it('may omit fields, but is rejected if one is invalid', () => {
    expect(codec.decode({ mttr: '4h' })).toEqual({ ...server, mttr: { value: 4, unit: 'h' } });
    const damaged: Fields[] = [
      { mttr: 'four' },
      { mtbf: '-1h' },
      { goal: '1.5' },
      { find: 'luck' },
      { year: 'long' },
      { before: '3a' },
      { offer: 'both' },
    ];
    for (const broken of damaged) expect(codec.decode(broken), JSON.stringify(broken)).toBeNull();
  });
});

it.each(LANGUAGES)('the heading names no availability, which an entry would contradict (%s)', (lang) => {
  for (const [preset, settings] of Object.entries(calculatorPresets))
    expect(questionText(lang, preset, settings)).not.toContain('%');
});
