/** Builds a node's Summary page: its resource usage, CPU model and versions. */
import { type Context, isAtLeast } from '#course/web-interface/action.ts';
import { nodeStatus } from '#shell/api/node-status.ts';
import { type Cell, factsTable, type Part } from '../../panel.ts';
import { cpuText, uptimeText, usagePercentText } from '../../values.ts';

export function summaryParts(context: Context): Part[] {
  const { world, text, node } = context;
  const { cpu, cpuinfo, memory, rootfs, swap, uptime, pveversion, ...status } = nodeStatus(world, node);
  const { sysname, release, version } = status['current-kernel'];
  const usage = ({ used, total }: { used: number; total: number }): Cell =>
    total === 0 ? 'N/A' : { text: usagePercentText(used, total, text), share: used / total };
  return [
    factsTable(`${node} (${text('uptime')}: ${uptimeText({ uptime }, text)})`, [
      [text('cpuUsage'), { text: cpuText({ cpu, maxcpu: cpuinfo.cpus }, text), share: cpu }],
      [text('ramUsage'), usage(memory)],
      [text('hdSpace'), usage(rootfs)],
      [text('swapUsage'), usage(swap)],
      ['CPU(s)', text('processors', { count: cpuinfo.cpus, model: cpuinfo.model })],
      [text('kernelVersion'), `${sysname} ${release} ${version}`],
      [text(isAtLeast(context, '8') ? 'managerVersion' : 'pveManagerVersion'), pveversion],
    ]),
  ];
}
