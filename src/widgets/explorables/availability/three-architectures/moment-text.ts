import { clockText } from '#i18n/duration.ts';

/** Formats a time relative to the start of a timeline: `+04:00`, `+8:04:00`, or `−00:02` for a time before it. */
export function momentText(ms: number): string {
  return `${ms < 0 ? '−' : '+'}${clockText(Math.abs(ms))}`;
}
