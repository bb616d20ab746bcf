/** Functions of time, from which a figure computes its frames. */
import { mix } from '../drawings/cast/geometry.ts';
import type { Moment } from './figure.ts';

/** `momentAt(9, { cut: 1, start: 4 })` is the ninth second, after two actions in this order. */
export function momentAt(time: number, actions: Readonly<Record<string, number>> = {}): Moment {
  return { time, actions: Object.entries(actions).map(([name, at]) => ({ name, at })) };
}

/** When the reader last did this. Infinity if never, so that nothing which starts then has begun. */
export function timeOf({ actions }: Moment, name: string): number {
  return actions.findLast((action) => action.name === name)?.at ?? Number.POSITIVE_INFINITY;
}

/** `momentWith({ level: 80 })` is the start of a figure whose sliders have these values. */
export function momentWith(values: Readonly<Record<string, number>>): Moment {
  return { time: 0, actions: Object.entries(values).map(([name, value]) => ({ name, at: 0, value })) };
}

/** What the reader has set a slider to, if anything. */
export function sliderValue({ actions }: Moment, name: string): number | undefined {
  return actions.findLast((action) => action.name === name)?.value;
}

/** Rises evenly from 0 at `start` to 1 after `duration`. */
export function linear(time: number, start: number, duration: number): number {
  if (time >= start + duration) return 1;
  return time <= start ? 0 : (time - start) / duration;
}

/** Like `linear`, but starts and ends gently. */
export function eased(time: number, start: number, duration: number): number {
  const share = linear(time, start, duration);
  return share * share * (3 - 2 * share);
}

/** The first of these times that is still to come. Infinite ones are ignored. */
export function nextOf(time: number, stops: readonly number[]): number | undefined {
  const coming = stops.filter((stop) => stop > time && Number.isFinite(stop));
  return coming.length > 0 ? Math.min(...coming) : undefined;
}

/** The last of these phases that has begun, or else `first`. Each is given with its start, in order. */
export function phaseAt<const First, Phase extends string>(
  time: number,
  first: First,
  starts: Readonly<Record<Phase, number>>,
): First | Phase {
  let current: First | Phase = first;
  for (const phase in starts) if (time >= starts[phase]) current = phase;
  return current;
}

/** Converts playback time to real seconds, evenly between these pairs. It stands still before and after them. */
export function timeLapse(
  time: number,
  pairs: readonly (readonly [playback: number, real: number])[],
): number {
  const from = pairs.findLast(([playback]) => playback <= time);
  const to = pairs.find(([playback]) => playback > time);
  if (!from || !to) return (from ?? to)?.[1] ?? 0;
  return mix(from[1], to[1], linear(time, from[0], to[0] - from[0]));
}
