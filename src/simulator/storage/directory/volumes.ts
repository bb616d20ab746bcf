/** Files on storages that are directories: `dir`, and CephFS where it is mounted. */

import { normalise } from '../../os/files/paths.ts';
import { runningPmxcfs } from '../../pmxcfs/cluster-status.ts';
import { guestsOf } from '../../pmxcfs/guests.ts';
import { isOn, parseBoolean } from '../../settings/values.ts';
import { mountAt } from '../../zfs/dataset/mounts.ts';
import type { StoragePlugin } from '../plugin.ts';
import type { Content, Storage, StorageWorld, Volume } from '../types.ts';
import { filesBelow, hasPath, isMountPoint, spaceAt } from './files.ts';

/** The subdirectory for each content type (`vtype_subdirs`). */
export const DIRECTORIES = {
  images: 'images',
  rootdir: 'private',
  iso: 'template/iso',
  vztmpl: 'template/cache',
  backup: 'dump',
  snippets: 'snippets',
  import: 'import',
} as const;

/** Matches a backup's file name and captures its VMID and format. */
const BACKUP = /^vzdump-(?:qemu|lxc)-(\d+)-[\d_-]+\.((?:vma|tar)(?:\.(?:gz|lzo|zst))?)$/;

/** The storage's directory, without a slash at its end. */
export function basePath({ properties }: Storage): string {
  return normalise(properties.path ?? '');
}

/** The files of one content type. */
function filesOf(world: StorageWorld, host: string, storage: Storage, content: Content) {
  const directory = `${basePath(storage)}/${DIRECTORIES[content]}`;
  return filesBelow(world, host, directory).map((file) => ({ ...file, path: `${directory}/${file.name}` }));
}

function backups(world: StorageWorld, host: string, storage: Storage): readonly Volume[] {
  const { id } = storage;
  return filesOf(world, host, storage, 'backup').flatMap(({ name, ...file }): Volume[] => {
    const [, vmid, format] = BACKUP.exec(name) ?? [];
    if (vmid === undefined || format === undefined) return [];
    return [{ id: `${id}:backup/${name}`, storage: id, format, content: 'backup', vmid, ...file }];
  });
}

/** The file extensions that each content type lists, with their formats. */
const FILE_FORMATS: readonly (readonly [content: Content, ending: string, format: Volume['format']])[] = [
  ['iso', '.iso', 'iso'],
  ['iso', '.img', 'iso'],
  ['vztmpl', '.tar.zst', 'tzst'],
  ['vztmpl', '.tar.xz', 'txz'],
  ['vztmpl', '.tar.gz', 'tgz'],
  ['snippets', '', 'snippet'],
  ...['ova', 'ovf', 'qcow2', 'raw', 'vmdk'].map((format) => ['import', `.${format}`, format] as const),
];
const LISTED: readonly Content[] = ['iso', 'vztmpl', 'snippets', 'import'];

/** Whether activation creates the base directory or its subdirectories. The older option `mkdir` sets both. */
export function createsDirectories({ properties }: Storage, what: 'base-path' | 'subdirs'): boolean {
  return isOn(properties[`create-${what}`] ?? properties.mkdir ?? '1');
}

/** The path that must be mounted. `is_mountpoint` is either a path or a boolean that refers to the storage's own. */
function requiredMount(storage: Storage): string | undefined {
  const value = storage.properties.is_mountpoint;
  if (value === undefined || !isOn(value)) return undefined;
  return parseBoolean(value) ? basePath(storage) : value;
}

/** Matches a guest disk, which is in a subdirectory named after the VMID. */
const IMAGE = /^(\d+)\/(?:vm|base)-\d+-[^/]+\.raw$/;

/** The content type of a guest's disks. The file name does not reveal it, so it follows from the guest's type. */
export function diskContentType(world: StorageWorld, host: string, vmid: string): Content {
  const database = runningPmxcfs(world, host)?.pmxcfs.database;
  const guest = database && guestsOf(database).find((other) => other.vmid === vmid);
  return guest?.type === 'lxc' ? 'rootdir' : 'images';
}

export function imageVolumes(world: StorageWorld, host: string, storage: Storage): readonly Volume[] {
  const { id } = storage;
  return filesOf(world, host, storage, 'images').flatMap(({ name, ...file }): Volume[] => {
    const vmid = IMAGE.exec(name)?.[1];
    if (vmid === undefined) return [];
    const content = diskContentType(world, host, vmid);
    return [{ id: `${id}:${name}`, storage: id, format: 'raw', content, vmid, ...file }];
  });
}

function volumes(world: StorageWorld, host: string, storage: Storage): readonly Volume[] {
  const others = LISTED.flatMap((content) =>
    filesOf(world, host, storage, content).flatMap(({ name, ...file }): Volume[] => {
      const format = FILE_FORMATS.find(([type, ending]) => type === content && name.endsWith(ending))?.[2];
      if (name.includes('/') || format === undefined) return [];
      return [{ id: `${storage.id}:${content}/${name}`, storage: storage.id, format, content, ...file }];
    }),
  );
  return [...imageVolumes(world, host, storage), ...backups(world, host, storage), ...others];
}

/** The file path of the volume with this name; undefined if the name is invalid. */
export function filePath(storage: Storage, name: string): string | undefined {
  if (IMAGE.test(name)) return `${basePath(storage)}/${DIRECTORIES.images}/${name}`;
  const [, content, file] = /^(iso|vztmpl|backup|snippets|import)\/([^/]+)$/.exec(name) ?? [];
  const [directory] = Object.entries(DIRECTORIES).flatMap(([key, path]) => (key === content ? [path] : []));
  return directory === undefined ? undefined : `${basePath(storage)}/${directory}/${file}`;
}

export const directoryPlugin: StoragePlugin = {
  isShared: false,
  noun: 'directory',
  canReplicate: false,
  obstacle(world, host, storage) {
    const path = basePath(storage);
    const refuse = (reason: string) => ({
      warnings: [],
      problem: `unable to activate storage '${storage.id}' - ${reason}`,
    });
    const mount = requiredMount(storage);
    if (mount !== undefined && !isMountPoint(world, host, normalise(mount)))
      return refuse(`directory is expected to be a mount point but is not mounted: '${mount}'`);
    const isReachable = hasPath(world, host, path) || createsDirectories(storage, 'base-path');
    return isReachable ? undefined : refuse(`directory '${path}' does not exist or is unreachable`);
  },
  space: (world, host, storage) => spaceAt(world, host, basePath(storage)),
  volumes,
  isStalled: (world, host, storage) =>
    mountAt(world, host, basePath(storage))?.mount.pool.isSuspended === true,
  path: filePath,
};
