/** Why a command has no click path. */
import type { Statement } from './command-line.ts';

export type ShellReason = 'qdevice' | 'unknown';

export function shellReason({ source }: Statement): ShellReason {
  return /qdevice|qnetd/.test(source) ? 'qdevice' : 'unknown';
}
