/** Models which layer of a storage stack detects a fault, and what the application finally reads. */
export const LAYERS = [
  'application',
  'memory',
  'fileSystem',
  'volumes',
  'controller',
  'cable',
  'disk',
] as const;
export type Layer = (typeof LAYERS)[number];

export const STACKS = ['ext4', 'zfsRaid', 'zfsHba'] as const;
export type Stack = (typeof STACKS)[number];

export const FAULTS = ['bug', 'bitFlip', 'crash', 'cache', 'transfer', 'unreadable', 'lostWrite'] as const;
export type Fault = (typeof FAULTS)[number];

export const ORIGINS: Readonly<Record<Fault, Layer>> = {
  bug: 'application',
  bitFlip: 'memory',
  crash: 'fileSystem',
  cache: 'controller',
  transfer: 'cable',
  unreadable: 'disk',
  lostWrite: 'disk',
};

/**
 * Faults that are detected in the layer where they occur: by the journal or copy-on-write, the link CRC or the sector
 * ECC.
 */
const SELF_DETECTED: readonly Fault[] = ['crash', 'transfer', 'unreadable'];

export interface Trace {
  readonly result: 'correct' | 'readError' | 'corrupt' | 'impossible';
  readonly detectedBy?: Layer;
  /** The layers that handle the bad data without noticing. */
  readonly passed: readonly Layer[];
}

/**
 * Traces a fault through the layers of a stack. Assumes a mirror of two disks and that the read goes to the affected
 * one.
 */
export function traceFault(stack: Stack, fault: Fault): Trace {
  const origin = ORIGINS[fault];
  const depth = LAYERS.indexOf(origin);
  const checksumDepth = LAYERS.indexOf('fileSystem');
  if (fault === 'cache' && stack === 'zfsHba') return { result: 'impossible', passed: [] };
  if (SELF_DETECTED.includes(fault)) return { result: 'correct', detectedBy: origin, passed: [] };
  // Data that is wrong before it is checksummed gets a valid checksum.
  if (depth < checksumDepth) return { result: 'corrupt', passed: LAYERS.filter((layer) => layer !== origin) };
  if (stack === 'ext4') return { result: 'corrupt', passed: LAYERS.slice(0, depth) };
  return {
    result: stack === 'zfsHba' ? 'correct' : 'readError',
    detectedBy: 'fileSystem',
    passed: LAYERS.slice(LAYERS.indexOf('controller'), depth),
  };
}
