import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { slideClasses } from '#availability/classes.ts';
import { fromAvailability } from '#availability/step.ts';
import {
  fillGrid,
  type RulerSettings,
  rulerViewOf,
} from '#widgets/explorables/availability/nines-ruler/model.ts';
import { rulerCodec, summaryText } from '#widgets/explorables/availability/nines-ruler/NinesRuler.tsx';
import {
  availabilityAt,
  CLASS_SCALE,
  NINES_SCALE,
  positionOf,
  sliderStepOf,
  stepCount,
} from '#widgets/explorables/availability/nines-ruler/scale.ts';
import type { Fields } from '#widgets/ui/frame/fragment.ts';

const plain = (text: string) => text.replace(/[\u00a0\u202f]/g, ' ');
const year = (availability: number): RulerSettings => ({ availability, period: 'year' });
const area = (field: ReturnType<typeof fillGrid>) =>
  field.filled.reduce((total, { width, height }) => total + width * height, 0);

describe('cell grids', () => {
  it('fill exactly the requested number of cells, within their bounds', async () => {
    const shape = fc.record({ columns: fc.integer({ min: 1, max: 120 }), rows: fc.constant(73) });
    await fc.assert(
      fc.property(shape, fc.double({ min: 0, max: 1, noNaN: true }), (field, share) => {
        const cells = share * field.columns * field.rows;
        const filled = fillGrid(field, cells);
        expect(area(filled)).toBeCloseTo(cells, 6);
        for (const { x, y, width, height } of filled.filled) {
          expect(x + width).toBeLessThanOrEqual(field.columns);
          expect(y + height).toBeLessThanOrEqual(field.rows);
        }
      }),
    );
  });

  it.each([
    ['year', 8_760],
    ['month', 730],
    ['week', 168],
  ] as const)('a %s has %d hours', (period, hours) => {
    const { columns, rows } = rulerViewOf({ availability: 0.9, period }).hours;
    expect(columns * rows).toBe(hours);
  });
});

describe('what the ruler shows', () => {
  it('99.99 %: 52.56 minutes', () => {
    const view = rulerViewOf(year(0.9999));
    expect(area(view.seconds)).toBeCloseTo(52.56 * 60, 6);
    expect(plain(summaryText('de', year(0.9999), view))).toBe(
      '99,99 % erlauben im Jahr 52,6 min Ausfallzeit. Das sind 52,6 von 525.600 Minuten.',
    );
  });

  it('99.5 % fills the whole hour', () => {
    const view = rulerViewOf(year(0.995));
    expect(area(view.seconds)).toBe(3_600);
    expect(plain(summaryText('en', year(0.995), view))).toBe(
      '99.5 % allows 43.8 h of downtime per year. That is 2,628 out of 525,600 minutes.',
    );
  });
});

describe('positions on the ruler', () => {
  it('every class of the slide can be reached', () => {
    for (const { availability } of slideClasses)
      expect(availabilityAt(sliderStepOf(fromAvailability(availability).unavailability))).toBe(availability);
  });

  it('every position round-trips through its availability, so that no arrow key gets stuck', () => {
    for (let place = 0; place <= stepCount(NINES_SCALE); place++) {
      expect(sliderStepOf(fromAvailability(availabilityAt(place)).unavailability)).toBe(place);
    }
  });

  it('the scale of the calculator stops at every class and at 99.95 %, and no arrow key gets stuck', () => {
    const places = Array.from({ length: stepCount(CLASS_SCALE) + 1 }, (_, place) => place);
    const stops = places.map((place) => availabilityAt(place, CLASS_SCALE));
    expect(stops).toEqual(expect.arrayContaining([0.9995, ...slideClasses.map((row) => row.availability)]));
    expect(stops.map((stop) => sliderStepOf(fromAvailability(stop).unavailability, CLASS_SCALE))).toEqual(
      places,
    );
  });

  it('values out of range are clamped to the ends', () => {
    expect([sliderStepOf(1), sliderStepOf(0)]).toEqual([0, stepCount(NINES_SCALE)]);
    expect([0.1, 0.01, 1e-6, 0].map((value) => positionOf(value, CLASS_SCALE))).toEqual([
      { share: 0, beyond: 'left' },
      { share: 0 },
      { share: 1 },
      { share: 1, beyond: 'right' },
    ]);
  });
});

describe('the link', () => {
  const codec = rulerCodec('nines-ruler', 'year');
  it('round-trips the settings', () => {
    const settings: RulerSettings = { availability: 0.99963, period: 'week' };
    expect(codec.decode(codec.encode(settings))).toEqual(settings);
  });
  it('rejects invalid fields', () => {
    const damaged: Fields[] = [{ a: '1' }, { a: 'x' }, { a: '-0.5' }, { per: 'decade' }];
    for (const broken of damaged) expect(codec.decode(broken)).toBeNull();
  });
});
