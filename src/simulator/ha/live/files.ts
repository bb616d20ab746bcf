/** The files below `/etc/pve/ha`, as a daemon of one host reads and writes them. */
import { intern, memoize } from '../../kernel/memoize.ts';
import type { Context } from '../../kernel/types.ts';
import { isMounted, isWritable, writeErrorText } from '../../pmxcfs/cluster-status.ts';
import { entryAt } from '../../pmxcfs/database.ts';
import { commitFile, commitRemoval } from '../../pmxcfs/replicate.ts';
import type { DatabaseEntry } from '../../pmxcfs/types.ts';
import { clusterFileError } from '../cluster-error.ts';
import type { LrmStatus, ManagerStatus } from '../types.ts';
import { formatLrmStatus, parseLrmStatus, parseManagerStatus } from './status-texts.ts';
import type { HaWorld } from './types.ts';

const MANAGER_STATUS = 'ha/manager_status';
export const RESOURCES = 'ha/resources.cfg';
export const RULES = 'ha/rules.cfg';
export const GROUPS = 'ha/groups.cfg';
export const COMMANDS = 'ha/crm_commands';

/** Where a node's local resource manager writes its status. */
export const lrmStatusPath = intern((node) => `nodes/${node}/lrm_status`);

/** Parse caches, because both status files are written and read in every round. */
const managerStatuses = memoize(({ content }: DatabaseEntry) => parseManagerStatus(content));
const lrmStatuses = memoize(({ content }: DatabaseEntry) => parseLrmStatus(content));

function fileAt(world: HaWorld, host: string, path: string): DatabaseEntry | undefined {
  const pmxcfs = world.pmxcfs.hosts[host];
  const entry = pmxcfs?.process && entryAt(pmxcfs.database, path);
  return entry?.kind === 'file' ? entry : undefined;
}

/** The text of a file; undefined when it does not exist or `/etc/pve` is not mounted. */
export function readText(world: HaWorld, host: string, path: string): string | undefined {
  return fileAt(world, host, path)?.content;
}

/**
 * Writes a file and returns its new database entry.
 * @throws ClusterFileError without quorum, or while `/etc/pve` is not mounted
 */
export function writeText<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  path: string,
  text: string,
  pid = 0,
): DatabaseEntry | undefined {
  if (!isWritable(ctx.world, host)) {
    throw clusterFileError(
      isMounted(ctx.world, host)
        ? `unable to open file '/etc/pve/${path}.tmp.${pid}' - ${writeErrorText(ctx.world, host)}`
        : 'cfs connection refused - not mounted?',
    );
  }
  return commitFile(ctx, host, path, text, text);
}

/** Removes a file; nothing happens when there is none. */
export function removeFile<W extends HaWorld>(ctx: Context<W>, host: string, path: string): void {
  if (readText(ctx.world, host, path) !== undefined && isWritable(ctx.world, host))
    commitRemoval(ctx, host, path);
}

/**
 * Reads the manager status on this host; it is empty before the first manager has run. Do not modify the result.
 * @throws ClusterFileError if the file is damaged or `/etc/pve` is not mounted
 */
export function readManagerStatus(world: HaWorld, host: string): ManagerStatus {
  if (!isMounted(world, host)) throw clusterFileError('cfs connection refused - not mounted?');
  const file = fileAt(world, host, MANAGER_STATUS);
  if (file === undefined || file.content === '') return { node_status: {}, service_status: {} };
  const { status } = managerStatuses(file);
  if (status === undefined) throw clusterFileError(`unable to parse '/etc/pve/${MANAGER_STATUS}'`);
  return status;
}

/** Like `readManagerStatus`, but returns an empty status instead of throwing. Meant for display. */
export function managerStatusOrEmpty(world: HaWorld, host: string): ManagerStatus {
  const status = isMounted(world, host) ? storedManagerStatus(world, host) : undefined;
  return status ?? { node_status: {}, service_status: {} };
}

/** The manager status in the host's stored database, which outlasts pmxcfs. Undefined if it is missing or damaged. */
export function storedManagerStatus(world: HaWorld, host: string): ManagerStatus | undefined {
  const file = entryAt(world.pmxcfs.hosts[host]?.database, MANAGER_STATUS);
  return file?.kind === 'file' ? managerStatuses(file).status : undefined;
}

/** Reads a node's last LRM status; undefined if it was never written or the file is damaged. */
export function readLrmStatus(world: HaWorld, host: string, node: string): LrmStatus | undefined {
  const file = fileAt(world, host, lrmStatusPath(node));
  return file && lrmStatuses(file).status;
}

/**
 * Writes the manager status. `status` is cached, so do not modify it afterwards.
 * @throws ClusterFileError without quorum, or while `/etc/pve` is not mounted
 */
export function writeManagerStatus<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  status: ManagerStatus,
  pid: number,
): void {
  const file = writeText(ctx, host, MANAGER_STATUS, JSON.stringify(status), pid);
  if (file) managerStatuses.prime(file, { status });
}

/**
 * Writes this node's LRM status.
 * @throws ClusterFileError without quorum, or while `/etc/pve` is not mounted
 */
export function writeLrmStatus<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  { ...status }: LrmStatus,
  pid: number,
): void {
  status.results = { ...status.results };
  const file = writeText(ctx, host, lrmStatusPath(host), formatLrmStatus(status), pid);
  if (file) lrmStatuses.prime(file, { status });
}

/** Commands in the queue, oldest first. */
export function readCommands(world: HaWorld, host: string): string[] {
  return (readText(world, host, COMMANDS) ?? '').split('\n').filter((line) => line !== '');
}

/**
 * Appends a command to the CRM's queue.
 * @throws ClusterFileError without quorum
 */
export function queueCommand<W extends HaWorld>(ctx: Context<W>, host: string, command: string): void {
  writeText(ctx, host, COMMANDS, `${readText(ctx.world, host, COMMANDS) ?? ''}${command}\n`);
}

/** Whether HA has ever been used in this cluster: its resources, manager status or command queue is not empty. */
export function isHaInUse(world: HaWorld, host: string): boolean {
  for (const path of [RESOURCES, MANAGER_STATUS, COMMANDS]) if (readText(world, host, path)) return true;
  return false;
}
