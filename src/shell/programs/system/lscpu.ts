/**
 * `lscpu`: describes the processors (util-linux 2.41). It prints indented sections on a terminal and a flat list in a
 * pipe.
 */
import { PROCESSORS, processorModel } from '#simulator/hardware/processors.ts';
import { syncGnuProgram } from '../core/gnu.ts';
import { BOGOMIPS } from './processors.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

interface Line {
  readonly label: string;
  /** Absent for a section heading. */
  readonly value?: string | number;
  readonly depth?: number;
  /** A longer label for output without sections. */
  readonly plainLabel?: string;
}

const LIST = PROCESSORS > 1 ? `0-${PROCESSORS - 1}` : '0';

/** Formats the total size of a cache level, such as `192 KiB (4 instances)` or `2 MiB (4 instances)`. */
function cacheText(kib: number, count: number): string {
  const sum = kib * count;
  const size = sum >= 1024 ? `${sum / 1024} MiB` : `${sum} KiB`;
  return `${size} (${count} instance${count === 1 ? '' : 's'})`;
}

function cache(label: string, kib: number, count: number): Line {
  return { label, plainLabel: `${label} cache`, value: cacheText(kib, count), depth: 1 };
}

function linesOf(): readonly Line[] {
  const { cachesKib, physicalAddressBits, virtualAddressBits, ...model } = processorModel;
  return [
    { label: 'Architecture', value: 'x86_64' },
    { label: 'CPU op-mode(s)', value: '32-bit, 64-bit', depth: 1 },
    {
      label: 'Address sizes',
      value: `${physicalAddressBits} bits physical, ${virtualAddressBits} bits virtual`,
      depth: 1,
    },
    { label: 'Byte Order', value: 'Little Endian', depth: 1 },
    { label: 'CPU(s)', value: PROCESSORS },
    { label: 'On-line CPU(s) list', value: LIST, depth: 1 },
    { label: 'Vendor ID', value: model.vendor },
    { label: 'Model name', value: model.name, depth: 1 },
    { label: 'CPU family', value: model.family, depth: 2 },
    { label: 'Model', value: model.model, depth: 2 },
    { label: 'Thread(s) per core', value: 1, depth: 2 },
    { label: 'Core(s) per socket', value: PROCESSORS, depth: 2 },
    { label: 'Socket(s)', value: 1, depth: 2 },
    { label: 'Stepping', value: model.stepping, depth: 2 },
    { label: 'CPU(s) scaling MHz', value: `${Math.round((100 * model.mhz) / model.mhzTo)}%`, depth: 2 },
    { label: 'CPU max MHz', value: model.mhzTo.toFixed(4), depth: 2 },
    { label: 'CPU min MHz', value: model.mhzFrom.toFixed(4), depth: 2 },
    { label: 'BogoMIPS', value: BOGOMIPS, depth: 2 },
    { label: 'Flags', value: model.flags, depth: 2 },
    { label: 'Virtualization features' },
    { label: 'Virtualization', value: 'VT-x', depth: 1 },
    { label: 'Caches (sum of all)' },
    cache('L1d', cachesKib.l1d, PROCESSORS),
    cache('L1i', cachesKib.l1i, PROCESSORS),
    cache('L2', cachesKib.l2, PROCESSORS),
    cache('L3', cachesKib.l3, 1),
    { label: 'NUMA' },
    { label: 'NUMA node(s)', value: 1, depth: 1 },
    { label: 'NUMA node0 CPU(s)', value: LIST, depth: 1 },
  ];
}

export const lscpu = syncGnuProgram(
  {
    name: 'lscpu',
    missing: UNSIMULATED.lscpu,
    synopsis: '[options]',
    summary: { de: 'Angaben zur CPU zeigen', en: 'show information about the CPU' },
    complete: () => [],
  },
  (process) => {
    const lines = linesOf().filter(({ value }) => process.isTty || value !== undefined);
    const cells = lines.map(({ label, plainLabel = label, value = '', depth = 0 }) => {
      const name = process.isTty ? `${'  '.repeat(depth)}${label}:` : `${plainLabel}:`;
      return [name, String(value)] as const;
    });
    const width = Math.max(...cells.map(([name]) => name.length)) + 1;
    for (const [name, value] of cells) process.out(`${name.padEnd(width)}${value}\n`);
    return 0;
  },
);
