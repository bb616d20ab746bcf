/**
 * Encodes and parses case numbers. A case number selects a drill and seeds its names, without revealing the cause to
 * the learner.
 */

import { CAUSES_MAX, TICKETS_MAX } from '../exercise/ticket-limits.ts';
import type { TicketEntry } from './tickets.ts';

const SLOTS = TICKETS_MAX * CAUSES_MAX;
/** Seeds in this range give six-digit case numbers. */
const FIRST_SEED = 1000;
const SEEDS = 6800;

export interface DrillCase {
  readonly number: number;
  readonly ticket: TicketEntry;
  /** Position of the cause within its ticket. */
  readonly cause: number;
  readonly drillId: string;
  readonly seed: number;
}

/**
 * Returns the seed-dependent offset that hides the drill in a case number. Do not change the formula: existing links
 * depend on it.
 */
function offsetOf(seed: number): number {
  return (Math.imul(seed, 0x9e3779b1) >>> 20) % SLOTS;
}

/** Returns a case number for a drill. `variant` is any non-negative integer and selects the seed. */
export function caseNumberOf(tickets: readonly TicketEntry[], drillId: string, variant: number): number {
  const ticket = tickets.find(({ drills }) => drills.includes(drillId));
  if (!ticket) throw new RangeError(`There is no drill '${drillId}'.`);
  const slot = (ticket.position - 1) * CAUSES_MAX + ticket.drills.indexOf(drillId);
  const seed = FIRST_SEED + (variant % SEEDS);
  return seed * SLOTS + ((slot + offsetOf(seed)) % SLOTS);
}

/**
 * Parses a case number, tolerating punctuation and spaces (`#412 907`). Returns undefined if it belongs to no drill.
 */
export function parseCase(tickets: readonly TicketEntry[], text: string): DrillCase | undefined {
  const digits = text.normalize('NFKC').replace(/[\s#.,-]/g, '');
  if (!/^\d{6}$/.test(digits)) return undefined;
  const number = Number(digits);
  const seed = Math.floor(number / SLOTS);
  if (seed < FIRST_SEED || seed >= FIRST_SEED + SEEDS) return undefined;
  const slot = (number - offsetOf(seed)) % SLOTS;
  const ticket = tickets.find(({ position }) => position - 1 === Math.floor(slot / CAUSES_MAX));
  const cause = slot % CAUSES_MAX;
  const drillId = ticket?.drills[cause];
  return ticket && drillId ? { number, ticket, cause, drillId, seed } : undefined;
}
