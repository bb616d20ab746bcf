/** The calculator's examples and the URL encoding of its settings. */
import { roundedDuration } from '#availability/notation/time-unit.ts';
import { meanTimes } from '#course/models/architecture/mean-times.ts';
import type { CalculatorSettings } from '#course/models/calculator/model.ts';
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { ifSet, linkCodec, oneOf, type SettingsCodec } from '../../../authoring.ts';
import { ARCHITECTURE_EXAMPLES, type CalculatorState, OFFERS } from './comparison.ts';
import { baselineFormat, completeBaseline, FIELDS, isSameCalculation } from './fields.ts';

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
  const matching = EXAMPLES.filter((name) => isSameCalculation(calculatorPresets[name], state));
  return matching.find((name) => name === state.example) ?? matching[0];
}

/** Creates the codec that stores one calculator's settings in the URL. */
export function calculatorCodec(id: string, initial: CalculatorSettings): SettingsCodec<CalculatorState> {
  const codec = linkCodec<CalculatorState>(
    id,
    initial,
    {
      ...FIELDS,
      baseline: ['before', ifSet(baselineFormat)],
      offer: ifSet(oneOf(OFFERS)),
      example: ifSet(oneOf(ARCHITECTURE_EXAMPLES)),
    },
    { check: (state) => ({ ...state, baseline: state.baseline && completeBaseline(state.baseline, state) }) },
  );
  return { ...codec, opening: initial };
}
