/** Interprets a guest's status, for `qm list`, `pct list` and the API alike. */
import type { Context } from './context.ts';
import { checkHealth } from './health.ts';

/** Returns whether the guest has a process, or undefined if the status does not say. */
export function readGuestStatus(
  context: Context,
  id: number,
  status: string,
  line: number,
): boolean | undefined {
  checkHealth(context, 'guest', status, { number: line, text: `VMID ${id}: ${status}`, subject: String(id) });
  if (status === 'stopped') context.paste.stoppedAt.set(id, line);
  return status === 'unknown' ? undefined : status !== 'stopped';
}
