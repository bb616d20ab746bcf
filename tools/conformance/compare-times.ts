/**
 * Compares when real and simulated corosync formed new memberships and lost or gained quorum after an event, such as
 * a cut link. The permitted times come from `tests/recordings/quorum/README.md`.
 */
import type { Comparison } from './compare-quorum.ts';
import type { EventTimes } from './event-times.ts';
import {
  type EventKind,
  isRepeatedMembership,
  isWithin,
  membershipRangeOf,
  quorumRangeOf,
  type SecondsRange,
  startsNodes,
  type TokenSettings,
} from './timing.ts';

/**
 * Why a membership formed: in response to the event (`event`), or because the previous membership was unstable
 * (`repeat`). Undefined if its time fits neither.
 */
type Cause = 'event' | 'repeat' | undefined;

function causesOf(
  { memberships }: EventTimes,
  range: SecondsRange | undefined,
  token: TokenSettings,
): Cause[] {
  return memberships.map((seconds, index) => {
    const before = memberships[index - 1];
    if (range === undefined ? before === undefined : isWithin(range, seconds)) return 'event';
    return before !== undefined && isRepeatedMembership(seconds - before, token) ? 'repeat' : undefined;
  });
}

function count(causes: readonly Cause[], wanted: Cause): number {
  return causes.filter((cause) => cause === wanted).length;
}

/**
 * Whether the recording and the simulation formed a compatible number of memberships. Starting nodes "join in one
 * membership or in two" and there "can be one membership more" (the recordings' README), so their number may vary.
 * Repeated memberships may differ by one, because the recording ends at an arbitrary moment.
 */
function isCountCompatible(
  recorded: readonly Cause[],
  simulated: readonly Cause[],
  kind: EventKind,
): boolean {
  const [repeats, simulatedRepeats] = [count(recorded, 'repeat'), count(simulated, 'repeat')];
  const isSame = startsNodes(kind)
    ? recorded.length > 0 === simulated.length > 0
    : count(recorded, 'event') === count(simulated, 'event');
  return isSame && repeats > 0 === simulatedRepeats > 0 && Math.abs(repeats - simulatedRepeats) <= 1;
}

function line(what: string, seconds: number, isInRange: boolean): string {
  return `${what} after ${seconds.toFixed(3)} s${isInRange ? '' : ' out of range'}`;
}

function rangeLine(what: string, range: SecondsRange | undefined): string[] {
  return range === undefined ? [] : [`${what} ${range.from.toFixed(2)} to ${range.to.toFixed(2)} s`];
}

/**
 * Checks that the same changes happened, at permitted times. Memberships and quorum changes must fall within the
 * range that the recordings' README gives for the event. A later membership may instead follow the previous one by
 * the consensus timeout, as happens when rings form repeatedly.
 */
export function compareTimes(
  recorded: EventTimes,
  simulated: EventTimes,
  kind: EventKind,
  token: TokenSettings,
): Comparison {
  const range = membershipRangeOf(kind, token);
  const quorumRange = quorumRangeOf(kind, token);
  const isQuorumChangeInRange = ([what, seconds]: [string, number]): boolean =>
    quorumRange === undefined ||
    (kind.setsExpected && what === 'quorum_gained') ||
    isWithin(quorumRange, seconds);
  const text = (times: EventTimes, causes: readonly Cause[]): string =>
    [
      ...times.memberships.map((seconds, index) => line('membership', seconds, causes[index] !== undefined)),
      ...Object.entries(times.quorum).map((entry) => line(...entry, isQuorumChangeInRange(entry))),
      ...rangeLine('range', range),
      ...(quorumRange?.to === range?.to ? [] : rangeLine('range of quorum', quorumRange)),
    ].join('\n');
  const [causes, simulatedCauses] = [causesOf(recorded, range, token), causesOf(simulated, range, token)];
  const isEqual =
    Object.keys(recorded.quorum).join() === Object.keys(simulated.quorum).join() &&
    [...Object.entries(recorded.quorum), ...Object.entries(simulated.quorum)].every(isQuorumChangeInRange) &&
    ![...causes, ...simulatedCauses].includes(undefined) &&
    isCountCompatible(causes, simulatedCauses, kind);
  return { expected: text(recorded, causes), actual: text(simulated, simulatedCauses), isEqual };
}
