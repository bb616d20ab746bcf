/**
 * Plays a figure on a slide. The slide names a target moment, and the figure gets there without a reader: its handles
 * are pressed at their times, or its sliders move to their values.
 */
import type { Frame, Moment, Slider } from './figure.ts';
import { sliderValue } from './time.ts';

/** A new drawing stands still this long, so that the audience sees it before anything happens. */
const LEAD_IN_S = 0.8;
/** A longer story plays faster, to end while the presenter still speaks about it. */
const LONGEST_S = 7;
const SLIDING_S = 1.5;
const START: Moment = { time: 0, actions: [] };

/** The moment to draw so many seconds after the click. Undefined once the target is reached. */
export type Motion = (elapsedS: number) => Moment | undefined;

interface Animation {
  /** Shown during the lead-in. */
  readonly first: Moment;
  readonly durationS: number;
  /** `progress` runs from 0 to 1. */
  readonly momentAt: (progress: number) => Moment;
}

/** Whether `target` continues `earlier`: it is later, begins with the same actions, and adds only later ones. */
function continues(target: Moment, earlier: Moment): boolean {
  const beginsAlike = earlier.actions.every(({ name, at }, index) => {
    const action = target.actions[index];
    return action?.name === name && action.at === at;
  });
  const addedActions = target.actions.slice(earlier.actions.length);
  return earlier.time < target.time && beginsAlike && addedActions.every(({ at }) => at >= earlier.time);
}

/** Moves each slider from its initial value to the target's, through the values between them. */
function sliderAnimation(sliders: readonly Slider[], target: Moment): Animation {
  const momentAt = (progress: number): Moment => ({
    time: 0,
    actions: sliders.map(({ action, values, value }) => {
      const from = values.indexOf(value);
      const to = values.indexOf(sliderValue(target, action) ?? value);
      return { name: action, at: 0, value: values[Math.round(from + (to - from) * progress)] ?? value };
    }),
  });
  return { first: START, durationS: SLIDING_S, momentAt };
}

/** Runs the clock up to the target's time, from `resumed` or else from the beginning. */
function storyAnimation(target: Moment, resumed: Moment | undefined): Animation {
  // Values, such as a measured time, set up the drawing and hold from the beginning. Presses do not.
  const first = resumed ?? { time: 0, actions: target.actions.filter(({ value }) => value) };
  const spanS = target.time - first.time;
  const momentAt = (progress: number): Moment => {
    const time = target.time - spanS * (1 - progress);
    return { time, actions: target.actions.filter(({ at }) => at <= time) };
  };
  return { first, durationS: Math.min(spanS, LONGEST_S), momentAt };
}

/**
 * Plays up to `target`. `earlier` has the moment of each previous stage of the slide, or undefined for a stage that
 * showed another figure. A story resumes from the last of them that `target` continues.
 */
export function motionTo(
  frameAt: (moment: Moment) => Frame,
  target: Moment,
  earlier: readonly (Moment | undefined)[],
): Motion {
  const { sliders } = frameAt(START);
  const resumed = earlier.findLast((moment) => moment && continues(target, moment));
  const { first, durationS, momentAt } =
    sliders && target.time === 0 ? sliderAnimation(sliders, target) : storyAnimation(target, resumed);
  const isAlreadyShown = resumed !== undefined && resumed === earlier.at(-1);
  const leadInS = isAlreadyShown ? 0 : LEAD_IN_S;
  return (elapsedS) => {
    if (durationS === 0 || elapsedS >= leadInS + durationS) return undefined;
    return elapsedS < leadInS ? first : momentAt((elapsedS - leadInS) / durationS);
  };
}
