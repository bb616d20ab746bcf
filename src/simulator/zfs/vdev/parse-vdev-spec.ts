/** Parses the vdev specification on a `zpool` command line (`construct_spec()` in zpool_vdev.c). */
import { type DraidRefusal, draidLayout, MAX_DRAID_PARITY } from './draid-spec.ts';
import type { Layout } from './layout.ts';
import type { AllocationClass } from './types.ts';

/** One top-level vdev, or all spares or cache devices. `D` is a device: its name, or the result of looking it up. */
export interface SpecGroup<D = string> {
  readonly purpose: AllocationClass | 'spare' | 'cache';
  readonly layout: Layout;
  readonly devices: readonly D[];
}

export type SpecRefusal =
  | { readonly rule: 'spec.too-few-devices'; readonly word: string; readonly least: number }
  | { readonly rule: 'spec.too-many-devices'; readonly word: string; readonly most: number }
  | { readonly rule: 'spec.only-once'; readonly word: string }
  | { readonly rule: 'spec.unsupported-layout'; readonly purpose: string; readonly layout: string }
  | { readonly rule: 'spec.empty' }
  | DraidRefusal;

type ParseResult<D> =
  | { readonly ok: true; readonly groups: readonly SpecGroup<D>[] }
  | { readonly ok: false; readonly refusal: SpecRefusal };

const MAX_MEMBERS = 255;
const CLASSES = ['log', 'special', 'dedup'] as const;

/**
 * Classifies a keyword; undefined for a device name. Parity must be 1 to 3 without a leading zero, so `raidz4` is a
 * device.
 */
function keywordKind(word: string): 'mirror' | 'raidz' | 'draid' | 'spare' | 'cache' | 'class' | undefined {
  if (word === 'mirror' || word === 'spare' || word === 'cache') return word;
  if (CLASSES.some((name) => name === word)) return 'class';
  if (/^raidz[123]?$/.test(word)) return 'raidz';
  const [, parity = '1'] = /^draid(\d+)?(?::.*)?$/.exec(word) ?? [undefined, '0'];
  const isParity = !parity.startsWith('0') && Number(parity) <= MAX_DRAID_PARITY;
  return isParity ? 'draid' : undefined;
}

function parityOf(word: string): number {
  return Number(/^(?:raidz|draid)(\d)/.exec(word)?.[1] ?? '1');
}

/** Minimum number of devices after this keyword. */
function minMembers(word: string): number {
  if (word === 'mirror') return 2;
  return word === 'spare' || word === 'cache' ? 1 : parityOf(word) + 1;
}

/** Validates the number of disks for a layout. Single disks always pass. */
export function sizeRefusal(layout: Layout, disks: number): SpecRefusal | undefined {
  if (layout.type === 'disk') return undefined;
  const word = layout.type === 'mirror' ? 'mirror' : `${layout.type}${layout.parity}`;
  return widthRefusal(word, disks) ?? (layout.type === 'draid' ? draidRefusalOf(layout, disks) : undefined);
}

function draidRefusalOf({ parity, data, spares }: Extract<Layout, { type: 'draid' }>, disks: number) {
  const result = draidLayout(`draid${parity}:${data}d:${spares}s`, disks);
  return result.ok ? undefined : result.refusal;
}

function widthRefusal(word: string, disks: number): SpecRefusal | undefined {
  const least = minMembers(word);
  if (disks < least) return { rule: 'spec.too-few-devices', word, least };
  const isLimited = word.startsWith('raidz') || word.startsWith('draid');
  return isLimited && disks > MAX_MEMBERS
    ? { rule: 'spec.too-many-devices', word, most: MAX_MEMBERS }
    : undefined;
}

function layoutOf(
  word: string,
  disks: number,
): { readonly ok: true; readonly layout: Layout } | { readonly ok: false; readonly refusal: SpecRefusal } {
  const refusal = widthRefusal(word, disks);
  if (refusal) return { ok: false, refusal };
  if (word.startsWith('draid')) return draidLayout(word, disks);
  if (word.startsWith('raidz')) return { ok: true, layout: { type: 'raidz', parity: parityOf(word) } };
  return { ok: true, layout: { type: word === 'mirror' ? 'mirror' : 'disk' } };
}

/** Parses the arguments after the pool name, without looking up devices. */
export function parseVdevSpecs(words: readonly string[], allowsParityMetadata = false): ParseResult<string> {
  return resolveVdevSpecs(words, (word) => word, allowsParityMetadata);
}

/**
 * Parses the arguments after the pool name and looks up each device with `find`. A group's devices are looked up
 * before their number is checked. `allowsParityMetadata` accepts RAID-Z and dRAID for special and dedup vdevs, as
 * OpenZFS does from 2.4 on.
 */
export function resolveVdevSpecs<D>(
  words: readonly string[],
  find: (word: string) => D,
  allowsParityMetadata = false,
): ParseResult<D> {
  const groups: SpecGroup<D>[] = [];
  const seen = new Set<string>();
  let purpose: AllocationClass = 'normal';
  for (let at = 0; at < words.length;) {
    const word = words[at] ?? '';
    const kind = keywordKind(word);
    at++;
    if (kind === undefined) {
      groups.push({ purpose, layout: { type: 'disk' }, devices: [find(word)] });
      continue;
    }
    if (kind === 'class' || kind === 'spare' || kind === 'cache') {
      if (seen.has(word)) return { ok: false, refusal: { rule: 'spec.only-once', word } };
      seen.add(word);
    }
    if (kind === 'class') {
      purpose = CLASSES.find((name) => name === word) ?? purpose;
      continue;
    }
    const end = words.findIndex((other, index) => index >= at && keywordKind(other) !== undefined);
    const members = words.slice(at, end < 0 ? words.length : end);
    at += members.length;
    if (kind === 'spare') purpose = 'normal';
    const refusal = allowsParityMetadata && purpose !== 'log' ? undefined : classRefusal(kind, purpose);
    if (refusal) return { ok: false, refusal };
    const devices = members.map(find);
    const layout = layoutOf(word, devices.length);
    if (!layout.ok) return layout;
    const isAuxiliary = kind === 'spare' || kind === 'cache';
    groups.push({ purpose: isAuxiliary ? kind : purpose, layout: layout.layout, devices });
  }
  return groups.length === 0 ? { ok: false, refusal: { rule: 'spec.empty' } } : { ok: true, groups };
}

/** Rejects RAID-Z and dRAID for log, special and dedup vdevs, which must be single devices or mirrors. */
function classRefusal(
  kind: 'mirror' | 'raidz' | 'draid' | 'spare' | 'cache',
  purpose: AllocationClass,
): SpecRefusal | undefined {
  const isParity = kind === 'raidz' || kind === 'draid';
  return isParity && purpose !== 'normal'
    ? { rule: 'spec.unsupported-layout', purpose, layout: kind }
    : undefined;
}
