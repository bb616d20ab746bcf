/**
 * Executes the steps of a ZFS recording that inject or clear faults. They are applied directly to the simulated
 * machine (`lab`), not run in its shell.
 */
import type { ReplayOutput } from '../shell-lab.ts';
import {
  clearIoFaults,
  damageBlocks,
  injectIoDelay,
  injectIoErrors,
  plugDisks,
  powerCycle,
  pullDisk,
} from './faults.ts';
import type { ZfsLab } from './lab.ts';

interface SpecialStep {
  readonly pattern: RegExp;
  /** Executes the step and returns its stdout. `args` are the pattern's capture groups. */
  readonly execute: (lab: ZfsLab, args: readonly string[]) => string;
}

function withoutOutput(act: (lab: ZfsLab, args: readonly string[]) => void): SpecialStep['execute'] {
  return (lab, args) => {
    act(lab, args);
    return '';
  };
}

const FIRST_COPY = '--first-copy';

function corruptFile(
  lab: ZfsLab,
  [dataset = '', file = '', count = '', rest = '']: readonly string[],
): string {
  const args = rest.split(' ');
  const blocks = Number(count);
  const isFirstCopyOnly = args.includes(FIRST_COPY);
  const disks = args.filter((word) => word !== FIRST_COPY);
  const totalBlocks = damageBlocks(lab, { dataset, file, blocks, disks, isFirstCopyOnly });
  return `${blocks} of ${totalBlocks} blocks overwritten\n`;
}

const SPECIAL_STEPS: readonly SpecialStep[] = [
  {
    pattern: /^echo 1 > \/sys\/block\/(\w+)\/device\/delete$/,
    execute: withoutOutput((lab, [disk = '']) => pullDisk(lab, disk)),
  },
  {
    pattern: /^rescan-disks(?:; (.+))?$/,
    execute: withoutOutput((lab, [nextCommand]) => {
      plugDisks(lab);
      if (nextCommand !== undefined) lab.type(nextCommand);
    }),
  },
  { pattern: /^reboot -f$/, execute: withoutOutput((lab) => powerCycle(lab)) },
  { pattern: /^corrupt-file (\S+) (\S+) (\d+) (.+)$/, execute: corruptFile },
  {
    pattern: /^zinject -d (\w+) -e io -T (read|write) -f (\d+) \S+$/,
    execute: withoutOutput((lab, [disk = '', type, percent]) => {
      const requests = type === 'read' ? 'read' : 'write';
      injectIoErrors(lab, { disk, requests, percent: Number(percent) });
    }),
  },
  {
    pattern: /^zinject -d (\w+) -D (\d+):\d+ \S+$/,
    execute: withoutOutput((lab, [disk = '', ms]) => injectIoDelay(lab, disk, Number(ms))),
  },
  { pattern: /^zinject -c all$/, execute: withoutOutput((lab) => clearIoFaults(lab)) },
];

export function isSpecialStep(command: string): boolean {
  return SPECIAL_STEPS.some(({ pattern }) => pattern.test(command));
}

export function runSpecialStep(lab: ZfsLab, command: string): ReplayOutput {
  const step = SPECIAL_STEPS.find(({ pattern }) => pattern.test(command));
  if (step === undefined) throw new Error(`'${command}' is no special step`);
  const [, ...args] = step.pattern.exec(command) ?? [];
  return { stdout: step.execute(lab, args), stderr: '', exit: 0 };
}
