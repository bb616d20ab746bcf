/** The causes of failed failovers and lost data that no rule examines, whatever was pasted. */
import type { ClusterTexts } from './texts.ts';

const SUBJECTS = [
  'clocks',
  'mtu',
  'traffic',
  'switches',
  'firewall',
  'watchdog',
  'power',
  'cpus',
  'packages',
  'keys',
  'disks',
  'boot',
  'backups',
  'haSettings',
  'guests',
  'alerts',
  'severalFailures',
] as const;

/** Short labels, written to stand in the middle of a sentence. */
export function neverChecked(text: ClusterTexts): string[] {
  return SUBJECTS.map((subject) => text(`never.${subject}`));
}
