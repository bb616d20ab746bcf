/**
 * Generates the contents of /proc/meminfo, /proc/partitions and similar files. `devices.ts` loads this module on
 * first use.
 */
import { blockNodes, flattenBlockNodes } from './block-devices/nodes.ts';
import { swapsText } from './block-devices/swap.ts';
import { arcStatisticsText } from './programs/arc/statistics.ts';
import { swapUsage } from './programs/processes/memory.ts';
import { meminfoText } from './programs/processes/memory-text.ts';
import { cpuinfoText } from './programs/system/processors.ts';
import type { ShellContext } from './types.ts';

type Report = 'partitions' | 'swaps' | 'meminfo' | 'cpuinfo' | 'arcstats';
export type ProcReports = Readonly<Record<Report, (ctx: ShellContext, host: string) => string>>;

/** Formats `/proc/partitions`, with sizes in KiB. */
function partitionsText(ctx: ShellContext, host: string): string {
  const rows = flattenBlockNodes(blockNodes(ctx.world, host)).map(({ major, minor, sizeBytes, path }) => {
    const numbers = `${String(major).padStart(4)}  ${String(minor).padStart(7)}`;
    return `${numbers} ${String(Math.floor(sizeBytes / 1024)).padStart(10)} ${path.replace('/dev/', '')}\n`;
  });
  return `major minor  #blocks  name\n\n${rows.join('')}`;
}

export const procReports: ProcReports = {
  partitions: partitionsText,
  swaps: (ctx, host) => swapsText(ctx.world, host, swapUsage(ctx.world, host).used),
  meminfo: (ctx, host) => meminfoText(ctx.world, host),
  cpuinfo: () => cpuinfoText(),
  arcstats: (ctx, host) => arcStatisticsText(ctx.world, host),
};
