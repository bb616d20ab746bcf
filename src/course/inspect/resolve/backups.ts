/** Which backup jobs cover a guest. */
import type { Guest } from '../inventory.ts';
import type { Paste, PastedBackupJob, PastedGuest } from '../parse/paste.ts';
import type { Nodes } from './nodes.ts';

type Home = Pick<Guest, 'node' | 'isNodeAssumed'>;

/** A job selects by pool, by list or all guests, in this order. Undefined if the guest's pool is unknown. */
function selects({ pool, ids, isAll, excluded }: PastedBackupJob, { id, resourcePool }: PastedGuest) {
  if (pool) return resourcePool === undefined ? undefined : resourcePool === pool;
  return ids ? ids.includes(id) : isAll && !excluded.includes(id);
}

function covers(job: PastedBackupJob, guest: PastedGuest, home: Home, nodes: Nodes): boolean | undefined {
  const isSelected = selects(job, guest);
  if (isSelected === false || job.node === undefined) return isSelected;
  return home.isNodeAssumed ? undefined : nodes.find(job.node) === home.node && isSelected;
}

/** A job fails if its storage is disabled or kept from the guest's node. */
function canWrite({ storages }: Paste, job: PastedBackupJob, home: Home, nodes: Nodes): boolean {
  const { isDisabled, nodes: allowed } = storages.get(job.storage) ?? {};
  return !isDisabled && (allowed?.some((name) => nodes.find(name) === home.node) ?? true);
}

/** The jobs that cover a guest. Undefined if none is known to, but one could. */
export function backupJobsOf(
  paste: Paste,
  nodes: Nodes,
  guest: PastedGuest,
  home: Home,
): PastedBackupJob[] | undefined {
  const answers = paste.backupJobs.map(
    (job) => canWrite(paste, job, home, nodes) && covers(job, guest, home, nodes),
  );
  const jobs = paste.backupJobs.filter((_, at) => answers[at]);
  const isListed =
    paste.topics.some(({ topic }) => topic === 'backups') &&
    !paste.flaws.some(({ topic }) => topic === 'backups');
  return jobs.length > 0 || (isListed && !answers.includes(undefined)) ? jobs : undefined;
}
