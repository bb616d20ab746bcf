/** Formats values as the Proxmox VE web interface does. */

import { fractionText } from '#shell/pve-cli/renderers.ts';
import { clockDuration } from '#simulator/migration/texts.ts';
import { bytesText } from '#simulator/os/format.ts';
import type { Cell, Value } from './panel.ts';
import type { ClusterViewTexts } from './texts.ts';

/** The placeholder for a missing value. */
export const NO_VALUE = '-';

interface Load {
  readonly cpu?: number;
  readonly maxcpu?: number;
  readonly uptime?: number;
}

/** Formats CPU usage: `1.27% of 4 CPU(s)`. */
export function cpuText({ cpu, maxcpu }: Load, text: ClusterViewTexts): string {
  if (cpu === undefined || maxcpu === undefined) return NO_VALUE;
  return text('ofCpus', { share: fractionText(cpu), count: maxcpu });
}

/** Formats used and total bytes: `3.11 GiB of 15.62 GiB`. */
export function usedOfTotalText(used: number, total: number, text: ClusterViewTexts): string {
  return text('of', { used: bytesText(used), total: bytesText(total) });
}

/** Formats usage as a percentage and in bytes: `19.91% (3.11 GiB of 15.62 GiB)`. */
export function usagePercentText(
  used: number | undefined,
  total: number | undefined,
  text: ClusterViewTexts,
): string {
  if (used === undefined || !total) return NO_VALUE;
  return `${fractionText(used / total)} (${usedOfTotalText(used, total, text)})`;
}

/** A table cell with a percentage, such as `1.3%`, and a usage bar. */
export function usageBarCell(used: number | undefined, total: number | undefined): Cell {
  if (used === undefined || !total) return NO_VALUE;
  return { text: `${((100 * used) / total).toFixed(1)}%`, share: used / total };
}

const DAY_S = 86_400;

/** Formats an uptime: `00:20:11` or `3 days 04:12:05`. */
export function uptimeText({ uptime }: Load, text: ClusterViewTexts): string {
  if (!uptime) return NO_VALUE;
  const days = Math.floor(uptime / DAY_S);
  const clock = clockDuration((uptime % DAY_S) * 1000);
  if (days === 0) return clock;
  return `${text.plural('days', days)} ${clock}`;
}

/** A "Yes" or "No" cell with its icon. */
export function yesNoCell(isYes: boolean, text: ClusterViewTexts): Value {
  return { text: text(isYes ? 'yes' : 'no'), mark: isYes ? 'available' : 'offline' };
}
