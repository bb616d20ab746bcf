/**
 * Lists the steps that a figure's controls go through. A stop is a time at which the picture has something to show.
 * After the reader's own presses, the steps continue with those that lead to the figure's stills (its printed frames).
 *
 *   time     0 ── reader's press ── stop ── stop ── stop ── still's press ── stop
 *   caption  A                      B       B       C                        D
 *   step     0                              1       2                        3
 */
import type { Action, Frame, Moment } from './figure.ts';

type FrameAt = (moment: Moment) => Frame;

export interface Step {
  readonly moment: Moment;
  readonly frame: Frame;
}

/** A figure that has not come to rest after so many stops is taken to run until the reader acts. */
const STOPS_MAX = 40;

/** The actions that are presses on a handle. The others set a value, and hold for all steps. */
export const pressesOf = (actions: readonly Action[]): readonly Action[] =>
  actions.filter(({ value }) => value === undefined);

/** The stops after `from`, up to the time `until`. */
function stopsAfter(frameAt: FrameAt, from: Step, until = Number.POSITIVE_INFINITY): Step[] {
  const stops: Step[] = [];
  for (let time = from.frame.nextStop; time !== undefined && time <= until && stops.length < STOPS_MAX;) {
    const moment = { ...from.moment, time };
    const frame = frameAt(moment);
    stops.push({ moment, frame });
    time = frame.nextStop;
  }
  return stops;
}

/** The presses that follow `done` in the last still that begins with the same ones. */
function remainingPresses(stills: readonly Moment[], done: readonly Action[]): readonly Action[] {
  const continuesDone = (presses: readonly Action[]): boolean =>
    presses.length > done.length && done.every(({ name }, at) => presses[at]?.name === name);
  const presses = stills.map(({ actions }) => pressesOf(actions)).findLast(continuesDone);
  return presses?.slice(done.length) ?? [];
}

const captionAndHandles = ({ frame: { result, detail, handles = [] } }: Step): string =>
  [result, detail, ...handles.map(({ action }) => action)].join();

/** Whether `next` says and offers the same as `step`, without a press in between. */
const isRepeatedBy = (step: Step, next: Step | undefined): boolean =>
  next?.moment.actions === step.moment.actions && captionAndHandles(next) === captionAndHandles(step);

/** The untouched figure, and each stop with a new caption or handle. */
export function stepsOf(frameAt: FrameAt, stills: readonly Moment[], actions: readonly Action[]): Step[] {
  const stepAt = (moment: Moment): Step => ({ moment, frame: frameAt(moment) });
  const done = pressesOf(actions);
  let latest = stepAt({ time: 0, actions: actions.filter((action) => !done.includes(action)) });
  const steps = [latest];
  // Adds the stops before the press, and goes on from there. A press that sets nothing in motion is a step itself.
  const press = (action: Action): void => {
    steps.push(...stopsAfter(frameAt, latest, action.at));
    latest = stepAt({ time: action.at, actions: [...latest.moment.actions, action] });
    if (latest.frame.nextStop === undefined) steps.push(latest);
  };
  done.forEach(press);
  // A still's press comes when the figure is at rest. If it never is, the press keeps its time in the still.
  for (const { name, at } of remainingPresses(stills, done)) {
    const end = stopsAfter(frameAt, latest).at(-1) ?? latest;
    const isEndless = end.frame.nextStop !== undefined;
    const before = isEndless ? stepAt({ ...latest.moment, time: Math.max(at, latest.moment.time) }) : end;
    if (!before.frame.handles?.some(({ action }) => action === name)) break;
    press({ name, at: before.moment.time });
  }
  steps.push(...stopsAfter(frameAt, latest));
  // Of several stops that say the same, the last has the finished picture.
  return steps.filter((step, at) => at === 0 || !isRepeatedBy(step, steps[at + 1]));
}

/** The index of the step whose caption the figure shows, or else of the last one that it has passed. */
export function currentStep(steps: readonly Step[], { moment, frame }: Step): number {
  const hasFewerActions = (step: Step): boolean => step.moment.actions.length < moment.actions.length;
  const hasSameActions = (step: Step): boolean => step.moment.actions.length === moment.actions.length;
  const passed = steps.findLastIndex(
    (step) => hasFewerActions(step) || (hasSameActions(step) && step.moment.time <= moment.time),
  );
  const [last, next] = [steps[passed], steps[passed + 1]];
  if (!next || !hasSameActions(next)) return Math.max(0, passed);
  const isFirstAfterAction = !last || hasFewerActions(last);
  const showsNextCaption = frame.result === next.frame.result && frame.result !== last?.frame.result;
  return isFirstAfterAction || showsNextCaption ? passed + 1 : passed;
}
