/**
 * Extracts the times at which a node formed corosync memberships and lost or gained quorum after an event, such as a
 * cut link. Reads them from a recording of a real cluster or from the simulation.
 */
import { QUORUM_CHANGES } from './exclusions.ts';
import type { QuorumStep } from './recording.ts';
import type { ShellLab } from './shell-lab.ts';

type QuorumChange = (typeof QUORUM_CHANGES)[number];

/** The times of a node's membership and quorum changes, in seconds after the recorded event. */
export interface EventTimes {
  /** Every membership that formed on the node, in order. */
  readonly memberships: readonly number[];
  /** The first loss and the first gain of quorum. */
  readonly quorum: Readonly<Partial<Record<QuorumChange, number>>>;
}

const MEMBERSHIP_LINE = /\[TOTEM \] A new membership \(/;
const EVENT_TYPE_BY_CHANGE = { quorum_lost: 'quorum.lost', quorum_gained: 'quorum.gained' } as const;

/** Whether there was neither a new membership nor a quorum change. */
export function hasNoChanges({ memberships, quorum }: EventTimes): boolean {
  return memberships.length === 0 && Object.keys(quorum).length === 0;
}

/**
 * Reads the times from a recorded `log` step. The first and last membership appear both as log lines and in
 * `seconds_after_event`. If the two sources differ, both values count, so that an error in either is noticed.
 */
export function recordedTimes({ stdout, line_offsets, seconds_after_event }: QuorumStep): EventTimes {
  const { new_membership: first, new_membership_last: last, ...others } = seconds_after_event ?? {};
  const lines = stdout.split('\n');
  const logged = (line_offsets ?? []).filter((_, index) => MEMBERSHIP_LINE.test(lines[index] ?? ''));
  const summarized = [first, last].filter((seconds) => seconds !== undefined);
  return {
    memberships: [...new Set([...logged, ...summarized])].sort((a, b) => a - b),
    quorum: Object.fromEntries(
      QUORUM_CHANGES.flatMap((what) => (others[what] === undefined ? [] : [[what, others[what]]])),
    ),
  };
}

/** Reads the times from a simulated node's events since `fromMs`, the start of the recorded event. */
export function timesSince(lab: ShellLab, node: string, fromMs: number): EventTimes {
  const nodeEvents = lab.world.events.filter((event) => event.host === node && event.atMs >= fromMs);
  const secondsOf = (type: string): number[] =>
    nodeEvents.filter((event) => event.type === type).map((event) => (event.atMs - fromMs) / 1000);
  return {
    memberships: secondsOf('quorum.membership'),
    quorum: Object.fromEntries(
      QUORUM_CHANGES.flatMap((what) =>
        secondsOf(EVENT_TYPE_BY_CHANGE[what])
          .slice(0, 1)
          .map((seconds) => [what, seconds]),
      ),
    ),
  };
}
