/** The entries of the register, which says what "My cluster" must do with each field that it collects. */
import type { ClusterName } from './designs.ts';
import type { Edit } from './sound-clusters.ts';

interface Scope {
  /** The clusters to try; by default the pair and the Ceph trio. */
  readonly on?: readonly ClusterName[];
  /** Harmless edits that make the field appear or matter. */
  readonly given?: readonly Edit[];
}

export interface Probe extends Scope {
  /** Finds the occurrences in the command's output. A value replaces the first group, which may be empty. */
  readonly at: RegExp;
  /** Values that rule out "ok". */
  readonly bad?: readonly string[];
  /** Values that keep "ok". */
  readonly healthy?: readonly string[];
  /** Values that must alter the inventory. */
  readonly altering?: readonly string[];
}

/** Maps comma-separated field names to their probes, or to the reason why they are irrelevant. */
export type Fields = Readonly<Record<string, Probe | readonly Probe[] | string>>;
export type Register = Readonly<Record<string, Fields>>;

/** A value that no program prints. */
export const NONSENSE = 'wobbly';

/** Lists of values are separated by `|`. */
const split = (values: string): string[] => (values ? values.split('|') : []);

export function judged(at: RegExp, bad: string, healthy = '', scope: Scope = {}): Probe {
  return { at, bad: split(bad), healthy: split(healthy), ...scope };
}

/** Like `judged`, and an unknown word is bad too. */
export function state(at: RegExp, bad: string, healthy = '', scope: Scope = {}): Probe {
  return judged(at, [...split(bad), NONSENSE].join('|'), healthy, scope);
}

export function read(at: RegExp, values: string, scope: Scope = {}): Probe {
  return { at, altering: split(values), ...scope };
}

export const PAIR: Scope = { on: ['pair'] };
export const CEPH: Scope = { on: ['ceph'] };

/** The end of an output, for adding lines. */
export const END = /()(?![\s\S])/;
