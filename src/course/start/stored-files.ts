/** Lists everything that holds data in the cluster, under any name and whether or not it is in use. */

import type { ShellWorld } from '#shell/types.ts';
import { readBackup } from '#simulator/guests/backup.ts';
import { treeOfImage } from '#simulator/os/disks/image-files.ts';
import { isBulk, overwriteContent, resizeContent } from '#simulator/os/files/content.ts';
import { lostBlocks } from '#simulator/zfs/blocks/readable.ts';
import type { ObjectTree, StoredObject } from '#simulator/zfs/blocks/types.ts';
import { readStream } from '#simulator/zfs/stream/encode.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { changeLeaves, poolLeaves } from '#simulator/zfs/vdev/tree.ts';

/** A file, a ZFS volume or an RBD image, or its version in a snapshot or an archive. */
export interface StoredFile {
  /** Undefined on Ceph. */
  readonly host: string | undefined;
  /** In a pool, the path begins with the dataset's name. In an archive, it is the path that the file was saved from. */
  readonly path: string;
  readonly content: string;
  readonly form: 'live' | 'snapshot' | 'archived';
  /** In a pool: an id that stays the same when the file or its dataset is renamed. */
  readonly identity?: string;
  /** Unknown for RBD images, and for the disks and streams in archives. */
  readonly modifiedAtMs?: number | undefined;
  /** False if the pool has lost blocks of it. */
  readonly isReadable: boolean;
}

export const identityOf = (datasetGuid: string, { id }: StoredObject): string => `${datasetGuid} ${id}`;

/**
 * Returns a test for whether the pool's disks still hold all blocks of an object. A disk that is only pulled or
 * offline holds its blocks, but one without a label cannot be imported again.
 */
export function readabilityIn(
  world: ShellWorld,
  host: string,
  pool: Pool,
): (object: StoredObject) => boolean {
  const labels = Object.values(world.zfs[host]?.labels ?? {});
  const isWiped = (guid: string) => !pool.isLoaded && !labels.some((all) => all.at(-1)?.vdevGuid === guid);
  if (!poolLeaves(pool).some(({ guid, damaged }) => damaged.length > 0 || isWiped(guid))) return () => true;
  const reseated = { ...pool };
  changeLeaves(reseated, (leaf) => {
    const isBroken = isWiped(leaf.guid) || leaf.cause === 'too-many-errors';
    return { ...leaf, state: isBroken ? 'unavail' : 'online' };
  });
  return ({ runs }) => runs.every((run) => lostBlocks(reseated, run).length === 0);
}

function filesInPool(world: ShellWorld, host: string, pool: Pool): StoredFile[] {
  const isReadable = readabilityIn(world, host, pool);
  const filesIn = (name: string, guid: string, { objects }: ObjectTree, form: StoredFile['form']) =>
    Object.entries(objects)
      .filter(([, { kind }]) => kind === 'file' || kind === 'volume')
      .map(([path, object]) => ({
        host,
        path: path === '' ? name : `${name}/${path}`,
        content: object.content,
        form,
        identity: identityOf(guid, object),
        modifiedAtMs: object.modifiedAtMs,
        isReadable: isReadable(object),
      }));
  return [pool.content, pool.checkpoint?.content].flatMap((content) =>
    Object.entries(content?.datasets ?? {}).flatMap(([name, { guid, head, snapshots }]) => [
      ...filesIn(name, guid, head, content === pool.content ? 'live' : 'snapshot'),
      ...snapshots.flatMap(({ tree }) => filesIn(name, guid, tree, 'snapshot')),
    ]),
  );
}

type Entry = readonly [path: string, content: string, modifiedAtMs?: number];

const entriesOf = (files: ShellWorld['os'][string]['files'], prefix = ''): Entry[] =>
  Object.entries(files).flatMap(([path, { kind, content, modifiedAtMs }]) =>
    kind === 'file' ? [[prefix + path, content, modifiedAtMs] as const] : [],
  );

/** The files and volumes that `zfs receive` would create from a saved stream, once for each of its snapshots. */
function entriesInStream(stream: string): Entry[] {
  const found: Entry[] = [];
  let objects = new Map<number, Entry>();
  let dataset = '';
  for (const { record } of readStream(stream).records) {
    if (record.kind === 'begin') {
      dataset = record.toName.replace(/@.*/, '');
      if (record.fromGuid === undefined) objects = new Map();
    } else if (record.kind === 'object') {
      const content = resizeContent(objects.get(record.id)?.[1] ?? '', record.sizeBytes);
      objects.set(record.id, [record.path === '' ? dataset : `${dataset}/${record.path}`, content]);
    } else if (record.kind === 'write') {
      const [path = '', content = ''] = objects.get(record.object) ?? [];
      objects.set(record.object, [path, overwriteContent(content, record.at, record.content)]);
    } else if (record.kind === 'end') found.push(...objects.values());
  }
  return found;
}

/** The contents of a guest's backup, a file system image or a saved `zfs send` stream. */
function entriesInArchive({ path, content }: StoredFile): Entry[] {
  if (!isBulk(content)) return [];
  const image = treeOfImage(content);
  if (image) return entriesOf(image.files, path);
  const backup = readBackup(content);
  if (!backup) return entriesInStream(content);
  return backup.volumes.flatMap(({ volume, content: disk, files }) =>
    backup.type === 'qemu' ? [[volume, disk] as const] : entriesOf(files, `${volume}/`),
  );
}

export function storedFiles(world: ShellWorld): StoredFile[] {
  const stored =
    (host: string | undefined, form: StoredFile['form'], isReadable = true) =>
    ([path, content, modifiedAtMs]: Entry): StoredFile => ({
      host,
      path,
      content,
      form,
      modifiedAtMs,
      isReadable,
    });
  const local = Object.entries(world.os).flatMap(([host, { files }]) => {
    const onDisks = (world.hardware.hosts[host]?.disks ?? []).flatMap(({ fileSystems = [] }) => fileSystems);
    return [files, ...onDisks.map((one) => one.files)].flatMap((all) =>
      entriesOf(all).map(stored(host, 'live')),
    );
  });
  const pooled = Object.entries(world.zfs).flatMap(([host, { pools }]) =>
    Object.values(pools).flatMap((pool) =>
      pool.state === 'destroyed' ? [] : filesInPool(world, host, pool),
    ),
  );
  const onCeph = Object.values(world.ceph)
    .flatMap(({ images }) => Object.entries(images))
    .flatMap(([path, { content, snapshots }]) => [
      stored(undefined, 'live')([path, content]),
      ...snapshots.map((snapshot) => stored(undefined, 'snapshot')([path, snapshot.content])),
    ]);
  return [...local, ...pooled, ...onCeph].flatMap((file) => [
    file,
    ...entriesInArchive(file).map(stored(file.host, 'archived', file.isReadable)),
  ]);
}
