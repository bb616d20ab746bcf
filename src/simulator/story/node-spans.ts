/** Reconstructs each node's state over time from the events, for timeline charts. */
import type { World } from '../cluster.ts';
import type { SimEvent } from '../kernel/types.ts';

/** A node's state. `up`: running outside any cluster. `blocked`: running in a cluster, but without quorum. */
export type NodeState = 'off' | 'boots' | 'up' | 'blocked' | 'quorate';

export interface NodeSpan {
  readonly state: NodeState;
  /** The start of the span in virtual time. Its end, `untilAtMs`, is absent for the current span. */
  readonly sinceMs: number;
  readonly untilAtMs?: number;
}

interface NodeFlags {
  readonly power: 'off' | 'boots' | 'up';
  readonly hasCorosync: boolean;
  readonly isQuorate: boolean;
}

const INITIAL_FLAGS: NodeFlags = { power: 'off', hasCorosync: false, isQuorate: false };

function applyEvent(flags: NodeFlags, { type }: SimEvent): NodeFlags {
  switch (type) {
    case 'hardware.power-off':
      return { ...flags, power: 'off', isQuorate: false };
    case 'hardware.power-on':
      return { ...flags, power: 'boots' };
    case 'os.booted':
      return { ...flags, power: 'up' };
    case 'quorum.corosync-ready':
      return { ...flags, hasCorosync: true };
    case 'quorum.corosync-ended':
    case 'quorum.lost':
      return { ...flags, isQuorate: false };
    case 'quorum.gained':
      return { ...flags, isQuorate: true };
    default:
      return flags;
  }
}

function stateOf({ power, hasCorosync, isQuorate }: NodeFlags): NodeState {
  if (power !== 'up') return power;
  if (isQuorate) return 'quorate';
  return hasCorosync ? 'blocked' : 'up';
}

const scans = new WeakMap<readonly SimEvent[], { scanned: number; readonly found: SimEvent[] }>();

/** Each host's first event and those that can change its state. The log only grows, so each event is looked at once. */
function stateEvents(events: readonly SimEvent[]): readonly SimEvent[] {
  const scan = scans.get(events) ?? { scanned: 0, found: [] };
  scans.set(events, scan);
  const hosts = new Set(scan.found.map(({ host }) => host));
  for (; scan.scanned < events.length; scan.scanned++) {
    const event = events[scan.scanned];
    if (!event || (hosts.has(event.host) && applyEvent(INITIAL_FLAGS, event) === INITIAL_FLAGS)) continue;
    hosts.add(event.host);
    scan.found.push(event);
  }
  return scan.found;
}

/** The states of a host since the first event, oldest first and without gaps. */
export function nodeSpans({ events }: Pick<World, 'events'>, host: string): readonly NodeSpan[] {
  const changes: { state: NodeState; sinceMs: number }[] = [];
  let flags = INITIAL_FLAGS;
  for (const event of stateEvents(events)) {
    if (event.host !== host) continue;
    flags = applyEvent(flags, event);
    const state = stateOf(flags);
    const last = changes.at(-1);
    if (last?.state === state) continue;
    // Of two changes at the same instant, keep only the later.
    if (last?.sinceMs === event.atMs) changes.pop();
    changes.push({ state, sinceMs: event.atMs });
  }
  return changes.map((change, at): NodeSpan => {
    const untilAtMs = changes[at + 1]?.sinceMs;
    return untilAtMs === undefined ? change : { ...change, untilAtMs };
  });
}
