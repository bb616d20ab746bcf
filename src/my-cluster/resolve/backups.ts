/** Determines which backup jobs cover a guest. */

import type { Guest } from '../inventory.ts';
import type { Paste, PastedBackupJob, PastedGuest } from '../parse/paste.ts';
import { isRecurring, longestPauseDays } from '../report/schedule-gap.ts';
import type { Topic } from '../topics.ts';
import type { Nodes } from './nodes.ts';
import type { Storages } from './storages.ts';

const WEEK_DAYS = 7;

type Home = Pick<Guest, 'node' | 'isNodeAssumed'>;

function isTopicComplete({ topics, flaws }: Paste, wanted: Topic): boolean {
  return topics.some(({ topic }) => topic === wanted) && !flaws.some(({ topic }) => topic === wanted);
}

/**
 * Whether a job selects the guest: by pool, by id list or as one of all guests, in this order of precedence.
 * Undefined if the job selects by pool and the guest's pool is unknown.
 */
function selects({ pool, ids, isAll, excluded }: PastedBackupJob, { id, resourcePool }: PastedGuest) {
  if (pool) return resourcePool === undefined ? undefined : resourcePool === pool;
  return ids ? ids.includes(id) : isAll && !excluded.includes(id);
}

function covers(job: PastedBackupJob, guest: PastedGuest, home: Home, nodes: Nodes): boolean | undefined {
  const isSelected = selects(job, guest);
  if (isSelected === false || job.node === undefined) return isSelected;
  return home.isNodeAssumed ? undefined : nodes.find(job.node) === home.node && isSelected;
}

/** Whether the job can write to its storage, which must exist, be enabled, accept backups and be available on the guest's node. */
function canWrite(paste: Paste, job: PastedBackupJob, home: Home, nodes: Nodes): boolean {
  const { storages } = paste;
  const isListed = isTopicComplete(paste, 'storages');
  // `local` exists even if `storage.cfg` does not list it.
  if (isListed && job.storage !== 'local' && !storages.has(job.storage)) return false;
  const { isDisabled, content, nodes: allowed } = storages.get(job.storage) ?? {};
  return (
    !isDisabled &&
    (content?.includes('backup') ?? true) &&
    (allowed?.some((name) => nodes.find(name) === home.node) ?? true)
  );
}

/** Returns the jobs that will keep running, and reports the schedules that cannot be read. */
export function recurringJobs({ backupJobs, settings, flaws }: Paste): PastedBackupJob[] {
  return backupJobs.filter(({ schedule, line }) => {
    const recurs = schedule !== undefined && isRecurring(schedule, settings.date);
    if (recurs === undefined)
      flaws.push({ kind: 'unclear', topic: 'backups', line, text: `schedule ${schedule}` });
    return recurs;
  });
}

/** Returns the jobs that back up a guest. Undefined if none was found but the pasted output cannot rule one out. */
export function backupJobsOf(
  paste: Paste,
  all: readonly PastedBackupJob[],
  nodes: Nodes,
  guest: PastedGuest,
  home: Home,
): PastedBackupJob[] | undefined {
  const answers = all.map((job) => canWrite(paste, job, home, nodes) && covers(job, guest, home, nodes));
  const jobs = all.filter((_, at) => answers[at]);
  const isListed = isTopicComplete(paste, 'backups');
  return jobs.length > 0 || (isListed && !answers.includes(undefined)) ? jobs : undefined;
}

/** The storages to which none of the jobs writes at least once a week, each with its jobs' shortest pause. */
export function rareBackupsOf(
  { settings }: Paste,
  jobs: readonly PastedBackupJob[],
  storages: Storages,
): Guest['rareBackups'] {
  const rare = [...Map.groupBy(jobs, ({ storage, line }) => storages.nameOf(storage, line))]
    .map(([storage, own]) => ({
      storage,
      days: Math.min(...own.map(({ schedule = '' }) => longestPauseDays(schedule, settings.date))),
    }))
    .filter(({ days }) => days > WEEK_DAYS);
  return rare.length > 0 ? rare.slice(0, 16) : undefined;
}

/** Returns the nodes on which no job would back up the guest, because jobs or their storages are bound to others. */
export function nodesWithoutBackup(
  paste: Paste,
  all: readonly PastedBackupJob[],
  nodes: Nodes,
  guest: PastedGuest,
): string[] | undefined {
  const jobs = all.filter((job) => selects(job, guest) !== false);
  if (jobs.some(({ node, storage }) => node === undefined && !paste.storages.get(storage)?.nodes))
    return undefined;
  const names = nodes.list
    .map(({ name }) => name)
    .filter(
      (node) =>
        !jobs.some(
          (job) => covers(job, guest, { node }, nodes) !== false && canWrite(paste, job, { node }, nodes),
        ),
    );
  return names.length > 0 && isTopicComplete(paste, 'backups') ? names : undefined;
}
