/** The steps and log output of `vzdump` for one guest. */

import { type Backup, backupBytes, writeBackup } from '#simulator/guests/backup.ts';
import { clusterGuests, guestConfigFile } from '#simulator/guests/config.ts';
import { type GuestKind, guestKindOf } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { clockDuration } from '#simulator/migration/texts.ts';
import { putFile } from '#simulator/os/files/put-file.ts';
import { clockText, dateText, wallTime } from '#simulator/os/wall-clock.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { storeFile } from '#simulator/storage/directory/files.ts';
import type { Storage } from '#simulator/storage/types.ts';
import { fail, PveError } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import { strerror } from '../../strerror.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { isHaStarted, removeLockSetting, requireUnlocked, writeGuest } from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';
import { backUpContainer } from './container.ts';
import type { BackupJob, Mode } from './job.ts';
import { markBackups, type Retention, retentionText } from './retention.ts';
import { backUpVm } from './vm.ts';
import { reportWriteError } from './write-error.ts';

/** Options shared by all guests of a `vzdump` run. */
export interface BackupOptions {
  readonly mode: Mode;
  /** The directory for the archives. `ending` is their compression suffix, such as `.zst`. */
  readonly directory: string;
  readonly ending: string;
  readonly storage: Storage;
  /** The retention policy; absent to keep all backups. */
  readonly retention?: Retention;
  /** Whether to prune backups beyond the retention policy. */
  readonly isRemoving: boolean;
  readonly limit: BackupJob['limit'];
  /** How long the job waits for the node's backup lock. */
  readonly lockWaitS: number;
  readonly isKilled: BackupJob['isKilled'];
  /** Writes a line to the system log. */
  readonly syslog: (line: string, level: 'INFO' | 'ERROR') => void;
}

/** Holds the log of each guest's latest backup. */
const LOG_DIRECTORY = '/var/log/vzdump';

/** Formats an archive size, e.g. `355MB`. */
function sizeText(bytes: number): string {
  const kib = bytes / 1024;
  if (kib < 1024) return `${Math.floor(kib)}KB`;
  return kib < 1024 ** 2 ? `${Math.floor(kib / 1024)}MB` : `${(kib / 1024 ** 2).toFixed(2)}GB`;
}

function timestamp({ ctx, host }: Process): string {
  const time = wallTime(ctx.world, host, ctx.nowMs);
  return `${dateText(time)} ${clockText(time)}`;
}

/** The timestamp in file names, such as `2026_11_22-07_00_12`. */
function stampOf(startedAt: string): string {
  return startedAt.replaceAll(/[-:]/g, '_').replace(' ', '-');
}

/** Writes the archive. @throws PveError when the disk is full */
function store(job: BackupJob, backup: Backup): void {
  const stored = storeFile(job.worker.ctx, job.worker.host, job.archive, writeBackup(backup));
  if (!stored.ok) fail(reportWriteError(job, strerror(stored.errno)));
}

/**
 * Locks a local guest, archives it, prunes its backups and unlocks it. `name` is the archive's path without extension.
 * @throws PveError
 */
function* backUp(
  worker: Process,
  kind: GuestKind,
  vmid: string,
  options: BackupOptions,
  name: string,
  logLine: BackupJob['logLine'],
): ProgramRun {
  const { ctx, host } = worker;
  const isUp = isRunning(worker, vmid);
  logLine(`status = ${isUp ? 'running' : 'stopped'}`);
  const mode: Mode = isUp ? options.mode : 'stop';
  yield* awaitLock(worker, configLock(kind, vmid));
  const text = guestConfigFile(ctx.world, host, kind.type, vmid) ?? fail(`unable to find VM '${vmid}'`);
  const config = requireUnlocked(worker, kind, vmid);
  const archive = `${name}.${kind.type === 'lxc' ? 'tar' : 'vma'}${options.ending}`;
  const { isKilled, limit } = options;
  const job: BackupJob = {
    worker,
    kind,
    vmid,
    text,
    mode,
    isRunning: isUp,
    limit,
    archive,
    isKilled,
    logLine,
    finishArchive: (volumes) => {
      const backup: Backup = { type: kind.type === 'lxc' ? 'lxc' : 'qemu', vmid, config, volumes };
      store(job, backup);
      logLine(`archive file size: ${sizeText(backupBytes(backup))}`);
      prune(worker, vmid, options, logLine);
    },
  };
  writeGuest(worker, kind, vmid, { ...config, lock: 'backup' });
  try {
    if (kind.type === 'lxc') yield* backUpContainer(job);
    else job.finishArchive(yield* backUpVm(job));
  } finally {
    if (ctx.world.os[host]?.boot === 'up' && !isKilled()) removeLockSetting(worker, kind, vmid, 'backup');
  }
  return 0;
}

