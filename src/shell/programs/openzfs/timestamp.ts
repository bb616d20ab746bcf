/** `-T u` and `-T d`: the timestamp above each round of a listing. */

import { clockText, epochMsOf, wallTime } from '#simulator/os/wall-clock.ts';
import type { Process } from '../../types.ts';
import type { Invocation } from './invocation.ts';

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** Ends the command with its usage text unless the value starts with `u` or `d`. */
export function checkTimestamp(call: Invocation, value: string): void {
  if (!/^[ud]/.test(value)) call.usage();
}

/** Returns the timestamp line, or an empty string without `-T`. */
export function timestampLine(
  { ctx, host }: Pick<Process, 'ctx' | 'host'>,
  format: string | undefined,
): string {
  if (format === undefined) return '';
  if (format.startsWith('u')) return `${Math.floor(epochMsOf(ctx.world, ctx.nowMs) / 1000)}\n`;
  const time = wallTime(ctx.world, host, ctx.nowMs);
  const day = String(time.day).padStart(2);
  return `${time.weekday} ${MONTHS[time.month - 1] ?? ''} ${day} ${clockText(time)} ${time.zone} ${time.year}\n`;
}
