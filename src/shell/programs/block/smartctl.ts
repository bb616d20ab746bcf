/** `smartctl`: shows a disk's SMART data (smartmontools 7.4). */

import { disksOf } from '#simulator/hardware/disks.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { blockNode } from '../../block-devices/nodes.ts';
import { nodeNamed } from '../../block-devices/operand.ts';
import { statFile } from '../../files.ts';
import { rejectIfListed } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { formatDate } from '../core/dates.ts';
import { declareOptions, type Options, parseOptions } from '../options.ts';
import { selfTestLog, startSelfTest } from './smart-self-test.ts';
import {
  attributesText,
  dataHeading,
  healthText,
  informationText,
  type SmartDisk,
  smartDisk,
} from './smart-text.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const OPTIONS = declareOptions(
  '-a/--all',
  '-x/--xall',
  '-A/--attributes',
  '-H/--health',
  '-i/--info',
  '-d/--device=',
  '--scan',
  '-t/--test=',
  '-l/--log=',
);
const HELP = '\nUse smartctl -h to get a usage summary\n\n';
/** Bits of the exit code. */
const EXIT = { usage: 1, open: 2, command: 4, failing: 8 } as const;

function heading({ ctx, host }: Process): string {
  const kernel = kernelReleaseOf(ctx.world.os[host]).release;
  return `smartctl 7.4 2024-10-15 r5620 [x86_64-linux-${kernel}] (local build)\nCopyright (C) 2002-23, Bruce Allen, Christian Franke, www.smartmontools.org\n\n`;
}

function scan(process: Process): number {
  const disks = disksOf(process.ctx.world, process.host);
  for (const { device, isPulled } of disks) {
    if (isPulled) continue;
    const isNvme = device.startsWith('nvme');
    const path = `/dev/${isNvme ? device.replace(/n\d+$/, '') : device}`;
    process.out(`${path} -d ${isNvme ? 'nvme' : 'scsi'} # ${path}, ${isNvme ? 'NVMe' : 'SCSI'} device\n`);
  }
  return 0;
}

/** Finds the disk at a device path. An NVMe controller's path resolves to its first namespace. */
function diskOf(process: Process, typed: string): SmartDisk | undefined {
  const path = normalise(typed, process.cwd);
  const node = blockNode(process.ctx.world, process.host, `${path}n1`) ?? nodeNamed(process, typed);
  return node?.disk && smartDisk(node.disk);
}

function report(process: Process, shown: SmartDisk, options: Options): number {
  const isAll = options.has('all') || options.has('xall');
  const { startEpochMs } = process.ctx.world.kernel;
  const time = formatDate(process, startEpochMs + process.ctx.nowMs, '%a %b %e %H:%M:%S %Y %Z');
  if (isAll || options.has('info')) process.out(informationText(shown, time));
  const [withHealth, withAttributes] = [isAll || options.has('health'), isAll || options.has('attributes')];
  const withLog = options.has('log') || (isAll && shown.disk.selfTests !== undefined);
  if (withHealth || withAttributes || withLog) process.out(dataHeading(shown));
  if (withHealth) process.out(healthText(shown));
  if (withAttributes) process.out(attributesText(shown));
  if (withLog) process.out(selfTestLog(shown, process.ctx.nowMs));
  const test = options.value('test');
  if ((test === 'short' || test === 'long') && !startSelfTest(process, shown, test)) return EXIT.command;
  return shown.isFailing && (withHealth || withAttributes) ? EXIT.failing : 0;
}

const ARGUMENTS = [
  { name: 'test', known: ['short', 'long'], missing: 'conveyance force offline pending* select* vendor*' },
  {
    name: 'log',
    known: ['selftest'],
    missing:
      'background defects devstat* directory* error* farm sasphy* sataphy* sct* selective ssd xerror* xselftest*',
  },
];

function invalidArgument(options: Options): string | undefined {
  for (const { name, known, missing } of ARGUMENTS) {
    const value = options.values(name).find((each) => !known.includes(each));
    if (value === undefined) continue;
    rejectIfListed(missing, value);
    return `INVALID ARGUMENT TO -${name.charAt(0)}: ${value}`;
  }
  return undefined;
}

function runSmartctl(process: Process): number {
  const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.smartctl });
  if (parsed.ok && parsed.options.has('scan')) return scan(process);
  process.out(heading(process));
  const problem = parsed.ok ? invalidArgument(parsed.options) : parsed.message.toUpperCase();
  if (!parsed.ok || problem !== undefined) {
    process.out(`=======> ${problem}\n${HELP}`);
    return EXIT.usage;
  }
  const [typed] = parsed.options.operands;
  if (typed === undefined) {
    process.out(`ERROR: smartctl requires a device name as the final command-line argument.\n\n${HELP}`);
    return EXIT.usage;
  }
  const shown = diskOf(process, typed);
  if (shown) return report(process, shown, parsed.options);
  if (statFile(process, typed).ok) {
    process.out(
      `${typed}: Unable to detect device type\nPlease specify device type with the -d option.\n${HELP}`,
    );
    return EXIT.usage;
  }
  process.out(`Smartctl open device: ${typed} failed: No such device\n`);
  return EXIT.open;
}

export const smartctl: Program = {
  name: 'smartctl',
  directory: '/usr/sbin',
  summary: { de: 'SMART-Werte einer Disk zeigen', en: 'show the SMART health data of a disk' },
  run: (process) => syncProgram(() => runSmartctl(process)),
};
