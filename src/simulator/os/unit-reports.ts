/** Logs configuration errors and ignored settings on behalf of a service. */

import type { Context } from '../kernel/types.ts';
import type { OsWorld } from './types.ts';
import { failUnit } from './units.ts';

/** Logs why a service cannot start, and fails it without a restart. */
export function failStart(
  ctx: Context<OsWorld>,
  host: string,
  unit: string,
  lines: readonly string[],
  status = 1,
): void {
  ctx.emit('os.unit-errors', { unit, lines }, host);
  failUnit(ctx, host, unit, 'exit-code', status, 'stays-down');
}

/** Logs the settings that have no effect in the simulator, if there are any. */
export function reportIgnored(
  ctx: Context<OsWorld>,
  host: string,
  unit: string,
  settings: readonly string[],
): void {
  if (settings.length > 0) ctx.emit('os.settings-ignored', { unit, settings }, host);
}
