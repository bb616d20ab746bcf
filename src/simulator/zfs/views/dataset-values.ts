/** Computes the property values of datasets, snapshots and bookmarks (`zfs_prop_get()`). */
import { effectiveValue, mountpointOf, type PropertySource } from '../dataset/effective.ts';
import { clonesOf, snapshotOf } from '../dataset/lookup.ts';
import { isWrittenSince, type OwnerProperty, ownerProperty } from '../dataset-properties.ts';
import type { DatasetProperty } from '../dataset-property-kinds.ts';
import type { Dataset, Snapshot } from '../dataset-types.ts';
import { objectSetId } from '../object-set.ts';
import { datasetSpace } from '../space/dataset-space.ts';
import { referencedSpace, snapshotUsed, spaceBornAfter } from '../space/tree-space.ts';
import { type DatasetHandle, datasetNameOf } from './dataset-handle.ts';
import { countedTree, ownerSpace } from './owner-space.ts';
import type { PlainValue, SourcedValue } from './plain-value.ts';

const NO_SOURCE: PropertySource = { kind: 'none' };
const UNCOUNTED: SourcedValue = { value: { kind: 'limit' }, source: { kind: 'default' } };

function computed(value: PlainValue): SourcedValue {
  return { value, source: NO_SOURCE };
}

const bytes = (value: number): SourcedValue => computed({ kind: 'bytes', value });
const number = (value: number): SourcedValue => computed({ kind: 'number', value });
const exact = (text: string): SourcedValue => computed({ kind: 'exact', text });
const word = (text: string): SourcedValue => computed({ kind: 'word', text });

function ratio(value: number): SourcedValue {
  return computed({ kind: 'ratio', hundredths: Math.floor(value * 100 + 1e-9) });
}

function originOf({ pool, dataset }: DatasetHandle): Snapshot | undefined {
  return dataset.origin === undefined ? undefined : snapshotOf(pool, dataset.origin);
}

/** Transaction group of the snapshot before this one, or of the origin. */
function previousTxg(handle: DatasetHandle, before?: Snapshot): number {
  const { snapshots } = handle.dataset;
  const index = before ? snapshots.indexOf(before) : snapshots.length;
  return snapshots[index - 1]?.createTxg ?? originOf(handle)?.createTxg ?? 0;
}

type Computation<T> = (handle: T) => SourcedValue | undefined;
type Live = DatasetHandle & { readonly type: 'filesystem' | 'volume' };
type OfSnapshot = DatasetHandle & { readonly type: 'snapshot' };
type OfBookmark = DatasetHandle & { readonly type: 'bookmark' };

const space = ({ pool, name }: Live) => datasetSpace(pool, name);

const LIVE: Readonly<Record<string, Computation<Live>>> = {
  creation: ({ dataset }) => computed({ kind: 'moment', atMs: dataset.createdAtMs, hasSeconds: false }),
  used: (handle) => bytes(space(handle).used),
  available: (handle) => bytes(space(handle).available),
  referenced: (handle) => bytes(space(handle).referenced),
  compressratio: (handle) => ratio(space(handle).compressRatio),
  refcompressratio: (handle) => ratio(space(handle).referencedRatio),
  mounted: ({ dataset }) => word(dataset.isMounted ? 'yes' : 'no'),
  origin: ({ dataset }) => (dataset.origin === undefined ? undefined : word(dataset.origin)),
  createtxg: ({ dataset }) => exact(String(dataset.createTxg)),
  guid: ({ dataset }) => exact(dataset.guid),
  usedbysnapshots: (handle) => bytes(space(handle).usedBySnapshots),
  usedbydataset: (handle) => bytes(space(handle).usedByDataset),
  usedbychildren: (handle) => bytes(space(handle).usedByChildren),
  usedbyrefreservation: (handle) => bytes(space(handle).usedByRefreservation),
  objsetid: ({ pool, dataset }) => exact(String(objectSetId(pool, dataset, dataset.createTxg))),
  written: (handle) => number(spaceBornAfter(handle.dataset.head, previousTxg(handle)).chargedBytes),
  logicalused: (handle) => number(space(handle).logicalUsed),
  logicalreferenced: (handle) => number(space(handle).logicalReferenced),
  filesystem_count: () => UNCOUNTED,
  snapshot_count: () => UNCOUNTED,
  receive_resume_token: ({ dataset }) => (dataset.resume ? word(dataset.resume.token) : undefined),
  snapshots_changed: ({ dataset }) => {
    const last = dataset.snapshots.at(-1);
    return last && computed({ kind: 'moment', atMs: last.createdAtMs, hasSeconds: true });
  },
};

