/** Ticket metadata that pages can use without loading the ticket. */

export interface TicketEntry {
  readonly id: string;
  /** 1-based position, encoded in case numbers. */
  readonly position: number;
  /** One id per cause: `replication-1`, `replication-2`. */
  readonly drills: readonly string[];
}

export interface TicketSummary extends TicketEntry {
  readonly title: string;
  readonly teaser: string;
}

export function drillIdsOf(ticketId: string, causes: number): string[] {
  return Array.from({ length: causes }, (_, index) => `${ticketId}-${index + 1}`);
}
