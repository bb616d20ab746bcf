/** The messages of a QEMU disk mirror, which live migration and `qm disk move` share. */
import { bytesText, durationText } from '../os/format.ts';

const SECOND_MS = 1000;

/** The progress line of a disk mirror after `ms` milliseconds. */
export function mirrorLine(job: string, sent: number, total: number, ms: number): string {
  const isReady = sent === total && ms > 0;
  const percent = total === 0 ? 100 : (sent / total) * 100;
  const amount = `${bytesText(sent, 1)} of ${bytesText(total, 1)} (${percent.toFixed(2)}%)`;
  return `${job}: transferred ${amount} in ${durationText(Math.floor(ms / SECOND_MS))}${isReady ? ', ready' : ''}`;
}

/** The error of a mirror job whose target is full or gone. */
export function mirrorError(job: string): string {
  return `block job (mirror) error: ${job}: 'mirror' has been cancelled`;
}
