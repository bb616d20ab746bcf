/** Checks of ZFS datasets, volumes and snapshots, and of the ARC. */
import { reservationFor } from '#simulator/zfs/dataset/create.ts';
import { propertyValue, sizeProperty } from '#simulator/zfs/dataset/effective.ts';
import { findDatasetProperty, ownerProperty } from '#simulator/zfs/dataset-properties.ts';
import { readSize } from '#simulator/zfs/parse-size.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import { nicenum } from '#simulator/zfs/texts/nicenum.ts';
import type { World } from '../exercise.ts';
import { hasRoomKept, usedBytes } from '../facts/datasets.ts';
import {
  arcLimitBytes,
  commonSnapshots,
  isInPresentWidth,
  referencedBytes,
  snapshotBytes,
} from '../facts/pools.ts';
import { bytesSinceFirstSend, snapshotsOf } from '../facts/snapshots.ts';
import { defineCheck } from './define.ts';

/** Returns the value of a ZFS property, or undefined if the dataset does not exist. */
function propertyOf(world: World, node: string, dataset: string, property: string): string | undefined {
  const pool = poolByName(world, node, poolNameOf(dataset));
  return pool?.content.datasets[dataset] && propertyValue(pool, dataset, property);
}

/** A stored value as an admin types it for `zfs set`: `10G` or `none` instead of a number of bytes. */
function typedValue(property: string, stored: string): string {
  const values = ownerProperty(property) ? '<size> | none' : (findDatasetProperty(property)?.values ?? '');
  if (!/<size>|16M/.test(values) || !/^\d+$/.test(stored)) return stored;
  const bytes = BigInt(stored);
  if (bytes === 0n) return values.includes('none') ? 'none' : stored;
  // `zfs get` rounds, so its form serves only if it gives the same number again.
  const forms = [nicenum(bytes), `${bytes >> 30n}G`, `${bytes >> 20n}M`, `${bytes >> 10n}K`];
  const isExact = (form: string) => {
    const size = readSize(form);
    return size.ok && size.value === bytes;
  };
  return forms.find(isExact) ?? stored;
}

const exists = (world: World, node: string, dataset: string): boolean =>
  poolByName(world, node, poolNameOf(dataset))?.content.datasets[dataset] !== undefined;

/** Returns a volume's sizes in bytes. `needed` is the space that it takes when full, including parity and padding. */
function volumeOf(world: World, node: string, volume: string) {
  const pool = poolByName(world, node, poolNameOf(volume));
  if (pool?.content.datasets[volume]?.type !== 'volume') return undefined;
  const bytes = (property: string) => sizeProperty(pool, volume, property);
  const [size, block] = [bytes('volsize'), bytes('volblocksize')];
  return {
    size,
    block,
    reserved: bytes('refreservation'),
    needed: reservationFor(pool, size, block, bytes('copies')),
  };
}

