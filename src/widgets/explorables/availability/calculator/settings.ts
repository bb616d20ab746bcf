/** The calculator's examples and the URL encoding of its settings. */
import type { ServiceHours } from '#availability/downtime.ts';
import { readServiceHours } from '#availability/notation/service-hours.ts';
import { roundedDuration } from '#availability/notation/time-unit.ts';
import { meanTimes } from '#course/models/architecture/mean-times.ts';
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
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import {
  duration,
  type Format,
  linkCodec,
  oneOf,
  optional,
  row,
  share,
  whole,
} from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';
import { ARCHITECTURE_EXAMPLES, type CalculatorState, inputKey, OFFERS, settingsOf } from './comparison.ts';

/**
 * Besides the architectures, an author can start with a slow repair, with solving for the MTBF, or with times for which
 * the two definitions of MTBF give noticeably different results.
 */
const EXAMPLES = [...ARCHITECTURE_EXAMPLES, 'slow-repair', 'failover', 'conventions'] as const;
export type CalculatorPreset = (typeof EXAMPLES)[number];

function settingsFor(architecture: Architecture): CalculatorSettings {
  const { mtbfHours, mttrHours } = meanTimes(architecture);
  return {
    sought: 'availability',
    convention: 'uptime',
    mtbf: roundedDuration(mtbfHours),
    mttr: roundedDuration(mttrHours),
    goal: 0.9999,
    year: 'common',
  };
}

const server = settingsFor('single-node');

export const calculatorPresets: Readonly<Record<CalculatorPreset, CalculatorState>> = {
  server,
  'dual-node': settingsFor('dual-node'),
  ceph: { ...settingsFor('ceph'), example: 'ceph' },
  'slow-repair': { ...server, mttr: { value: 48, unit: 'h' } },
  failover: {
    ...server,
    sought: 'mtbf',
    mttr: { value: PLANNED_FAILOVER_MINUTES, unit: 'min' },
    goal: 0.99999,
  },
  conventions: { ...server, mtbf: { value: 100, unit: 'h' }, mttr: { value: 10, unit: 'h' } },
};

export function exampleOf(state: CalculatorState): CalculatorPreset | undefined {
  const matching = EXAMPLES.filter((name) => inputKey(calculatorPresets[name]) === inputKey(state));
  return matching.find((name) => name === state.example) ?? matching[0];
}

const FORMATS = {
  sought: oneOf(soughtKinds),
  mtbf: duration(timeRange),
  mttr: duration(timeRange),
  goal: share(goalRange),
  convention: oneOf(conventions),
  year: oneOf(yearLengths),
};

function ifDefined<Value>({ read, write }: Format<Value>): Format<Value | undefined> {
  return optional<Value | undefined>({ read, write: (value) => (value === undefined ? '' : write(value)) });
}

const serviceHours = optional<ServiceHours | undefined>({
  read: (text) => {
    const read = readServiceHours(text);
    return read.ok ? read.value : null;
  },
  write: (service) => service?.text ?? '',
});

/** Creates the codec that stores one calculator's settings in the URL. */
export function calculatorCodec(id: string, initial: CalculatorSettings): SettingsCodec<CalculatorState> {
  const codec = linkCodec<CalculatorState>(
    id,
    initial,
    {
      ...FORMATS,
      sought: ['find', FORMATS.sought],
      convention: ['reading', FORMATS.convention],
      month: ifDefined(oneOf(monthLengths)),
      service: ['hours', serviceHours],
      devices: ifDefined(whole(1, MAX_DEVICES)),
      period: ifDefined(duration(timeRange)),
      before: ifDefined(row<Pick<CalculatorSettings, keyof typeof FORMATS>>('_', FORMATS)),
      offer: ifDefined(oneOf(OFFERS)),
      example: ifDefined(oneOf(ARCHITECTURE_EXAMPLES)),
    },
    {
      defaults: { ...settingsOf(initial), before: undefined, offer: undefined, example: undefined },
      check: (state) => ({
        ...state,
        before: state.before && { ...state.before, month: state.month, service: state.service },
      }),
    },
  );
  return { ...codec, opening: initial };
}
