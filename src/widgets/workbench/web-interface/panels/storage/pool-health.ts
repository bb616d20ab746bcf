import type { Mark } from '../../marks.ts';
import type { Cell } from '../../panel.ts';

const HEALTH: Readonly<Record<string, Mark>> = {
  ONLINE: 'online',
  AVAIL: 'online',
  INUSE: 'online',
  DEGRADED: 'warning',
  REMOVED: 'warning',
};

/** A table cell with a ZFS pool's or device's state and the matching status icon; empty if there is no state. */
export function healthCell(state: string): Cell {
  return state && { text: state, mark: HEALTH[state] ?? 'offline' };
}
