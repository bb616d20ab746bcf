/**
 * Allocates, resizes and frees volumes on a ZFS storage, and creates base volumes and linked clones
 * (`ZFSPoolPlugin`).
 */

import { isOn } from '../../settings/values.ts';
import { cloneSnapshot, renameDataset } from '../../zfs/dataset/clone.ts';
import { createDataset } from '../../zfs/dataset/create.ts';
import { destroyDataset } from '../../zfs/dataset/destroy.ts';
import { setProperty } from '../../zfs/dataset/set.ts';
import { takeSnapshots } from '../../zfs/dataset/snapshot.ts';
import { stopWriting } from '../../zfs/guest-workload.ts';
import { destroyRefusalText, refusalText, snapshotRefusalText } from '../../zfs/texts/dataset-refusal.ts';
import type { DiskPlugin } from '../plugin.ts';
import { BASE_SNAPSHOT, hasClones, openDataset, storageDatasetOf, zfsError } from './location.ts';

const MIB = 2 ** 20;
const DEFAULT_BLOCK_BYTES = 16_384;

/** Parses a size such as `16k` into bytes. */
function sizeOf(text: string | undefined): number | undefined {
  const [, number, unit = ''] = /^(\d+)([kKmM]?)$/.exec(text ?? '') ?? [];
  if (number === undefined) return undefined;
  return Number(number) * (unit === '' ? 1 : unit.toLowerCase() === 'k' ? 1024 : MIB);
}

function lastPart(name: string): string {
  return name.slice(name.lastIndexOf('/') + 1);
}

const allocate: DiskPlugin['allocate'] = (ctx, host, storage, { name, format, sizeBytes }) => {
  const { properties } = storage;
  const location = storageDatasetOf(ctx.world, host, storage);
  if (!location) return zfsError(`cannot open '${properties.pool}': no such pool`);
  const dataset = `${location.dataset}/${name}`;
  const volblocksize = String(sizeOf(properties.blocksize) ?? DEFAULT_BLOCK_BYTES);
  const made = createDataset(ctx, host, location.pool, {
    name: dataset,
    ...(format === 'raw'
      ? { volumeBytes: sizeBytes, isSparse: isOn(properties.sparse), properties: { volblocksize } }
      : { properties: { acltype: 'posix', xattr: 'sa', refquota: String(sizeBytes) } }),
  });
  if (!made.ok) return zfsError(`cannot create '${dataset}': ${refusalText(made.refusal)}`);
  return { ok: true, value: `${storage.id}:${name}` };
};

const free: DiskPlugin['free'] = (ctx, host, volume) => {
  const opened = openDataset(ctx.world, host, volume);
  if (!opened.ok) return opened;
  const { pool, dataset } = opened.value;
  if (hasClones(opened.value))
    return { ok: false, refusal: { rule: 'volume.base-in-use', volume: volume.id } };
  stopWriting(ctx, host, dataset);
  const gone = destroyDataset(ctx, host, pool, dataset, 'children');
  if (gone.ok) return { ok: true, value: volume.id };
  return zfsError(destroyRefusalText(dataset, gone.refusal));
};

const resize: DiskPlugin['resize'] = (ctx, host, volume, sizeBytes) => {
  const opened = openDataset(ctx.world, host, volume);
  if (!opened.ok) return opened;
  const { pool, dataset } = opened.value;
  const property = volume.format === 'raw' ? 'volsize' : 'refquota';
  const set = setProperty(ctx, host, pool, dataset, property, String(sizeBytes));
  if (set.ok) return { ok: true, value: volume.id };
  return zfsError(`cannot set property for '${dataset}': ${refusalText(set.refusal)}`);
};

const makeBase: DiskPlugin['makeBase'] = (ctx, host, volume) => {
  const opened = openDataset(ctx.world, host, volume);
  if (!opened.ok) return opened;
  const { pool, dataset } = opened.value;
  const name = lastPart(dataset)
    .replace(/^vm-/, 'base-')
    .replace(/^subvol-/, 'basevol-');
  const to = dataset.slice(0, -lastPart(dataset).length) + name;
  const renamed = renameDataset(ctx, host, pool, dataset, to);
  if (!renamed.ok) return zfsError(`cannot rename '${dataset}': ${refusalText(renamed.refusal)}`);
  const taken = takeSnapshots(ctx, host, pool, [`${to}@${BASE_SNAPSHOT}`]);
  if (!taken.ok) return zfsError(snapshotRefusalText(`${to}@${BASE_SNAPSHOT}`, taken.refusal));
  return { ok: true, value: `${volume.storage}:${name}` };
};

const cloneBase: DiskPlugin['cloneBase'] = (ctx, host, base, name) => {
  const opened = openDataset(ctx.world, host, base);
  if (!opened.ok) return opened;
  const { pool, dataset } = opened.value;
  const to = dataset.slice(0, -lastPart(dataset).length) + name;
  const properties: Readonly<Record<string, string>> =
    base.format === 'subvol' ? { refquota: String(base.sizeBytes) } : {};
  const made = cloneSnapshot(ctx, host, pool, `${dataset}@${BASE_SNAPSHOT}`, to, properties);
  if (!made.ok) return zfsError(`cannot create '${to}': ${refusalText(made.refusal)}`);
  return { ok: true, value: `${base.storage}:${lastPart(dataset)}/${name}` };
};

export const zfsDisks = {
  formats: ['raw', 'subvol'],
  containerFormat: 'subvol',
  // The timeout of `zfs_wait_for_zvol_link` upstream.
  deviceTimeoutS: 300,
  busy: {
    tries: 6,
    problem: ({ properties }, name) =>
      `zfs error: cannot destroy '${properties.pool}/${name}': dataset is busy`,
  },
  allocate,
  free,
  resize,
  makeBase,
  cloneBase,
} satisfies Partial<DiskPlugin>;