/**
 * Checks that the guest may be backed up with these options.
 * @throws PveError if stop mode conflicts with HA, or the backup limit is reached
 */
function requireAllowed(worker: Process, kind: GuestKind, vmid: string, options: BackupOptions): void {
  const { mode, storage, retention, isRemoving } = options;
  if (mode === 'stop' && isHaStarted(worker, kind, vmid)) {
    fail(
      'Cannot execute a backup with stop mode on a HA managed and enabled Service. Use snapshot mode or disable the Service.',
    );
  }
  if (retention === undefined || isRemoving) return;
  const limit = Object.values(retention).reduce((sum, count) => sum + count, 0);
  if (markBackups(worker, storage, retention, { vmid, type: kind.type }).length < limit) return;
  fail(
    `There is a max backup limit of ${limit} enforced by the target storage or the vzdump parameters. Either increase the limit or delete old backups.`,
  );
}

/** Backs up one guest and writes a log file next to the archive. Returns 1 on failure. */
export function* backUpGuest(worker: Process, vmid: string, options: BackupOptions): ProgramRun {
  const { ctx, host } = worker;
  const guest = clusterGuests(ctx.world, host).find((other) => other.vmid === vmid);
  const kind = guest && guestKindOf(guest.type);
  const sinceMs = ctx.nowMs;
  const startedAt = timestamp(worker);
  const log: string[] = [];
  const logLine = (line: string, level = 'INFO') => {
    worker.out(`${level}: ${line}\n`);
    log.push(`${timestamp(worker)} ${level}: ${line}\n`);
    if (kind)
      putFile(ctx, host, `${LOG_DIRECTORY}/${kind.type}-${vmid}.log`, log.at(-1) ?? '', log.length > 1);
  };
  const announce = (line: string, level: 'INFO' | 'ERROR' = 'INFO'): void => {
    logLine(line, level);
    options.syslog(line, level);
  };
  const name = `${options.directory}/vzdump-${kind?.type}-${vmid}-${stampOf(startedAt)}`;
  try {
    if (!kind) return fail(`unable to find VM '${vmid}'`);
    requireAllowed(worker, kind, vmid, options);
    announce(`Starting Backup of VM ${vmid} (${kind.type})`);
    worker.out(`INFO: Backup started at ${startedAt}\n`);
    yield* backUp(worker, kind, vmid, options, name, logLine);
    announce(`Finished Backup of VM ${vmid} (${clockDuration(ctx.nowMs - sinceMs)})`);
    worker.out(`INFO: Backup finished at ${timestamp(worker)}\n`);
    storeFile(ctx, host, `${name}.log`, log.join(''));
    return 0;
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    announce(`Backup of VM ${vmid} failed - ${error.message}`, 'ERROR');
    worker.out(`INFO: Failed at ${timestamp(worker)}\n`);
    if (kind) storeFile(ctx, host, `${name}.log`, log.join(''));
    return 1;
  }
}

/** Removes the guest's backups that the retention policy does not keep. */
function prune(worker: Process, vmid: string, options: BackupOptions, logLine: BackupJob['logLine']): void {
  const { storage, retention, isRemoving } = options;
  if (retention === undefined || !isRemoving) return;
  logLine(`prune older backups with retention: ${retentionText(retention)}`);
  const old = markBackups(worker, storage, retention, { vmid }).filter(({ isKept }) => !isKept);
  for (const { id } of old) {
    logLine(`removing backup '${id}'`);
    freeVolume(worker.ctx, worker.host, id);
  }
  logLine(`pruned ${old.length} backup(s)${old.length > 0 ? ' not covered by keep-retention policy' : ''}`);
}
