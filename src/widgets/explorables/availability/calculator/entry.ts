/**
 * Applies an entry to the calculator. Of availability, MTBF and MTTR, the two that were entered last stay and the
 * third is calculated. A downtime or a position on the scale is an entry of the availability.
 */
import { type Issue, rangeIssue } from '#availability/issue.ts';
import { type Duration, hoursOf } from '#availability/notation/time-unit.ts';
import { validateRepair } from '#availability/repair.ts';
import {
  type CalculatorSettings,
  calculate,
  goalRange,
  type Sought,
  soughtKinds,
  timeRange,
} from '#course/models/calculator/model.ts';
import { shownAvailability, shownTime } from '#course/models/calculator/values.ts';
import { type CalculatorState, type Offer, withBaseline } from './comparison.ts';
import { availabilityWith, type EnteredDowntime } from './downtime-entry.ts';
import { settingsOf } from './fields.ts';

export type Entry =
  | { readonly of: 'availability'; readonly value: number; readonly downtime?: EnteredDowntime }
  | { readonly of: Offer; readonly value: Duration };

export function applyEntry(state: CalculatorState, entry: Entry): CalculatorState {
  const free = soughtKinds.find((kind) => kind !== entry.of && kind !== state.entered);
  const sought = entry.of === state.sought && free ? free : state.sought;
  const changed = { ...state, sought, [entry.of === 'availability' ? 'goal' : entry.of]: entry.value };
  const kept = sought === 'availability' ? undefined : state.downtime;
  const downtime = entry.of === 'availability' ? entry.downtime : kept;
  return { ...withBaseline(state, changed), entered: entry.of, downtime };
}

/** Changes what the entries refer to. An entered downtime stays if it still fits, and the percentage follows. */
export function applyDefinitions(
  state: CalculatorState,
  changes: Partial<CalculatorSettings>,
): CalculatorState {
  const { entered, downtime } = state;
  const changed = { ...state, ...changes };
  const goal = (downtime && availabilityWith(downtime, changed)) || state.goal;
  return { ...withBaseline(state, changed), goal, entered, downtime };
}

/** Makes `sought` the calculated quantity. The others keep the values shown; undefined if one is out of range. */
export function chooseSought(state: CalculatorState, sought: Sought): CalculatorState | undefined {
  const view = calculate(state);
  const isGoalShown = state.sought === 'availability' && view.kind === 'result';
  const goal = isGoalShown ? shownAvailability(state, view.value.unavailability) : state.goal;
  const times = { mtbf: shownTime('mtbf', state), mttr: shownTime('mttr', state) };
  if (
    rangeIssue(goal, goalRange) ||
    Object.values(times).some((time) => rangeIssue(hoursOf(time), timeRange))
  )
    return undefined;
  const downtime = sought === 'availability' ? undefined : state.downtime;
  return { ...settingsOf(state), ...times, goal, sought, entered: state.entered, downtime };
}

/** Why a time cannot be entered: it would make the repair as long as the whole cycle. */
export function entryIssue(state: CalculatorState, entry: Entry): Issue | undefined {
  const { sought, convention, mtbf, mttr } = applyEntry(state, entry);
  if (sought !== 'availability') return undefined;
  const mttrHours = hoursOf(mttr);
  const issue = validateRepair({ convention, mtbfHours: hoursOf(mtbf), mttrHours })[0]?.issue;
  return issue && entry.of === 'mtbf' ? { code: 'too-small', minimum: mttrHours, inclusive: false } : issue;
}