const OF_SNAPSHOT: Readonly<Record<string, Computation<OfSnapshot>>> = {
  creation: ({ snapshot }) => computed({ kind: 'moment', atMs: snapshot.createdAtMs, hasSeconds: false }),
  used: ({ dataset, snapshot }) => bytes(snapshotUsed(dataset, snapshot)),
  referenced: ({ snapshot }) => bytes(referencedSpace(snapshot.tree).chargedBytes),
  compressratio: ({ snapshot }) => treeRatio(snapshot),
  refcompressratio: ({ snapshot }) => treeRatio(snapshot),
  createtxg: ({ snapshot }) => exact(String(snapshot.createTxg)),
  guid: ({ snapshot }) => exact(snapshot.guid),
  defer_destroy: ({ snapshot }) => word(snapshot.isDeferred ? 'on' : 'off'),
  userrefs: ({ snapshot }) => number(Object.keys(snapshot.holds).length),
  objsetid: ({ pool, dataset, snapshot }) => exact(String(objectSetId(pool, dataset, snapshot.createTxg))),
  written: (handle) =>
    number(spaceBornAfter(handle.snapshot.tree, previousTxg(handle, handle.snapshot)).chargedBytes),
  clones: ({ pool, name }) => {
    const clones = clonesOf(pool, name);
    return clones.length === 0 ? undefined : word(clones.join(','));
  },
  logicalreferenced: ({ snapshot }) => number(referencedSpace(snapshot.tree).logicalBytes),
};

const OF_BOOKMARK: Readonly<Record<string, Computation<OfBookmark>>> = {
  creation: ({ bookmark }) => computed({ kind: 'moment', atMs: bookmark.createdAtMs, hasSeconds: false }),
  createtxg: ({ bookmark }) => exact(String(bookmark.createTxg)),
  guid: ({ bookmark }) => exact(bookmark.guid),
  referenced: ({ bookmark }) => bytes(bookmark.referencedBytes),
};

function treeRatio({ tree }: Snapshot): SourcedValue {
  const { logicalBytes, physicalBytes } = referencedSpace(tree);
  return ratio(physicalBytes === 0 ? 1 : Math.max(1, logicalBytes / physicalBytes));
}

function encryptionValue({ encryption, properties }: Dataset, property: string): SourcedValue | undefined {
  switch (property) {
    case 'encryption':
      return encryption && word(encryption.suite);
    case 'keyformat':
      return encryption && word(encryption.keyFormat);
    case 'pbkdf2iters':
      return (
        encryption &&
        exact(properties.pbkdf2iters ?? (encryption.keyFormat === 'passphrase' ? '350000' : '0'))
      );
    case 'keystatus':
      return encryption && word(encryption.isLoaded ? 'available' : 'unavailable');
    case 'encryptionroot':
      return encryption && word(encryption.root);
    default:
      return undefined;
  }
}

/** Properties shown without a source, because they are fixed at creation or the same for every file system. */
const WITHOUT_SOURCE = ['version', 'utf8only', 'normalization', 'casesensitivity'];
const LIMITS = ['filesystem_limit', 'snapshot_limit'];
const QUOTAS = ['quota', 'refquota', 'reservation', 'refreservation'];

function plain({ name, type }: DatasetProperty, value: string): PlainValue {
  if (QUOTAS.includes(name)) return { kind: 'quota', value: value === 'none' ? 0 : Number(value) };
  if (LIMITS.includes(name))
    return value === 'none' ? { kind: 'limit' } : { kind: 'limit', value: Number(value) };
  if (name === 'pbkdf2iters') return { kind: 'exact', text: value };
  return type === 'number' && /^\d+$/.test(value)
    ? { kind: 'number', value: Number(value) }
    : { kind: 'word', text: value };
}

/**
 * Returns the source to display for a property. A snapshot shows its dataset's local and received values as
 * inherited.
 */
function displayedSource(handle: DatasetHandle, source: PropertySource): PropertySource {
  const isSetThere = source.kind === 'local' || source.kind === 'received';
  return handle.type === 'snapshot' && isSetThere
    ? { kind: 'inherited', from: datasetNameOf(handle) }
    : source;
}

function settableValue(handle: DatasetHandle, property: DatasetProperty): SourcedValue {
  const { name } = property;
  const dataset = datasetNameOf(handle);
  const { value, source } = effectiveValue(handle.pool, dataset, name);
  if (name === 'mountpoint')
    return { value: { kind: 'word', text: mountpointOf(handle.pool, dataset) }, source };
  const isSourceless = WITHOUT_SOURCE.includes(name) || name.startsWith('default');
  if (isSourceless) return computed(plain(property, value));
  if (name === 'volblocksize') {
    return {
      value: plain(property, value),
      source: { kind: value === property.default ? 'default' : 'none' },
    };
  }
  if (name === 'volsize') return { value: plain(property, value), source: { kind: 'local' } };
  return { value: plain(property, value), source: displayedSource(handle, source) };
}

