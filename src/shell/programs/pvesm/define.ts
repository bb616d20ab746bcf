/** `pvesm add`, `set`, `remove`: the entries of storage.cfg. */

import { commitFile } from '#simulator/pmxcfs/replicate.ts';
import type { Section } from '#simulator/pmxcfs/section-config.ts';
import { splitList } from '#simulator/settings/values.ts';
import { STORAGE_CFG, storageSections, storageText } from '#simulator/storage/config.ts';
import {
  formatStorages,
  type StorageProperties,
  storageOptions,
  unsupportedContent,
} from '#simulator/storage/edit.ts';
import { exportsAt } from '#simulator/storage/nfs/server.ts';
import { mountpointOf } from '#simulator/zfs/dataset/effective.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import {
  type CommandDeclaration,
  deleteOption,
  enumValidator,
  type Parameters,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireStorage, storageArgument } from './arguments.ts';
import { DEFINITION_OPTIONS, STORAGE_TYPES } from './options.ts';
import { failUnavailableStorage } from './unavailable-types.ts';

const API_MODULE = 'PVE::API2::Storage::Config';
/** Properties that are fixed when a storage is created. `set` does not accept them as options. */
const FIXED =
  'authsupported base datastore export iscsiprovider path portal share target thinpool vgname volume'.split(
    ' ',
  );

function sectionsOf({ ctx, host }: Process): readonly Section[] {
  return storageSections(storageText(ctx.world, host) ?? '');
}

function write({ ctx, host }: Process, sections: readonly Section[]): void {
  const text = formatStorages(sections);
  commitFile(ctx, host, STORAGE_CFG, text, text);
}

function changeUnderLock(
  process: Process,
  what: string,
  act: (sections: readonly Section[]) => void,
): number {
  return underClusterLock(process, 'file-storage_cfg', `${what} storage failed`, () =>
    act(sectionsOf(process)),
  );
}

/**
 * Validates the properties for a storage type and drops unsupported content types with a warning.
 * @throws PveError if a property is unknown or the remaining content is invalid
 */
function checkedProperties(process: Process, type: string, properties: StorageProperties): StorageProperties {
  const options = storageOptions(type) ?? fail(`storages of type ${type}: not simulated yet`);
  const unexpected = Object.keys(properties).find(
    (name) => name !== options.required && !options.optional.includes(name),
  );
  if (unexpected !== undefined) fail(`unexpected property '${unexpected}'`);
  if (properties.content === undefined) return properties;
  const impossible = unsupportedContent(type, properties.content);
  for (const word of impossible) process.err(`storage does not support content type '${word}'\n`);
  const content = splitList(properties.content).filter((word) => !impossible.includes(word));
  if (content.length === 0) fail("storage does not support content type 'none'");
  if (content.includes('none') && content.length > 1)
    fail("unable to combine 'none' with other content types");
  return { ...properties, content: content.join(',') };
}

/** Adds the dataset's mount point to the properties of a new ZFS storage. */
function withMountpoint(
  { ctx, host }: Process,
  type: string,
  properties: StorageProperties,
): StorageProperties {
  const { pool: dataset = '', mountpoint } = properties;
  const pool = type === 'zfspool' ? poolByName(ctx.world, host, poolNameOf(dataset)) : undefined;
  if (mountpoint !== undefined || !pool?.content.datasets[dataset]) return properties;
  const mounted = mountpointOf(pool, dataset);
  return mounted.startsWith('/') ? { ...properties, mountpoint: mounted } : properties;
}

/**
 * Adds a storage to storage.cfg.
 * @throws PveError if a property is invalid or this node cannot activate the storage
 */
