/**
 * Applies an entry to the calculator. Of availability, MTBF and MTTR, the two that were entered last stay and the
 * third is calculated. A downtime or a position on the scale is an entry of the availability.
 */
import type { Issue } from '../../../../availability/issue.ts';
import { type Duration, hoursOf } from '../../../../availability/notation/time-unit.ts';
import { validateRepair } from '../../../../availability/repair.ts';
import { soughtKinds } from '../../../../course/models/calculator.ts';
import { type CalculatorState, type Offer, withBaseline } from './comparison.ts';

export type Entry =
  | { readonly of: 'availability'; readonly value: number }
  | { readonly of: Offer; readonly value: Duration };

export function applyEntry(state: CalculatorState, entry: Entry): CalculatorState {
  const free = soughtKinds.find((kind) => kind !== entry.of && kind !== state.entered);
  const sought = entry.of === state.sought && free ? free : state.sought;
  const changed = { ...state, sought, [entry.of === 'availability' ? 'goal' : entry.of]: entry.value };
  return { ...withBaseline(state, changed), entered: entry.of };
}

/** Why a time cannot be entered: it would make the repair as long as the whole cycle. */
export function entryIssue(state: CalculatorState, entry: Entry): Issue | undefined {
  const { sought, convention, mtbf, mttr } = applyEntry(state, entry);
  if (sought !== 'availability') return undefined;
  const mttrHours = hoursOf(mttr);
  const issue = validateRepair({ convention, mtbfHours: hoursOf(mtbf), mttrHours })[0]?.issue;
  return issue && entry.of === 'mtbf' ? { code: 'too-small', minimum: mttrHours, inclusive: false } : issue;
}
