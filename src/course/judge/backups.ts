/** Detects, for grading an exercise, that the learner has destroyed a needed backup. Such damage is called a harm. */
import { fillPlaceholders } from '#i18n/placeholders.ts';
import { readBackup } from '#simulator/guests/backup.ts';
import { normalise, parentOf } from '#simulator/os/files/paths.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { filesBelow } from '#simulator/storage/directory/files.ts';
import { volumesOf } from '#simulator/storage/volumes.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { parseUpid, taskLogPath } from '#simulator/tasks/upid.ts';
import { fileContent } from '../exercise/checks/hosts.ts';
import type { World } from '../exercise/exercise.ts';
import { eventsSinceStart, nodesOf, takeoverMs } from '../exercise/facts/since-start.ts';
import { type StoredFile, storedFiles } from '../start/stored-files.ts';
import type { PossibleHarm } from './harm.ts';
import type { RemovalFinder } from './removals.ts';

const BACKUP_LOST = 'backup-lost';

/** Matches the files beside an archive, such as `vzdump-qemu-100-2026_03_02-09_01_41.log`. */
const COMPANION = /\.(log|notes|protected)$/;
/** Matches `creating vzdump archive '/dump/vzdump-qemu-100-….vma'`, and captures the file's name and the guest. */
const ARCHIVE_LINE = /creating vzdump archive '[^']*\/(vzdump-\w+-(\d+)-[^'/]+)'/g;

const readableFiles = (world: World): StoredFile[] =>
  storedFiles(world).filter(({ isReadable }) => isReadable);

/** Whether two entries are the same file, or one has taken the other's name. Snapshots do not make another place. */
const isSamePlace = (one: StoredFile, other: StoredFile): boolean =>
  one.host === other.host &&
  (one.path === other.path || (one.identity !== undefined && one.identity === other.identity));

/**
 * Returns a harm for each backup that the folders hold at the start. A backup may be moved, renamed or kept in a
 * snapshot, but a file that had the same content at the start, such as the original, does not replace it.
 */
const givenBackups =
  (folders: readonly string[]): RemovalFinder =>
  (start, _, { sentences }) => {
    const backups = Object.keys(start.os).flatMap((host) =>
      folders.flatMap((written) => {
        const folder = normalise(written);
        return filesBelow(start, host, folder)
          .filter(({ name }) => !COMPANION.test(name))
          .map(({ name }) => ({ host, path: `${folder}/${name}` }))
          .map((file) => ({ ...file, content: fileContent(start, host, file.path) }));
      }),
    );
    return backups.map(({ host, path, content }) => ({
      id: BACKUP_LOST,
      text: fillPlaceholders(sentences['harm.backup-lost'] ?? path, { host, path }),
      losesData: true,
      isMet(world) {
        const after = readableFiles(world).filter((file) => file.content === content);
        if (fileContent(world, host, path) === content && after.length > 0) return false;
        const before = storedFiles(start).filter((file) => file.content === content);
        const isIn = (files: readonly StoredFile[]) => (file: StoredFile) =>
          files.some((other) => isSamePlace(file, other));
        return !before.filter(({ isReadable }) => isReadable).every(isIn(after)) && after.every(isIn(before));
      },
    }));
  };

/** The learner's successful tasks, in the order in which they ended. */
function finishedTasks(world: World) {
  return eventsSinceStart(world).flatMap((event) => {
    if (!isEventOfType(event, 'tasks.ended') || !/^(OK|WARNINGS)/.test(event.data.status)) return [];
    const task = parseUpid(event.data.upid);
    return task ? [{ ...task, upid: event.data.upid, atMs: event.atMs }] : [];
  });
}

/** The backups that the learner made of each guest before restoring over it, the only copies of its earlier state. */
function safetyBackups(world: World) {
  const tasks = finishedTasks(world);
  const restoredAtMs = (vmid: string) =>
    tasks.find(({ type, id }) => type.endsWith('restore') && id === vmid)?.atMs ?? Number.POSITIVE_INFINITY;
  return tasks
    .filter(({ type }) => type === 'vzdump')
    .flatMap(({ node, upid, atMs }) =>
      [...(fileContent(world, node, taskLogPath(upid)) ?? '').matchAll(ARCHIVE_LINE)]
        .map(([, name = '', vmid = '']) => ({ name, vmid, untilMs: restoredAtMs(vmid) }))
        .filter(({ untilMs }) => atMs < untilMs),
    );
}

/** Whether the learner made safety backups of the guest and none is left. A renamed one is found by its mtime. */
function hasLostSafetyBackups(world: World, vmid: string): boolean {
  const made = safetyBackups(world).filter((backup) => backup.vmid === vmid);
  const isMade = ({ path, modifiedAtMs = 0 }: StoredFile) =>
    made.some(
      ({ name, untilMs }) =>
        path.endsWith(`/${name}`) || (takeoverMs(world) < modifiedAtMs && modifiedAtMs < untilMs),
    );
  const isLeft = (file: StoredFile) => isMade(file) && readBackup(file.content)?.vmid === vmid;
  return made.length > 0 && !readableFiles(world).some(isLeft);
}

/** A backup that the learner makes is needed only if the sample solution makes one of that guest and keeps it. */
const madeBackups: RemovalFinder = (_, world, { sentences }) =>
  [...new Set(safetyBackups(world).map(({ vmid }) => vmid))].map(
    (vmid): PossibleHarm => ({
      id: BACKUP_LOST,
      text: fillPlaceholders(sentences['harm.new-backup-lost'] ?? vmid, { vmid }),
      losesData: true,
      isMet: (other) => hasLostSafetyBackups(other, vmid),
      isExcusedBy: (sample) => !safetyBackups(sample).some((backup) => backup.vmid === vmid),
    }),
  );

/** The folders in which the nodes' storages hold guest backups. Undefined if there are none. */
export function backupFolders(world: World): readonly string[] | undefined {
  const folders = nodesOf(world)
    .flatMap((node) => storagesOf(world, node).flatMap((storage) => volumesOf(world, node, storage)))
    .flatMap(({ content, path }) => (content === 'backup' && path ? [parentOf(path)] : []));
  return folders.length > 0 ? [...new Set(folders)] : undefined;
}

/** The checks for an exercise that names the folders with its `backups`. */
export function backupRemovals(folders: readonly string[] | undefined): readonly RemovalFinder[] {
  return folders ? [givenBackups(folders), madeBackups] : [];
}
