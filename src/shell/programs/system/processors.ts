/** Generates the content of `/proc/cpuinfo`. */
import { PROCESSORS, processorModel } from '#simulator/hardware/processors.ts';

/** BogoMIPS is twice the clock frequency in MHz. */
export const BOGOMIPS = (2 * processorModel.mhz).toFixed(2);

const { cachesKib, family, flags, mhz, model, name, stepping, vendor } = processorModel;
const { physicalAddressBits, virtualAddressBits } = processorModel;

function processorText(number: number): string {
  const rows: readonly (readonly [string, string | number])[] = [
    ['processor', number],
    ['vendor_id', vendor],
    ['cpu family', family],
    ['model', model],
    ['model name', name],
    ['stepping', stepping],
    ['cpu MHz', mhz.toFixed(3)],
    ['cache size', `${cachesKib.l3} KB`],
    ['physical id', 0],
    ['siblings', PROCESSORS],
    ['core id', number],
    ['cpu cores', PROCESSORS],
    ['apicid', 2 * number],
    ['initial apicid', 2 * number],
    ['fpu', 'yes'],
    ['fpu_exception', 'yes'],
    ['wp', 'yes'],
    ['flags', flags],
    ['bogomips', BOGOMIPS],
    ['clflush size', 64],
    ['cache_alignment', 64],
    ['address sizes', `${physicalAddressBits} bits physical, ${virtualAddressBits} bits virtual`],
    ['power management', ''],
  ];
  // Labels are padded to the second tab stop.
  const lines = rows.map(([label, value]) =>
    `${label}${label.length < 8 ? '\t\t' : '\t'}: ${value}`.trimEnd(),
  );
  return `${lines.join('\n')}\n\n`;
}

/** The contents of `/proc/cpuinfo`, with one block per processor. */
export function cpuinfoText(): string {
  return Array.from({ length: PROCESSORS }, (_, number) => processorText(number)).join('');
}
