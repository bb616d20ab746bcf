/** Moments of a timeline, counted from its beginning. */
import { clockText } from '../../../workbench/scene/clock-text.ts';

/** `+04:00`, `+8:04:00`; `−00:02` for what happened shortly before. */
export function momentText(ms: number): string {
  return `${ms < 0 ? '−' : '+'}${clockText(Math.abs(ms))}`;
}
