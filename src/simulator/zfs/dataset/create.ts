/** Implements `zfs create` (`dsl_dataset_create_sync()`, libzfs' `zfs_create()`). */
import { zeroContent } from '../../os/files/content.ts';
import type { ObjectTree } from '../blocks/types.ts';
import type { Dataset, Encryption } from '../dataset-types.ts';
import { newGuid, type ZfsContext } from '../pool-state.ts';
import { datasetSpace } from '../space/dataset-space.ts';
import { thickReservation } from '../space/reservation.ts';
import { changeContentNow } from '../txg.ts';
import type { Pool } from '../types.ts';
import { createdGeometry, liveTopLevels } from '../vdev/tree.ts';
import { createTimeDelegations } from './delegation-keys.ts';
import { propertyValue } from './effective.ts';
import { inheritedEncryption } from './encryption-state.ts';
import { bytesLeft } from './free-space.ts';
import { newNameRefusal } from './lookup.ts';
import { mountDataset } from './mount.ts';
import { parentName } from './names.ts';
import { type DatasetResult, DONE, refuse } from './refusal.ts';
import { emptyFileTree, newObject } from './tree-change.ts';

export interface NewDataset {
  readonly name: string;
  /** The properties to set, in stored form, with numbers as exact decimals. */
  readonly properties: Readonly<Record<string, string>>;
  /** Creates a volume of this size instead of a file system. */
  readonly volumeBytes?: number;
  /** Whether a volume is created without a refreservation. */
  readonly isSparse?: boolean;
  /** The dataset's encryption; inherited from the parent when absent. */
  readonly encryption?: Encryption | 'off';
  /** `-u`: do not mount the new file system. */
  readonly isLeftUnmounted?: boolean;
}

const VOLUME_BLOCK = 16384;

/** Creates a volume's tree: a single unwritten object of the volume's size. */
function volumeTree(volumeBytes: number, blockBytes: number, nowMs: number): ObjectTree {
  const volume = newObject(1, 'volume', 0o660, nowMs);
  const content = zeroContent(volumeBytes);
  return { objects: { '': { ...volume, content, blockBytes } }, nextObjectId: 2, metadata: [] };
}

/** The refreservation of a thick volume of this size in this pool, in bytes. */
export function reservationFor(pool: Pool, volumeBytes: number, blockBytes: number, copies: number): number {
  const shapes = liveTopLevels(pool, 'normal').map(createdGeometry);
  return thickReservation({ volumeBytes, blockBytes, copies }, shapes);
}

/** Replaces `refreservation=auto` among the properties of a new volume by the size that it stands for. */
export function withAutomaticReservation(
  pool: Pool,
  name: string,
  properties: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  if (properties.refreservation !== 'auto') return properties;
  const copies = Number(properties.copies ?? propertyValue(pool, parentName(name) ?? name, 'copies'));
  const blockBytes = Number(properties.volblocksize ?? VOLUME_BLOCK);
  const reserved = reservationFor(pool, Number(properties.volsize), blockBytes, copies);
  return { ...properties, refreservation: String(reserved) };
}

function volumeProperties(pool: Pool, request: NewDataset, volumeBytes: number): Record<string, string> {
  const properties = { ...request.properties, volsize: String(volumeBytes) };
  const isThick = request.isSparse !== true && !('refreservation' in properties);
  const wanted = isThick ? { ...properties, refreservation: 'auto' } : properties;
  return withAutomaticReservation(pool, request.name, wanted);
}

/** Builds a dataset with this head and no snapshots. */
export function freshDataset(
  ctx: ZfsContext,
  pool: Pool,
  type: Dataset['type'],
  properties: Readonly<Record<string, string>>,
  head: ObjectTree,
): Dataset {
  return {
    guid: newGuid(ctx),
    type,
    createTxg: pool.txg + 1,
    createdAtMs: ctx.nowMs,
    properties,
    received: {},
    head,
    snapshots: [],
    bookmarks: [],
    isMounted: false,
  };
}

function exceedsAvailable(pool: Pool, parent: string, properties: Readonly<Record<string, string>>): boolean {
  const reserved = Math.max(Number(properties.refreservation ?? 0), Number(properties.reservation ?? 0));
  return bytesLeft(pool, parent) <= 0 || reserved > datasetSpace(pool, parent).available;
}

/** Creates a dataset and mounts it by default. The caller validates the name (`../names.ts`). */
export function createDataset(ctx: ZfsContext, host: string, pool: Pool, request: NewDataset): DatasetResult {
  const refusal = newNameRefusal(pool, request.name);
  if (refusal) return refusal;
  const parent = parentName(request.name) ?? pool.name;
  const { volumeBytes } = request;
  const isVolume = volumeBytes !== undefined;
  const properties = isVolume ? volumeProperties(pool, request, volumeBytes) : request.properties;
  const encryption =
    request.encryption === 'off' ? undefined : (request.encryption ?? inheritedEncryption(pool, parent));
  if (encryption?.isLoaded === false) return refuse({ rule: 'dataset.key-not-loaded' });
  if (exceedsAvailable(pool, parent, properties)) return refuse({ rule: 'dataset.no-space' });
  const head = isVolume
    ? volumeTree(volumeBytes, Number(properties.volblocksize ?? VOLUME_BLOCK), ctx.nowMs)
    : emptyFileTree(ctx.nowMs);
  const fresh = freshDataset(ctx, pool, isVolume ? 'volume' : 'filesystem', properties, head);
  const permissions = createTimeDelegations(pool, request.name);
  const dataset = { ...fresh, ...permissions, ...(encryption ? { encryption } : {}) };
  changeContentNow(ctx, host, pool, (datasets) => ({ ...datasets, [request.name]: dataset }));
  if (
    !isVolume &&
    request.isLeftUnmounted !== true &&
    propertyValue(pool, request.name, 'canmount') === 'on'
  ) {
    mountDataset(ctx, host, pool, request.name);
  }
  return DONE;
}