export function* addStorage(
  process: Process,
  type: string,
  id: string,
  typed: StorageProperties,
): ProgramRun {
  const lacksServer = type === 'nfs' && !exportsAt(process.ctx.world, process.host, typed.server);
  if (!storageOptions(type) || lacksServer) return yield* failUnavailableStorage(process, type, id, typed);
  // CephFS and NFS have a default mount path.
  const mounted: StorageProperties = type === 'cephfs' || type === 'nfs' ? { path: `/mnt/pve/${id}` } : {};
  const properties = checkedProperties(process, type, { ...mounted, ...typed });
  const required = storageOptions(type)?.required;
  if (required !== undefined && properties[required] === undefined)
    fail(`missing value for required option '${required}'`);
  if (type === 'dir' && !/^\/[-/\w.@]+$/.test(properties.path ?? ''))
    fail(`illegal path for directory storage: ${properties.path}`);
  yield* waitForDelivery(process.ctx, process.host);
  return changeUnderLock(process, 'create', (sections) => {
    if (sections.some((section) => section.id === id)) fail(`storage ID '${id}' already defined`);
    write(process, [...sections, { type, id, properties: withMountpoint(process, type, properties) }]);
    const isHere = properties.disable !== '1' && isFor(process.host, properties.nodes);
    if (!isHere) return;
    try {
      requireStorage(process, id);
    } catch (error) {
      write(process, sections);
      throw error;
    }
  });
}

function isFor(host: string, nodes: string | undefined): boolean {
  return nodes === undefined || splitList(nodes).includes(host);
}

/**
 * Checks that the named properties may be deleted from a storage of this type.
 * @throws PveError if one is required, unknown or also being set
 */
function requireDeletable(type: string, names: readonly string[], properties: StorageProperties): void {
  const { required, optional = [] } = storageOptions(type) ?? {};
  for (const name of names) {
    if (name === required || (type === 'nfs' && ['path', 'server'].includes(name)))
      fail(`unable to delete required option '${name}'`);
    if (!optional.includes(name)) fail(`no such option '${name}'`);
    if (properties[name] !== undefined) fail(`cannot set and delete property '${name}' at the same time!`);
  }
}

function* set(process: Process, { text }: Parameters): ProgramRun {
  const { storage: id = '', delete: names = '', ...typed } = text;
  const removed = splitList(names);
  yield* waitForDelivery(process.ctx, process.host);
  return changeUnderLock(process, 'update', (sections) => {
    const section = sections.find((other) => other.id === id) ?? fail(`storage '${id}' does not exist`);
    const fixed = section.type === 'nfs' ? 'server' : storageOptions(section.type)?.required;
    if (fixed !== undefined && typed[fixed] !== undefined)
      fail(`can't change value of fixed parameter '${fixed}'`);
    const properties = checkedProperties(process, section.type, typed);
    requireDeletable(section.type, removed, properties);
    const kept = Object.entries(section.properties).filter(([name]) => !removed.includes(name));
    const changed = { ...section, properties: { ...Object.fromEntries(kept), ...properties } };
    write(
      process,
      sections.map((other) => (other === section ? changed : other)),
    );
  });
}

/**
 * Removes a storage from storage.cfg.
 * @throws PveError if it does not exist
 */
export function* removeStorage(process: Process, id: string): ProgramRun {
  yield* waitForDelivery(process.ctx, process.host);
  return changeUnderLock(process, 'delete', (sections) => {
    if (!sections.some((section) => section.id === id)) fail(`storage '${id}' does not exist`);
    write(
      process,
      sections.filter((section) => section.id !== id),
    );
  });
}

const typeArgument = {
  name: 'type',
  type: 'string',
  refuse: enumValidator(STORAGE_TYPES),
  candidates: () => STORAGE_TYPES,
  description: 'Type of the storage, such as zfspool, dir or nfs.',
} as const;

export const defineCommands: readonly CommandDeclaration[] = [
  {
    words: ['add'],
    implementedBy: API_MODULE,
    arguments: [typeArgument, { ...storageArgument, candidates: () => [] }],
    options: DEFINITION_OPTIONS,
    description: 'Add a storage to the cluster-wide storage configuration.',
    run: (process, { text: { type = '', storage = '', ...typed } }) =>
      catchPveError(process, () => addStorage(process, type, storage, typed)),
  },
  {
    words: ['set'],
    implementedBy: API_MODULE,
    arguments: [storageArgument],
    options: [
      ...DEFINITION_OPTIONS.filter(({ name }) => !FIXED.includes(name)),
      unsimulatedOption('digest'),
      deleteOption,
    ],
    description: 'Change the settings of a storage.',
    run: (process, parameters) => catchPveError(process, () => set(process, parameters)),
  },
  {
    words: ['remove'],
    implementedBy: API_MODULE,
    arguments: [storageArgument],
    options: [],
    description: 'Remove a storage from the configuration. Its data is not deleted.',
    run: (process, { text }) => catchPveError(process, () => removeStorage(process, text.storage ?? '')),
  },
];
