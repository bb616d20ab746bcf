/** Edits the outages on the timeline. */
import { hoursOf } from '#availability/notation/time-unit.ts';
import { normaliseOutages, type Outage } from '#availability/observed.ts';
import {
  type DrawnOutage,
  maximumOutages,
  snapHours,
  type TimelineSettings,
  toFieldDuration,
} from './model.ts';

/** Adds an outage, unless the list is full. */
export function addOutage(settings: TimelineSettings, outage: Outage): TimelineSettings {
  if (settings.outages.length >= maximumOutages) return settings;
  return { ...settings, outages: [...settings.outages, toDrawnOutage(settings, outage)] };
}

/** Adds an outage of four grid steps in the middle of the longest uptime. */
export function addInLongestUptime(settings: TimelineSettings): TimelineSettings {
  const recordHours = hoursOf(settings.record);
  const lengthHours = snapHours(recordHours) * 4;
  return addOutage(settings, { startHours: middleOfLongestUptime(settings, lengthHours), lengthHours });
}

export function changeOutage(
  settings: TimelineSettings,
  index: number,
  change: Partial<DrawnOutage>,
): TimelineSettings {
  return {
    ...settings,
    outages: settings.outages.map((outage, at) => (at === index ? { ...outage, ...change } : outage)),
  };
}

/**
 * Splits the longest outage in half and moves one half to the middle of the longest uptime, giving the same downtime
 * with more failures. Does nothing if there is no outage or the list is full.
 */
export function splitLongest(settings: TimelineSettings): TimelineSettings {
  const { outages } = settings;
  if (outages.length === 0 || outages.length >= maximumOutages) return settings;
  const lengths = outages.map(({ length }) => hoursOf(length));
  const index = lengths.indexOf(Math.max(...lengths));
  const half = (lengths[index] ?? 0) / 2;
  const shortened = changeOutage(settings, index, { length: toFieldDuration(half, settings.record) });
  return addOutage(shortened, { startHours: middleOfLongestUptime(shortened, half), lengthHours: half });
}

function toDrawnOutage({ record }: TimelineSettings, { startHours, lengthHours }: Outage): DrawnOutage {
  return { start: toFieldDuration(startHours, record), length: toFieldDuration(lengthHours, record) };
}

/** Start of an outage of `lengthHours` centred in the longest uptime. */
function middleOfLongestUptime({ record, outages }: TimelineSettings, lengthHours: number): number {
  const recordHours = hoursOf(record);
  const down = normaliseOutages(
    outages.map(({ start, length }) => ({ startHours: hoursOf(start), lengthHours: hoursOf(length) })),
    recordHours,
  );
  const ends = [0, ...down.map(({ startHours, lengthHours: length }) => startHours + length)];
  const starts = [...down.map(({ startHours }) => startHours), recordHours];
  const gaps = ends.map((from, index) => ({ from, length: (starts[index] ?? from) - from }));
  const longest = gaps.reduce((best, gap) => (gap.length > best.length ? gap : best));
  return Math.max(0, longest.from + (longest.length - lengthHours) / 2);
}
