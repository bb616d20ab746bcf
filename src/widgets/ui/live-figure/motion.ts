/** Plays a figure without a reader: a slide names the moment to reach, and the actions on the way happen by themselves. */
import type { Frame, Moment } from './figure.ts';
import { sliderValue } from './time.ts';

/** A new scene stands still so long, so that the audience sees it before anything happens. */
const LEAD_IN_S = 0.8;
/** A longer story plays faster, to end while the presenter still speaks about it. */
const LONGEST_S = 7;
const SLIDING_S = 1.5;
const START: Moment = { time: 0, actions: [] };

/** The moment to draw so many seconds after the click. Undefined once the target is reached. */
export type Motion = (elapsedS: number) => Moment | undefined;

const until = ({ actions }: Moment, time: number): Moment => ({
  time,
  actions: actions.filter(({ at }) => at <= time),
});

const leadsTo = (earlier: Moment, target: Moment): boolean =>
  earlier.time < target.time &&
  earlier.actions.every(({ name, at }, index) => {
    const action = target.actions[index];
    return action?.name === name && action.at === at;
  }) &&
  target.actions.slice(earlier.actions.length).every(({ at }) => at >= earlier.time);

/** Moves each slider through its values, from where the figure starts. */
function sliding({ sliders = [] }: Frame, target: Moment, share: number): Moment {
  const actions = sliders.flatMap(({ action, values, value }) => {
    const [from, to] = [values.indexOf(value), values.indexOf(sliderValue(target, action) ?? value)];
    return { name: action, at: 0, value: values[Math.round(from + (to - from) * share)] ?? value };
  });
  return { time: 0, actions };
}

/**
 * The way to `target`. It continues from the last of the `earlier` moments that lies on it, or else begins with the
 * untouched figure. `earlier` has an entry for each stage before, which is undefined if that showed another figure.
 */
export function motionTo(
  frameAt: (moment: Moment) => Frame,
  target: Moment,
  earlier: readonly (Moment | undefined)[],
): Motion {
  const first = frameAt(START);
  const from = earlier.findLast((moment) => moment && leadsTo(moment, target));
  const spanS = target.time - (from?.time ?? 0);
  const isSliding = first.sliders !== undefined && target.time === 0;
  const durationS = isSliding ? SLIDING_S : Math.min(spanS, LONGEST_S);
  const leadInS = from && from === earlier.at(-1) ? 0 : LEAD_IN_S;
  // The scene is set up by values, such as a measured time, and by nothing that a reader would do.
  const untouched = { time: 0, actions: isSliding ? [] : target.actions.filter(({ value }) => value) };
  return (elapsedS) => {
    if (durationS === 0 || elapsedS >= leadInS + durationS) return undefined;
    if (elapsedS < leadInS) return from ?? untouched;
    const share = (elapsedS - leadInS) / durationS;
    return isSliding ? sliding(first, target, share) : until(target, target.time - spanS * (1 - share));
  };
}
