/** Converts between a design and its `zpool create` command line. */

import type { Checked } from '#availability/issue.ts';
import { diskName } from '#simulator/hardware/disk-name.ts';
import { poolNameProblem } from '#simulator/zfs/names.ts';
import { parseVdevSpecs } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import { type Design, type DesignVdev, diskCatalogue, vdevKeyword } from '../pool-setup/design.ts';
import { normalizeVdevs } from '../pool-setup/edit.ts';
import { purposeOf } from '../pool-setup/purpose.ts';
import { splitCommand, typographyNotes } from './command-arguments.ts';
import { assignDisks, expandWildcard, isForeignDisk } from './command-disks.ts';
import { readOptions } from './command-options.ts';
import { type LineIssue, type LineNote, refused } from './line-issue.ts';

/** The default `recordsize`. */
const defaultRecordBytes = 128 * 1024;

/** Matches the output of `zpool status` or `zpool list`, by its first label or its column headings. */
const POOL_OUTPUT = /(?:^|\s)pool:\s|\bNAME\s+(?:STATE|SIZE)\s/;

/** Returns the command that creates this pool. */
export function writeCommand({ pool, isForced, ashift, owner, recordBytes, vdevs }: Design): string {
  const hasRecord = owner === 'file' && recordBytes !== defaultRecordBytes;
  return [
    'zpool create',
    ...(isForced ? ['-f'] : []),
    `-o ashift=${ashift}`,
    ...(hasRecord ? [`-O recordsize=${formatZfsSize(recordBytes)}`] : []),
    pool,
    ...vdevs.flatMap((vdev, at) => {
      const isNewPurpose = purposeOf(vdev) !== purposeOf(vdevs[at - 1] ?? {});
      return [isNewPurpose ? purposeOf(vdev) : [], vdevKeyword(vdev) ?? [], vdev.disks.map(diskName)].flat();
    }),
  ].join(' ');
}

/** Parses a typed command into the design, keeping its disks' sizes, kind of data and version. */
export function readCommand(line: string, design: Design): Checked<Design, LineIssue> {
  const parsed = parseCommand(line, design);
  return parsed.ok ? { ok: true, value: parsed.value.design } : parsed;
}

/** Notes on the parts of a valid command that were ignored, replaced or corrected. */
export function commandNotes(line: string, design: Design): readonly LineNote[] {
  const parsed = parseCommand(line, design);
  return parsed.ok ? parsed.value.notes.filter(({ items }) => items.length > 0) : [];
}

function parseCommand(
  line: string,
  design: Design,
): Checked<{ design: Design; notes: readonly LineNote[] }, LineIssue> {
  if (POOL_OUTPUT.test(line) && !line.includes('zpool create')) return refused({ code: 'pool-output' });
  const split = splitCommand(line);
  if (!split.ok) return split;
  const words = split.value;
  if (words.length === 0) return refused({ code: 'empty' });
  if (words[0] !== 'zpool' || words[1] !== 'create') return refused({ code: 'other-command' });
  const options = readOptions(words.slice(2));
  if (!options.ok) return options;
  const { isForced, ashift, recordBytes, ignored, rest } = options.value;
  const [pool, ...spec] = rest;
  if (pool === undefined) return refused({ code: 'no-name' });
  const name = nameIssue(pool);
  if (name) return refused(name);
  const expanded = spec.flatMap((word) => expandWildcard(word, design));
  const unmatched = expanded.find((word) => /[*?]/.test(word));
  if (unmatched) return refused({ code: 'no-such-disk', name: unmatched });
  const places = assignDisks(expanded);
  const vdevs = readVdevs(expanded, places);
  if (!vdevs.ok) return vdevs;
  const owner = recordBytes === undefined ? design.owner : 'file';
  const record = owner === 'file' ? (recordBytes ?? defaultRecordBytes) : design.recordBytes;
  const rack = withNewDisks(design.rack, vdevs.value);
  const read = { pool, isForced, ashift, owner, recordBytes: record, rack, vdevs: vdevs.value };
  const mapped = expanded
    .filter(isForeignDisk)
    .map((word) => `${word.split('/').at(-1)} → ${diskName(places.get(word) ?? 0)}`);
  const notes: LineNote[] = [
    ...typographyNotes(line),
    { code: 'ignored', items: ignored },
    { code: 'mapped', items: mapped },
  ];
  return { ok: true, value: { design: { ...design, ...read }, notes } };
}

/** Fills the empty slots that the vdevs use. A new disk has the size of another in its vdev, or else in the pool. */
function withNewDisks(rack: readonly number[], vdevs: readonly DesignVdev[]): readonly number[] {
  const filled = [...rack];
  for (const { disks } of vdevs) {
    const size = [...disks.map((slot) => rack[slot]), ...rack].find(Boolean) ?? diskCatalogue.hdd4;
    for (const slot of disks) filled[slot] ||= size;
  }
  return Array.from(filled, (bytes = 0) => bytes);
}

export function isPoolName(name: string): boolean {
  return poolNameProblem(name) === undefined && !/\s/.test(name);
}

function nameIssue(name: string): LineIssue | undefined {
  if (poolNameProblem(name)?.rule === 'name.reserved') return { code: 'reserved-name', name };
  return isPoolName(name) ? undefined : { code: 'name', name };
}

function missingDisk(name: string): LineIssue {
  return isForeignDisk(name) ? { code: 'too-long' } : { code: 'no-such-disk', name };
}

function readVdevs(
  words: readonly string[],
  places: ReadonlyMap<string, number | undefined>,
): Checked<readonly DesignVdev[], LineIssue> {
  // Whether the design's version allows parity for a special vdev is checked with its other problems.
  const spec = parseVdevSpecs(words, true);
  if (!spec.ok) return refused({ code: 'spec', refusal: spec.refusal });
  const seen = new Set<number>();
  const vdevs: DesignVdev[] = [];
  for (const { purpose, layout, devices } of spec.groups) {
    if (purpose === 'dedup') return refused({ code: 'purpose', purpose });
    const disks: number[] = [];
    for (const device of devices) {
      const place = places.get(device);
      if (place === undefined) return refused(missingDisk(device));
      if (seen.has(place)) return refused({ code: 'disk-twice', name: device });
      seen.add(place);
      disks.push(place);
    }
    vdevs.push({ ...(purpose !== 'normal' && { purpose }), layout, disks });
  }
  return { ok: true, value: normalizeVdevs(vdevs) };
}

/** Formats a power of two as a ZFS property value: `16K`, `1M`. */
function formatZfsSize(bytes: number): string {
  const units = ['', 'K', 'M', 'G', 'T'];
  let power = 0;
  while (power < units.length - 1 && bytes >= 1024 ** (power + 1)) power++;
  return `${bytes / 1024 ** power}${units[power]}`;
}
