/**
 * The settings of the architecture comparison: faults with their times as entered, and the location of the CRM
 * master.
 */
import type { Range } from '#availability/issue.ts';
import { type Duration, hoursOf } from '#availability/notation/time-unit.ts';
import {
  type FaultKind,
  type FaultPreset,
  faultKinds,
  faultPresets,
  type MasterLocation,
  masterLocations,
  presetNames,
  type Timeline,
} from '#course/three-architectures/timeline.ts';
import { duration, linkCodec, list, oneOf, row } from '../../../authoring.ts';

export interface PlannedFault {
  readonly kind: FaultKind;
  readonly at: Duration;
}

export interface ComparisonSettings {
  readonly faults: readonly PlannedFault[];
  readonly master: MasterLocation;
}

export const NO_FAULT: ComparisonSettings = { faults: [], master: 'elsewhere' };

export const faultsMax = 8;
/** The allowed times of a fault, in hours. Two days of virtual time are simulated within seconds. */
export const faultTimeRange: Range = { minimum: 0, maximum: 48 };

/** Converts seconds to minutes if that gives a whole number. */
function durationFromSeconds(atS: number): Duration {
  return atS % 60 === 0 ? { value: atS / 60, unit: 'min' } : { value: atS, unit: 's' };
}

/** Returns the settings for a fault preset. */
export function presetSettings(preset: FaultPreset): ComparisonSettings {
  const { faults, master }: Timeline = faultPresets[preset];
  return { faults: faults.map(({ kind, atS }) => ({ kind, at: durationFromSeconds(atS) })), master };
}

/** Converts the settings to the timeline to simulate. */
export function timelineOf({ faults, master }: ComparisonSettings): Timeline {
  const timed = faults.map(({ kind, at }) => ({ kind, atS: Math.round(hoursOf(at) * 3600) }));
  return { faults: timed.sort((a, b) => a.atS - b.atS), master };
}

/** Returns the preset that matches these settings; undefined for a custom timeline. */
export function presetOf(settings: ComparisonSettings): FaultPreset | undefined {
  const key = JSON.stringify(timelineOf(settings));
  return presetNames.find((name) => JSON.stringify(timelineOf(presetSettings(name))) === key);
}

/** Creates the URL codec for the settings. Example: `faults:node~4min_witness~1h,master:elsewhere`. */
export function comparisonCodec(id: string, initial: ComparisonSettings) {
  const fault = row('~', { kind: oneOf(faultKinds), at: duration(faultTimeRange, 's') });
  const codec = linkCodec(id, initial, {
    faults: list(fault, '_', faultsMax),
    master: oneOf(masterLocations),
  });
  return { ...codec, opening: NO_FAULT };
}
