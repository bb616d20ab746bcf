/** Collects one pool's vdevs, sizes and properties from pasted `zpool` and `zfs` output, without deriving any value. */

import { NEW } from '#course/models/expand-pool/real-names.ts';
import type { PoolFacts } from '#course/models/pool-setup/pool-facts.ts';
import {
  byPurpose,
  type HasPurpose,
  isEssential,
  purposeProperty,
} from '#course/models/pool-setup/purpose.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import type { Line } from '../parse/line.ts';
import type { PastedPool, PastedVdev } from '../parse/paste.ts';
import { buildVdevs, isGroupName } from '../parse/vdev-tree.ts';
import { layoutOf } from '../vdev-layout.ts';
import {
  ashiftProperty,
  type BlockSizeNote,
  blockSizeNotes,
  dumpedAshifts,
  featuresOf,
} from './properties.ts';
import { type ListRow, type PoolTables, tablesOf } from './tables.ts';

export interface ShownVdev extends HasPurpose {
  readonly layout: Layout;
  /** Its name in the text, such as `mirror-0`, or that of its only disk. */
  readonly name: string;
  /** The number in that name, or `NEW`. */
  readonly id: string;
  readonly disks: readonly { readonly name: string; readonly sizeBytes: number | undefined }[];
  /** Its own SIZE and EXPANDSZ. */
  readonly rawBytes: number | undefined;
  readonly expandBytes: number | undefined;
  readonly ashift: number | undefined;
  readonly note: BlockSizeNote | undefined;
  /** The status reports an expansion of this RAIDZ. */
  readonly isExpanded: boolean;
}

export interface ShownPool
  extends Pick<PoolTables, 'pool' | 'dataset'>,
    Pick<PoolFacts, 'enabled' | 'disabled' | 'hasBlockSizeNote' | 'hasRemoved'> {
  readonly vdevs: readonly ShownVdev[];
  readonly hasStatus: boolean;
  readonly ashiftProperty: number | undefined;
  /** CAP in `zpool list`. */
  readonly allocatedPercent: number | undefined;
}

/** The pool's lines: all that its node printed, and those of its `zpool status`. */
export interface PoolLines {
  readonly all: readonly Line[];
  readonly status: readonly Line[];
  readonly isOnlyPool: boolean;
}

/** A single disk's SIZE is that of the device, while ALLOC and FREE add up to what the vdev uses of it. */
function rawBytesOf(row: ListRow | undefined, isSingle: boolean): number | undefined {
  const { sizeBytes, allocatedBytes, freeBytes } = row ?? {};
  return isSingle && allocatedBytes !== undefined && freeBytes !== undefined
    ? allocatedBytes + freeBytes
    : sizeBytes;
}

/** The rows of a vdev in `zpool list -v`. It is found by position, because `-P` and `-L` give a disk other names. */
function listedRows(rows: readonly ListRow[], vdevs: readonly PastedVdev[]) {
  const [listed, groups] = [buildVdevs(rows).vdevs, rows.filter(({ name }) => isGroupName(name))];
  const byName = new Map(rows.map((row) => [row.name, row]));
  return vdevs.map((vdev) => {
    const match = listed.filter((one) => one.class === vdev.class)[
      vdevs.filter((one) => one.class === vdev.class).indexOf(vdev)
    ];
    const disks = vdev.disks.map(
      ({ name }, at) => byName.get(name) ?? byName.get(match?.disks[at]?.name ?? ''),
    );
    const group = match && groups[listed.filter(({ type }) => type !== 'disk').indexOf(match)];
    return { own: vdev.type === 'disk' ? disks[0] : group, disks };
  });
}

/** Matches the row of a removed vdev, or the report of its removal. */
const REMOVED = /^(?:indirect-\d+ |remove: Removal of vdev \d+ copied)/;

export function shownPool(pool: PastedPool, { all, status, isOnlyPool }: PoolLines): ShownPool {
  const { rows, ...tables } = tablesOf(all, pool.name);
  const listed = listedRows(rows, pool.vdevs);
  const groupNames = (
    status.length > 0 ? status.map(({ text }) => text.split(' ')[0] ?? '') : rows.map(({ name }) => name)
  ).filter(isGroupName);
  const noted = blockSizeNotes(status);
  const dumped = dumpedAshifts(all, pool.name, isOnlyPool);
  const isUniform = new Set(dumped).size === 1;
  const vdevs = pool.vdevs.map((vdev, at): ShownVdev => {
    const { own, disks } = listed[at] ?? {};
    const name = (vdev.type === 'disk' ? vdev.disks[0]?.name : groupNames.shift()) ?? '';
    const note = vdev.disks.map((disk) => noted.get(disk.name)).find(Boolean);
    return {
      ...purposeProperty({ purpose: vdev.class === 'dedup' ? 'special' : vdev.class }),
      layout: layoutOf(vdev),
      name,
      id: (vdev.type !== 'disk' && /-(\d+)$/.exec(name)?.[1]) || NEW,
      disks: vdev.disks.map(({ name, sizeBytes }, place) => ({
        name,
        sizeBytes: own ? disks?.[place]?.sizeBytes : sizeBytes,
      })),
      rawBytes: rawBytesOf(own, vdev.type === 'disk'),
      expandBytes: own?.expandBytes,
      note,
      ashift: note?.configured ?? (isUniform ? dumped[0] : dumped[Number(/-(\d+)$/.exec(name)?.[1] ?? at)]),
      isExpanded: status.some(({ text }) => text.startsWith(`expand: expanded ${name} `)),
    };
  });
  return {
    ...tables,
    ...featuresOf(all, status, pool.name),
    // A dRAID's distributed spares are listed like disks.
    vdevs: vdevs.filter(({ name }) => !/^draid\d-\d+-\d+$/.test(name)).sort(byPurpose),
    hasStatus: status.length > 0,
    ashiftProperty: ashiftProperty(all, pool.name),
    allocatedPercent: pool.usedPercent,
    hasBlockSizeNote: vdevs.some((vdev) => isEssential(vdev) && vdev.note),
    hasRemoved: [...status.map(({ text }) => text), ...rows.map(({ name }) => `${name} `)].some((text) =>
      REMOVED.test(text),
    ),
  };
}
