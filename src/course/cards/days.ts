/** Calendar days in local time. Other pages import these without the scheduler. */

/** Returns the local midnight that begins the day of `atMs`, or the day `daysLater` after it. */
export function midnight(atMs: number, daysLater = 0): number {
  const day = new Date(atMs);
  return new Date(day.getFullYear(), day.getMonth(), day.getDate() + daysLater).getTime();
}

/** Counts the calendar days between two times: 0 for the same day, 1 for the next. */
export function daysBetween(fromMs: number, toMs: number): number {
  // A day may have 23 or 25 hours.
  return Math.round((midnight(toMs) - midnight(fromMs)) / 86_400_000);
}
