/** The steps of a figure's story: what the reader has done, continued as in the figure's stills. */
import type { Action, Frame, Moment } from './figure.ts';

type FrameAt = (moment: Moment) => Frame;

export interface Step {
  readonly moment: Moment;
  readonly frame: Frame;
}

/** A figure that has not come to rest after so many stops is taken to run until the reader acts. */
const MOST_STOPS = 40;

/** The actions that are presses on a handle. The others set a value, and hold for the whole story. */
export const pressesOf = (actions: readonly Action[]): readonly Action[] =>
  actions.filter(({ value }) => value === undefined);

/** The stops after `from`, up to the time `until`. */
function stopsAfter(frameAt: FrameAt, from: Step, until = Number.POSITIVE_INFINITY): Step[] {
  const stops: Step[] = [];
  for (let time = from.frame.nextStop; time !== undefined && time <= until && stops.length < MOST_STOPS; ) {
    const moment = { ...from.moment, time };
    const frame = frameAt(moment);
    stops.push({ moment, frame });
    time = frame.nextStop;
  }
  return stops;
}

/** The presses that follow `done` in the last still that begins with the same ones. */
function continuation(stills: readonly Moment[], done: readonly Action[]): readonly Action[] {
  const stories = stills.map(({ actions }) => pressesOf(actions));
  const story = stories.findLast(
    (presses) => presses.length > done.length && done.every(({ name }, at) => presses[at]?.name === name),
  );
  return story?.slice(done.length) ?? [];
}

const newsOf = ({ frame: { result, detail, handles = [] } }: Step): string =>
  [result, detail, ...handles.map(({ action }) => action)].join();

/** The untouched figure, and each stop with a new sentence or handle. */
export function stepsOf(frameAt: FrameAt, stills: readonly Moment[], actions: readonly Action[]): Step[] {
  const stepAt = (moment: Moment): Step => ({ moment, frame: frameAt(moment) });
  const done = pressesOf(actions);
  let latest = stepAt({ time: 0, actions: actions.filter((action) => !done.includes(action)) });
  const steps = [latest];
  const press = (action: Action): void => {
    steps.push(...stopsAfter(frameAt, latest, action.at));
    latest = stepAt({ time: action.at, actions: [...latest.moment.actions, action] });
    if (latest.frame.nextStop === undefined) steps.push(latest);
  };
  done.forEach(press);
  for (const { name, at } of continuation(stills, done)) {
    const end = stopsAfter(frameAt, latest).at(-1) ?? latest;
    const isEndless = end.frame.nextStop !== undefined;
    const before = isEndless ? stepAt({ ...latest.moment, time: Math.max(at, latest.moment.time) }) : end;
    if (!before.frame.handles?.some(({ action }) => action === name)) break;
    press({ name, at: before.moment.time });
  }
  steps.push(...stopsAfter(frameAt, latest));
  // Of several stops that say the same, the last has the finished picture.
  return steps.filter((step, at) => {
    const next = steps[at + 1];
    return !next || at === 0 || next.moment.actions !== step.moment.actions || newsOf(next) !== newsOf(step);
  });
}

/** The index of the step whose sentence the figure shows, or else of the last one that it has passed. */
export function currentStep(steps: readonly Step[], { moment, frame }: Step): number {
  const count = moment.actions.length;
  const passed = steps.findLastIndex(
    ({ moment: { time, actions } }) =>
      actions.length < count || (actions.length === count && time <= moment.time),
  );
  const [last, next] = [steps[passed], steps[passed + 1]];
  const isUnderWay =
    next?.moment.actions.length === count &&
    (last?.moment.actions.length !== count ||
      (next.frame.result === frame.result && last.frame.result !== frame.result));
  return isUnderWay ? passed + 1 : Math.max(0, passed);
}
