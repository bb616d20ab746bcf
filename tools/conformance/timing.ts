/**
 * Defines how long corosync may take to form a new membership or change quorum after an event, such as a cut link.
 * The ranges come from "Measured times" in `tests/recordings/quorum/README.md`. Both the recorded and the simulated
 * time must be in range, which catches a wrong recorded value as well as a wrong simulation rule.
 * The ranges apply to the first membership (`new_membership` in a step's `seconds_after_event`, not
 * `new_membership_last`). According to the README, it forms 2.2 token timeouts after the last token, and quorum
 * changes with it.
 */
import type { QuorumRecording } from './recording.ts';

export interface SecondsRange {
  readonly from: number;
  readonly to: number;
}

/**
 * The margin added to each range. Recorded values can be some tenths of a second too high, because the machine was
 * shared and busy (README).
 */
const TOLERANCE_S = 0.4;

/**
 * Seconds from a kill or a cut link to the new membership, by node count and token coefficient; the extremes of all
 * runs.
 */
const TOKEN_LOSS: readonly (SecondsRange & { readonly nodes: number; readonly coefficientMs: number })[] = [
  { nodes: 2, coefficientMs: 125, from: 6.17, to: 7.43 },
  { nodes: 2, coefficientMs: 650, from: 6.25, to: 6.7 },
  { nodes: 3, coefficientMs: 125, from: 6.43, to: 7.11 },
  { nodes: 3, coefficientMs: 650, from: 7.64, to: 7.99 },
  { nodes: 4, coefficientMs: 125, from: 6.85, to: 7.42 },
  { nodes: 4, coefficientMs: 650, from: 9.05, to: 10.77 },
  { nodes: 5, coefficientMs: 125, from: 6.79, to: 8.25 },
  { nodes: 5, coefficientMs: 650, from: 10.09, to: 11.02 },
];

/** The delay after a clean stop, in which the node notifies the others immediately. */
const CLEAN_STOP: SecondsRange = { from: 0, to: 0.09 };
/** The delay after a link or a whole network is restored. */
const LINK_RESTORED: SecondsRange = { from: 0.9, to: 5.9 };
/**
 * The delay after corosync starts. It forms a membership first alone (0.35 to 1.2 s in all recordings), then with the
 * others, as after a restored link. Four or five nodes that start together need up to 8.5 s (`n4-kill`, `n5-stop`).
 */
const START: SecondsRange = { from: 0.35, to: 5.9 };
const START_TOGETHER: SecondsRange = { from: 0.35, to: 8.5 };
/** The minimum number of nodes that must start in one event for it to count as a boot of the whole cluster. */
const CLUSTER_BOOT_MIN_NODES = 3;
/** The delay when a peer and qnetd are lost together, so that both sides wait for the device before they decide. */
const PEER_AND_QNETD_LOST: SecondsRange = { from: 6.1, to: 15.5 };
/** The extra time for qnetd's answer: "quorum kept or lost 0.0 to 0.6 s after the membership". */
const DEVICE_ANSWER_S = 0.6;
/**
 * The last man standing (lms) algorithm makes a node wait while others still report an older ring, and retries after
 * a quarter of the 8 s heartbeat interval (qnetd-algo-lms.c, qnetd-client-algo-timer.c of corosync-qdevice). `q3-lms`
 * measured 2.01 to 2.42 s from the membership to the end of the device's poll after a kill, a start and a partition,
 * and 0.0 to 0.5 s after other events.
 */
const LMS_RETRY_S = 2;
/**
 * How far the gap between repeated memberships may deviate from the consensus timeout, after which an unstable ring
 * re-forms. With a timeout of 3.75 s, the recorded gaps were 3.72 to 3.86 s (`q3-lms`, `l3-crossed-links`).
 */
const REPEAT_GAP_DEVIATION: SecondsRange = { from: -0.03, to: 0.11 };

export interface TokenSettings {
  readonly nodes: number;
  readonly coefficientMs: number;
}

/** Reads the node count and token coefficient, which determine the token timeout, from a recording's corosync.conf. */
export function tokenSettings(recording: QuorumRecording): TokenSettings {
  const text = recording.config['corosync.conf'];
  const nodes = text.match(/^\s*nodeid:/gm)?.length ?? 0;
  return { nodes, coefficientMs: Number(/token_coefficient: (\d+)/.exec(text)?.[1] ?? 650) };
}

/**
 * Returns the consensus timeout by the README's formula, independently of the simulator: "token = 3000 ms + (nodes -
 * 2) x token_coefficient, consensus = 1.2 x token".
 */
function consensusS({ nodes, coefficientMs }: TokenSettings): number {
  return ((3000 + Math.max(0, nodes - 2) * coefficientMs) * 1.2) / 1000;
}

/** Whether the gap between two memberships matches the consensus timeout, as when an unstable ring re-forms. */
export function isRepeatedMembership(gapS: number, token: TokenSettings): boolean {
  return isWithin(REPEAT_GAP_DEVIATION, gapS - consensusS(token));
}

function widen({ from, to }: SecondsRange, byS: number): SecondsRange {
  return { from: Math.max(0, from - TOLERANCE_S), to: to + TOLERANCE_S + byS };
}

/** The properties of a recorded event that determine its time range. */
export interface EventKind {
  readonly actions: readonly string[];
  /** Whether the cluster has a QDevice. */
  readonly hasDevice: boolean;
  /** Whether the QDevice uses the lms algorithm. */
  readonly isLastMan: boolean;
  /** Whether a node also loses qnetd in this event. */
  readonly losesQnetd: boolean;
  /** Whether the event also sets the expected votes. Quorum is then gained when that command runs. */
  readonly setsExpected: boolean;
}

/** Whether the event starts corosync on any node. */
export function startsNodes({ actions }: EventKind): boolean {
  return actions.includes('start');
}

/** The documented range of the first membership after an event; undefined when none is given. */
export function membershipRangeOf(kind: EventKind, token: TokenSettings): SecondsRange | undefined {
  const has = (...names: readonly string[]) => names.some((name) => kind.actions.includes(name));
  const deviceS = kind.hasDevice ? DEVICE_ANSWER_S : 0;
  if (kind.losesQnetd && has('partition', 'cut-link', 'kill')) return widen(PEER_AND_QNETD_LOST, 0);
  if (has('kill', 'cut-link', 'partition')) {
    const row = TOKEN_LOSS.find(
      ({ nodes, coefficientMs }) =>
        nodes === token.nodes && (nodes === 2 || coefficientMs === token.coefficientMs),
    );
    return row && widen(row, deviceS);
  }
  if (startsNodes(kind)) {
    const starts = kind.actions.filter((action) => action === 'start').length;
    return widen(starts >= CLUSTER_BOOT_MIN_NODES ? START_TOGETHER : START, deviceS);
  }
  if (has('restore-link', 'heal')) return widen(LINK_RESTORED, deviceS);
  return has('stop') ? widen(CLEAN_STOP, deviceS) : undefined;
}

/** The documented range of a change of quorum after an event; undefined when none is given. */
export function quorumRangeOf(kind: EventKind, token: TokenSettings): SecondsRange | undefined {
  const range = membershipRangeOf(kind, token);
  const isLoss = kind.actions.some((action) => ['kill', 'cut-link', 'partition'].includes(action));
  const mayWait = isLoss && kind.isLastMan && !kind.losesQnetd;
  return range && mayWait ? { from: range.from, to: range.to + LMS_RETRY_S } : range;
}

export function isWithin({ from, to }: SecondsRange, seconds: number): boolean {
  return seconds >= from && seconds <= to;
}