/**
 * Checks whether a property exists for this dataset, snapshot or bookmark. A snapshot has only the properties that
 * apply to its dataset's type.
 */
function appliesTo({ appliesTo: types }: DatasetProperty, { type, dataset }: DatasetHandle): boolean {
  if (!types.includes(type)) return false;
  const isOfLive = types.includes('filesystem') || types.includes('volume');
  return type !== 'snapshot' || !isOfLive || types.includes(dataset.type);
}

/** The value of a native property; undefined where it does not apply or there is none. */
export function nativeValue(handle: DatasetHandle, property: DatasetProperty): SourcedValue | undefined {
  const { name, attribute } = property;
  if (!appliesTo(property, handle)) return undefined;
  if (name === 'type') return word(handle.type);
  if (name === 'name') return word(handle.name);
  const ofKey = encryptionValue(handle.dataset, name);
  if (ofKey) return ofKey;
  if (handle.type === 'snapshot' && Object.hasOwn(OF_SNAPSHOT, name)) return OF_SNAPSHOT[name]?.(handle);
  if (handle.type === 'bookmark') return OF_BOOKMARK[name]?.(handle);
  if (handle.type !== 'snapshot' && Object.hasOwn(LIVE, name)) return LIVE[name]?.(handle);
  return attribute === 'readonly' ? undefined : settableValue(handle, property);
}

function writtenSince(handle: DatasetHandle, property: string): SourcedValue | undefined {
  const { pool, dataset } = handle;
  const [, sign, given = ''] = /^written([@#])(.*)$/.exec(property) ?? [];
  const full = /[@#]/.test(given) ? given : `${datasetNameOf(handle)}${sign}${given}`;
  const short = full.slice(full.search(/[@#]/) + 1);
  const mark = full.includes('#')
    ? dataset.bookmarks.find((bookmark) => bookmark.name === short)
    : snapshotOf(pool, full);
  const tree = handle.type === 'snapshot' ? handle.snapshot.tree : dataset.head;
  if (!mark || handle.type === 'bookmark') return undefined;
  const value = spaceBornAfter(tree, mark.createTxg).chargedBytes;
  return { value: { kind: 'number', value }, source: { kind: 'local' } };
}

/** The value of `userused@name` or a similar property. Only file systems and their snapshots have them. */
function ownedValue(
  handle: DatasetHandle,
  { kind, isOfObjects, what, owner }: OwnerProperty,
): SourcedValue | undefined {
  if (handle.dataset.type !== 'filesystem' || handle.type === 'bookmark') return undefined;
  const { pool, dataset, name } = handle;
  const tree = handle.type === 'snapshot' ? handle.snapshot.tree : countedTree(pool, name, dataset);
  const own = ownerSpace(tree, dataset.properties, kind).find((each) => each.owner === owner);
  const number = (value = 0): PlainValue => {
    if (what === 'used') return { kind: isOfObjects ? 'number' : 'bytes', value };
    return isOfObjects && value > 0 ? { kind: 'number', value } : { kind: 'quota', value };
  };
  const bytesOf = what === 'used' ? own?.usedBytes : own?.quotaBytes;
  const objectsOf = what === 'used' ? own?.objects : own?.objectQuota;
  return { value: number(isOfObjects ? objectsOf : bytesOf), source: { kind: 'local' } };
}

/** The value of a property outside the native table: `written@snapshot`, a per-owner quota or a user property. */
export function nonNativeValue(handle: DatasetHandle, property: string): SourcedValue | undefined {
  if (isWrittenSince(property)) return writtenSince(handle, property);
  const owned = ownerProperty(property);
  if (owned) return ownedValue(handle, owned);
  const own = handle.type === 'snapshot' ? handle.snapshot.properties[property] : undefined;
  if (own !== undefined) return { value: { kind: 'word', text: own }, source: { kind: 'local' } };
  const { value, source } = effectiveValue(handle.pool, datasetNameOf(handle), property);
  if (source.kind === 'none' || source.kind === 'default') return undefined;
  return { value: { kind: 'word', text: value }, source: displayedSource(handle, source) };
}

/** Sorted names of all user properties, including inherited ones. */
export function userPropertiesOf(handle: DatasetHandle): readonly string[] {
  const names = new Set<string>();
  const own = handle.type === 'snapshot' ? [handle.snapshot.properties] : [];
  const parts = datasetNameOf(handle).split('/');
  for (let depth = parts.length; depth > 0; depth--) {
    const dataset = handle.pool.content.datasets[parts.slice(0, depth).join('/')];
    if (dataset) own.push(dataset.properties, dataset.received);
  }
  for (const properties of own)
    for (const name of Object.keys(properties)) if (name.includes(':')) names.add(name);
  return [...names].sort();
}
