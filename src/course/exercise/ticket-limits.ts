/** The number of tickets, and of causes per ticket, that a case number can encode. Stored case numbers depend on both. */

export const TICKETS_MAX = 16;

export const CAUSES_MAX = 8;