export const DATASET_CHECKS = {
  'dataset-exists': defineCheck({
    parameters: { node: 'host', dataset: 'text' },
    holds: (world, { node, dataset }) => exists(world, node, dataset),
    evidence: ['zfs list'],
    isLocal: true,
  }),
  'dataset-property': defineCheck({
    parameters: { node: 'host', dataset: 'text', property: 'text', value: 'text' },
    holds: (world, { node, dataset, property, value }) =>
      propertyOf(world, node, dataset, property) === value,
    shown: ({ property = '', value = '' }) => ({ value: typedValue(property, value) }),
    evidence: ['zfs get'],
    isLocal: true,
  }),
  'dataset-holds': defineCheck({
    parameters: { node: 'host', dataset: 'text', size: 'size' },
    holds: (world, { node, dataset, size }) => referencedBytes(world, node, dataset) >= size,
    evidence: ['zfs list'],
    isLocal: true,
  }),
  'dataset-uses-less': defineCheck({
    parameters: { node: 'host', dataset: 'text', size: 'size' },
    holds: (world, { node, dataset, size }) =>
      exists(world, node, dataset) && usedBytes(world, node, dataset) < size,
    evidence: ['zfs list'],
  }),
  'space-guaranteed': defineCheck({
    parameters: { node: 'host', dataset: 'text', size: 'size', against: 'text' },
    holds: (world, { node, dataset, size, against }) => hasRoomKept(world, node, dataset, against, size),
    evidence: ['zfs get'],
  }),
  'current-width': defineCheck({
    parameters: { node: 'host', dataset: 'text' },
    holds: (world, { node, dataset }) => isInPresentWidth(world, node, dataset),
    evidence: [],
  }),
  'volume-size': defineCheck({
    parameters: { node: 'host', volume: 'text', size: 'size', block: 'size?' },
    holds: (world, { node, volume, size, block }) => {
      const found = volumeOf(world, node, volume);
      return found?.size === size && found.block === (block ?? found.block);
    },
    evidence: ['zfs get'],
    isLocal: true,
  }),
  'volume-thick': defineCheck({
    parameters: { node: 'host', volume: 'text' },
    holds: (world, { node, volume }) => {
      const found = volumeOf(world, node, volume);
      return found !== undefined && found.reserved >= found.needed;
    },
    evidence: ['zfs get'],
  }),
  'volume-thin': defineCheck({
    parameters: { node: 'host', volume: 'text' },
    holds: (world, { node, volume }) => volumeOf(world, node, volume)?.reserved === 0,
    evidence: ['zfs get'],
  }),
  'volume-overhead': defineCheck({
    parameters: { node: 'host', volume: 'text', percent: 'number' },
    holds: (world, { node, volume, percent }) => {
      const found = volumeOf(world, node, volume);
      return found !== undefined && found.needed <= found.size * (1 + percent / 100);
    },
    evidence: ['zfs get'],
  }),
  'has-snapshot': defineCheck({
    parameters: { node: 'host', dataset: 'text', size: 'size?' },
    holds: (world, { node, dataset, size }) =>
      snapshotBytes(world, node, dataset).some((bytes) => bytes >= (size ?? 0)),
    evidence: ['zfs list -t snapshot -o name,guid,refer'],
    isLocal: true,
  }),
  'snapshot-exists': defineCheck({
    parameters: { node: 'host', dataset: 'text', name: 'text' },
    holds: (world, { node, dataset, name }) =>
      snapshotsOf(world, node, dataset).some((snapshot) => snapshot.name === name),
    evidence: ['zfs list -t snapshot -o name,guid,refer'],
    isLocal: true,
  }),
  'snapshot-shared': defineCheck({
    parameters: { node: 'host', dataset: 'text', copy: 'text' },
    holds: (world, { node, dataset, copy }) => commonSnapshots(world, node, dataset, copy) > 0,
    evidence: ['zfs list -t snapshot -o name,guid,refer'],
  }),
  'snapshot-adds': defineCheck({
    parameters: { node: 'host', dataset: 'text', copy: 'text', size: 'size' },
    holds: (world, { node, dataset, copy, size }) => bytesSinceFirstSend(world, node, dataset, copy) >= size,
    evidence: ['zfs list -t snapshot -o name,guid,refer'],
  }),
  'copy-current': defineCheck({
    parameters: { node: 'host', dataset: 'text', copy: 'text' },
    holds: (world, { node, dataset, copy }) => {
      const newest = snapshotsOf(world, node, dataset).at(-1);
      return snapshotsOf(world, node, copy).some(({ guid }) => guid === newest?.guid);
    },
    evidence: ['zfs list -t snapshot -o name,guid,refer'],
  }),
  'arc-limit': defineCheck({
    parameters: { node: 'host', size: 'size' },
    holds: (world, { node, size }) => arcLimitBytes(world, node, 'now') <= size,
    evidence: ['cat /proc/spl/kstat/zfs/arcstats'],
    part: 'host',
    isLocal: true,
  }),
  'arc-limit-configured': defineCheck({
    parameters: { node: 'host', size: 'size' },
    holds: (world, { node, size }) => arcLimitBytes(world, node, 'next-boot') <= size,
    evidence: ['cat /etc/modprobe.d/zfs.conf'],
    part: 'host',
    isLocal: true,
  }),
};
