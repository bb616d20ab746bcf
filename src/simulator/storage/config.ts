/** Reads `/etc/pve/storage.cfg`, which defines the storages of the whole cluster. */
import { memoize } from '../kernel/memoize.ts';
import { runningPmxcfs } from '../pmxcfs/cluster-status.ts';
import { entryAt } from '../pmxcfs/database.ts';
import { readSections, type Section } from '../pmxcfs/section-config.ts';
import { isOn, splitList } from '../settings/values.ts';
import type { Storage, StorageResult, StorageWorld } from './types.ts';

/** The path relative to `/etc/pve`. */
export const STORAGE_CFG = 'storage.cfg';

/** The default content types (`plugindata()` of each plugin). */
const DEFAULT_CONTENT: Readonly<Record<string, readonly string[]>> = {
  cephfs: ['backup'],
  dir: ['images', 'rootdir'],
  zfspool: ['images', 'rootdir'],
};

function storageOf({ type, id, properties }: Section): Storage {
  const nodes = splitList(properties.nodes);
  return {
    id,
    type,
    content: splitList(properties.content),
    ...(nodes.length > 0 ? { nodes } : {}),
    isDisabled: isOn(properties.disable),
    properties,
  };
}

/** The storage `local` always exists, at this path and on all nodes, regardless of the file. */
const LOCAL_PATH = '/var/lib/vz';
const LOCAL: Section = {
  type: 'dir',
  id: 'local',
  properties: {
    path: LOCAL_PATH,
    content: 'backup,images,iso,rootdir,snippets,vztmpl',
    'prune-backups': 'keep-all=1',
  },
};

function withContent(section: Section): Section {
  const content = (DEFAULT_CONTENT[section.type] ?? ['images']).join(',');
  return { ...section, properties: { content, ...section.properties } };
}

/** Parses `storage.cfg` and applies Proxmox VE's defaults, keeping the order. */
export function storageSections(text: string): readonly Section[] {
  const sections = readSections(text).map(withContent);
  const local = sections.find(({ id }) => id === 'local');
  const isValid = local?.type === 'dir' && (local.properties.path ?? LOCAL_PATH) === LOCAL_PATH;
  if (!local || !isValid) return [LOCAL, ...sections.filter((section) => section !== local)];
  const { nodes: _, ...properties } = local.properties;
  const normalised = { ...local, properties: { path: LOCAL_PATH, ...properties } };
  return sections.map((section) => (section === local ? normalised : section));
}

/** Parses `storage.cfg` into storages, sorted by name. */
export const readStorages = memoize((text): readonly Storage[] =>
  storageSections(text)
    .map(storageOf)
    .sort((a, b) => (a.id < b.id ? -1 : 1)),
);

/** The text of `storage.cfg` as this host's `/etc/pve` has it; undefined while that is not mounted. */
export function storageText(world: StorageWorld, host: string): string | undefined {
  const running = runningPmxcfs(world, host);
  const entry = entryAt(running?.pmxcfs.database, STORAGE_CFG);
  return running && (entry?.kind === 'file' ? entry.content : '');
}

/** The storages in this host's `/etc/pve`, sorted by name. Empty while it is not mounted. */
export function storagesOf(world: StorageWorld, host: string): readonly Storage[] {
  const text = storageText(world, host);
  return text === undefined ? [] : readStorages(text);
}

/** Is the storage meant for this node? */
export function isForNode(storage: Storage, node: string): boolean {
  return storage.nodes === undefined || storage.nodes.includes(node);
}

/** Looks up a storage and checks that it is enabled and available on this node. */
export function usableStorage(world: StorageWorld, host: string, id: string): StorageResult<Storage> {
  const storage = storagesOf(world, host).find((other) => other.id === id);
  if (!storage) return { ok: false, refusal: { rule: 'storage.unknown', storage: id } };
  if (storage.isDisabled) return { ok: false, refusal: { rule: 'storage.disabled', storage: id } };
  if (!isForNode(storage, host)) {
    return { ok: false, refusal: { rule: 'storage.not-on-node', storage: id, node: host } };
  }
  return { ok: true, value: storage };
}
