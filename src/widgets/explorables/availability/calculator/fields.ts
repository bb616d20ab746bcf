/** Lists the availability calculator's settings with the URL format of each, and copies and compares them by that list. */
import { readServiceHours } from '#availability/notation/service-hours.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { roundFloatNoise } from '#availability/notation/units.ts';
import {
  type CalculatorSettings,
  conventions,
  goalRange,
  MAX_DEVICES,
  monthLengths,
  soughtKinds,
  timeRange,
  yearLengths,
} from '#course/models/calculator/model.ts';
import {
  duration,
  type Format,
  ifSet,
  type LinkFields,
  oneOf,
  row,
  share,
  whole,
} from '../../../authoring.ts';

const serviceHours: Format<CalculatorSettings['service']> = {
  read: (text) => {
    const read = readServiceHours(text);
    return read.ok ? read.value : null;
  },
  write: (service) => service?.text ?? '',
};

/** The settings that decide the availability. A change to one of them is compared with the result before it. */
const FORMULA_FIELDS = {
  sought: ['find', oneOf(soughtKinds)],
  mtbf: duration(timeRange),
  mttr: duration(timeRange),
  goal: share(goalRange),
  convention: ['reading', oneOf(conventions)],
} as const;

/** Give a new setting an `ifSet` format, so that existing links stay as they are. */
export const FIELDS = {
  ...FORMULA_FIELDS,
  year: oneOf(yearLengths),
  month: ifSet(oneOf(monthLengths)),
  service: ['hours', ifSet(serviceHours)],
  devices: ifSet(whole(1, MAX_DEVICES)),
  period: ifSet(duration(timeRange)),
} as const satisfies Required<LinkFields<CalculatorSettings>>;

/** The settings that the URL stores of a baseline, the earlier result to compare with. Published links depend on them. */
const BASELINE_COLUMNS = {
  sought: FIELDS.sought[1],
  mtbf: FIELDS.mtbf,
  mttr: FIELDS.mttr,
  goal: FIELDS.goal,
  convention: FIELDS.convention[1],
  year: FIELDS.year,
};
export const baselineFormat = row<Pick<CalculatorSettings, keyof typeof BASELINE_COLUMNS>>(
  '_',
  BASELINE_COLUMNS,
);

/** Copies the settings that a table lists. */
function pick<Key extends keyof CalculatorSettings>(
  table: Record<Key, unknown>,
  settings: CalculatorSettings,
) {
  const keys = Object.keys(table) as Key[];
  return Object.fromEntries(keys.map((key) => [key, settings[key]])) as Pick<CalculatorSettings, Key>;
}

/** Returns the settings alone, without the rest of the calculator's state. */
export const settingsOf = (state: CalculatorSettings): CalculatorSettings => pick(FIELDS, state);

/** Completes a baseline with the current value of each setting that its link does not hold. */
export function completeBaseline(
  baseline: CalculatorSettings,
  current: CalculatorSettings,
): CalculatorSettings {
  return { ...settingsOf(current), ...pick(BASELINE_COLUMNS, baseline) };
}

/** `sought` is the quantity to solve for. This returns its setting, whose value is therefore unused. */
export const unusedSetting = ({ sought }: CalculatorSettings) =>
  sought === 'availability' ? 'goal' : sought;

/** Whether both calculate the availability from the same values, whatever their units. */
export function isSameCalculation(a: CalculatorSettings, b: CalculatorSettings): boolean {
  const inputs = (settings: CalculatorSettings) =>
    JSON.stringify({ ...pick(FORMULA_FIELDS, settings), [unusedSetting(settings)]: null }, (_key, value) =>
      value?.unit ? roundFloatNoise(hoursOf(value)) : value,
    );
  return inputs(a) === inputs(b);
}
