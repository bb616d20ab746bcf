/**
 * Encodes the rack and vdevs as short text for links. The rack is runs of equal disks, `6*hdd4~1*0~2*500000000000` (a
 * catalogue name, a size in bytes, or 0 for an empty slot). A vdev is its kind and slots, `raidz2.0-5~mirror.6.7`. A
 * dRAID also has its data disks and spares: `draid2_4_1.0-7`. Any role but data comes first:
 * `special.mirror.6-7~cache.stripe.8`.
 */
import { readRuns, writeRuns } from '#simulator/scenarios/run-length.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { catalogueDisks, type DesignVdev, diskCatalogue, diskSizeRange, maxRackSlots } from './design.ts';
import { allowsLayout, isData, purposes } from './purpose.ts';

export function writeRack(rack: readonly number[]): string {
  return writeRuns(rack, diskToken);
}

export function diskToken(bytes: number): string {
  return catalogueDisks.find((disk) => diskCatalogue[disk] === bytes) ?? String(bytes);
}

/** Parses a rack. Returns null if the text is invalid or exceeds a limit. */
export function readRack(text: string): readonly number[] | null {
  return readRuns(text, diskBytes, maxRackSlots);
}

export function diskBytes(word: string): number | undefined {
  const known = catalogueDisks.find((disk) => disk === word);
  if (known) return diskCatalogue[known];
  const bytes = /^\d{1,16}$/.test(word) ? Number(word) : Number.NaN;
  return bytes === 0 || (bytes >= diskSizeRange.minimum && bytes <= diskSizeRange.maximum)
    ? bytes
    : undefined;
}

export function writeVdevs(vdevs: readonly DesignVdev[]): string {
  return vdevs
    .map((vdev) => `${isData(vdev) ? '' : `${vdev.purpose}.`}${kindToken(vdev.layout)}.${runsOf(vdev.disks)}`)
    .join('~');
}

function kindToken(layout: Layout): string {
  if (layout.type === 'disk') return 'stripe';
  if (layout.type === 'mirror') return 'mirror';
  const word = `${layout.type}${layout.parity}`;
  return layout.type === 'draid' ? `${word}_${layout.data}_${layout.spares}` : word;
}

/** Formats slots, merging consecutive ones into ranges: `0-5.8` is slots 0 to 5 and slot 8. */
function runsOf(places: readonly number[]): string {
  const runs: { from: number; to: number }[] = [];
  for (const place of places) {
    const last = runs.at(-1);
    if (last && place === last.to + 1) last.to = place;
    else runs.push({ from: place, to: place });
  }
  return runs.map(({ from, to }) => (from === to ? `${from}` : `${from}-${to}`)).join('.');
}

/** Parses vdevs. Returns null if the text is invalid, or uses a disk twice or one that is not in the rack. */
export function readVdevs(text: string, rack: readonly number[]): readonly DesignVdev[] | null {
  if (text === '') return [];
  const vdevs: DesignVdev[] = [];
  for (const part of text.split('~')) {
    const purpose = purposes.slice(1).find((name) => part.startsWith(`${name}.`));
    const [word = '', ...runs] = part.split('.').slice(purpose ? 1 : 0);
    const layout = layoutOf(word);
    const disks = runs.map(placesOf);
    if (!layout || runs.length === 0 || !disks.every((places) => places !== null)) return null;
    if (purpose && !allowsLayout(purpose, layout)) return null;
    vdevs.push({ ...(purpose && { purpose }), layout, disks: disks.flat() });
  }
  const all = vdevs.flatMap(({ disks }) => disks);
  const isSound = new Set(all).size === all.length && all.every((place) => (rack[place] ?? 0) > 0);
  return isSound ? vdevs : null;
}

function layoutOf(word: string): Layout | undefined {
  if (word === 'stripe') return { type: 'disk' };
  if (word === 'mirror') return { type: 'mirror' };
  const [, type, parity, data, spares] = /^(raidz|draid)([123])(?:_(\d{1,3})_(\d{1,3}))?$/.exec(word) ?? [];
  if (type === 'raidz' && data === undefined) return { type, parity: Number(parity) };
  if (type !== 'draid' || data === undefined) return undefined;
  return { type, parity: Number(parity), data: Number(data), spares: Number(spares) };
}

function placesOf(run: string): readonly number[] | null {
  const [, from = '', to = from] = /^(\d{1,2})(?:-(\d{1,2}))?$/.exec(run) ?? [];
  if (from === '' || Number(to) < Number(from)) return null;
  return Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => Number(from) + at);
}
