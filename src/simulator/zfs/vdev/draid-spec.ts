/** Parses and validates a dRAID specification such as `draid2:4d:8c:1s` (`draid_config_by_type()`). */
import type { Layout } from './layout.ts';

/** Default maximum of data disks per group. */
const DEFAULT_DATA_DISKS = 8;
export const MAX_DRAID_PARITY = 3;
const [MAX_SPARES, MAX_DISKS] = [100, 255] as const;

export type DraidRefusal =
  | { readonly rule: 'draid.syntax'; readonly word: string }
  | { readonly rule: 'draid.children'; readonly required: number; readonly provided: number }
  | { readonly rule: 'draid.no-room-for-data'; readonly spares: number; readonly parity: number }
  | { readonly rule: 'draid.data'; readonly data: number; readonly most: number }
  | { readonly rule: 'draid.spares'; readonly spares: number }
  | { readonly rule: 'draid.too-many-disks'; readonly disks: number; readonly most: number };

interface DraidSpec {
  readonly parity: number;
  readonly data?: number;
  readonly spares: number;
  /** The disk count given with the `c` suffix. */
  readonly children?: number;
}

/** Parses a dRAID specification. Returns undefined if a part is not a number followed by `d`, `c` or `s`. */
function parseDraidSpec(word: string): DraidSpec | undefined {
  const [name = '', ...parts] = word.split(':');
  let read: DraidSpec = { parity: Number(name.slice('draid'.length) || '1'), spares: 0 };
  for (const part of parts) {
    const [, digits, suffix] = /^(\d+)([dcs])$/i.exec(part) ?? [];
    if (suffix === undefined) return undefined;
    const value = Number(digits);
    if (suffix.toLowerCase() === 'd') read = { ...read, data: value };
    else if (suffix.toLowerCase() === 's') read = { ...read, spares: value };
    else read = { ...read, children: value };
  }
  return read;
}

/** Data disks per group when the specification has no `d` part. */
export function defaultDraidData(disks: number, parity: number, spares: number): number {
  return Math.min(disks - spares - parity, DEFAULT_DATA_DISKS);
}

/** Returns the first rule that the layout violates with this many disks. */
function draidRefusal(
  { parity, data, spares }: Extract<Layout, { type: 'draid' }>,
  disks: number,
): DraidRefusal | undefined {
  if (disks <= spares + parity) return { rule: 'draid.no-room-for-data', spares, parity };
  const most = disks - spares - parity;
  if (data < 1 || data > most) return { rule: 'draid.data', data, most };
  if (spares > MAX_SPARES) return { rule: 'draid.spares', spares };
  return disks > MAX_DISKS ? { rule: 'draid.too-many-disks', disks, most: MAX_DISKS } : undefined;
}

/** Resolves a specification to a layout for this many disks. */
export function draidLayout(
  word: string,
  disks: number,
): { readonly ok: true; readonly layout: Layout } | { readonly ok: false; readonly refusal: DraidRefusal } {
  const read = parseDraidSpec(word);
  if (!read) return { ok: false, refusal: { rule: 'draid.syntax', word } };
  const { parity, spares, children } = read;
  if (children !== undefined && children !== disks) {
    return { ok: false, refusal: { rule: 'draid.children', required: children, provided: disks } };
  }
  const data = read.data ?? Math.max(1, defaultDraidData(disks, parity, spares));
  const layout = { type: 'draid', parity, data, spares } as const;
  const refusal = draidRefusal(layout, disks);
  return refusal ? { ok: false, refusal } : { ok: true, layout };
}
