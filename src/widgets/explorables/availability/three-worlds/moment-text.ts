/** Formats a time relative to the start of a timeline. */
import { clockText } from '../../../../i18n/duration.ts';

/** `+04:00` or `+8:04:00`; `−00:02` for a time before the start. */
export function momentText(ms: number): string {
  return `${ms < 0 ? '−' : '+'}${clockText(Math.abs(ms))}`;
}
