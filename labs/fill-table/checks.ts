import {
  type ComputedAnswer,
  durationIn,
  type ExerciseCode,
  formatNumber,
  fromAvailability,
  periodHours,
  type TimeUnit,
  unavailabilityFromDowntime,
  upToDecimals,
} from '../../src/authoring.ts';

const QUARTER_HOURS = periodHours('year') / 4;
const OUTAGE_HOURS = 0.5;
const TARGETS = { target1: 0.995, target2: 0.999, target3: 0.9999, target4: 0.99999 };

function allowedDowntime(availability: number, unit: TimeUnit): ComputedAnswer {
  const { value } = durationIn(unit, fromAvailability(availability).unavailability * QUARTER_HOURS);
  return {
    value,
    tolerance: value / 100,
    errors: { year: 4 * value, month: (4 * value) / 12, 'extra-nine': value / 10 },
  };
}

export const values: ExerciseCode['values'] = (lang) => ({
  quarter: formatNumber(QUARTER_HOURS, lang),
  ...Object.fromEntries(
    Object.entries(TARGETS).map(([name, target]) => [
      name,
      formatNumber(target * 100, lang, upToDecimals(3)),
    ]),
  ),
});

export const results: ExerciseCode['results'] = {
  row1: () => allowedDowntime(TARGETS.target1, 'h'),
  row2: () => allowedDowntime(TARGETS.target2, 'h'),
  row3: () => allowedDowntime(TARGETS.target3, 'min'),
  row4: () => allowedDowntime(TARGETS.target4, 's'),
  reached: () => ({
    value: 100 - (100 * OUTAGE_HOURS) / QUARTER_HOURS,
    errors: { year: 100 * (1 - unavailabilityFromDowntime(OUTAGE_HOURS, 'year')) },
  }),
};
