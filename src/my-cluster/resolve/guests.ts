/** Resolves the pasted guests with their node, storages, replicas and HA settings. */
import type { Guest } from '../inventory.ts';
import { LIMITS } from '../limits.ts';
import { LimitError, type Paste, type PastedGuest, type PastedJob } from '../parse/paste.ts';
import { backupJobsOf, nodesWithoutBackup, rareBackupsOf, recurringJobs } from './backups.ts';
import { guestNeeds } from './guest-needs.ts';
import { guestHa } from './ha.ts';
import { clamp, safeName } from './names.ts';
import type { Nodes } from './nodes.ts';
import { replicasOf } from './replicas.ts';
import type { Storages } from './storages.ts';

function homeOf(nodes: Nodes, guest: PastedGuest, jobs: readonly PastedJob[]) {
  const known = nodes.find(guest.node) ?? nodes.find(guest.seenOn) ?? nodes.find(jobs[0]?.source);
  if (known !== undefined) return { node: known };
  const free = nodes.list.find(({ name }) => !jobs.some(({ target }) => nodes.find(target) === name));
  return { node: (free ?? nodes.list[0])?.name ?? '', isNodeAssumed: nodes.list.length > 1 || undefined };
}

/**
 * Whether the entry is an existing guest and not a template. The HA state `not found` marks a resource whose guest no
 * longer exists.
 */
function isGuest({ id, isTemplate, haState }: PastedGuest): boolean {
  return id >= 100 && id < 1e9 && !isTemplate && haState !== 'not found';
}

/**
 * Returns the inventory's guests in id order, including those that only a replication job mentions.
 * @throws LimitError if there are too many guests.
 */
export function resolveGuests(paste: Paste, nodes: Nodes, storages: Storages): Guest[] {
  const pasted = new Map(paste.guests);
  const backupJobs = recurringJobs(paste);
  const jobs = new Map<number, PastedJob[]>();
  for (const job of paste.jobs.values()) {
    if (job.isRemoved) continue;
    const id = Number.parseInt(job.id, 10);
    jobs.set(id, [...(jobs.get(id) ?? []), job].slice(0, LIMITS.nodes));
    if (!pasted.has(id)) pasted.set(id, { id, line: job.line });
    if (pasted.size > LIMITS.guests) throw new LimitError('guests');
  }
  return [...pasted.values()]
    .filter(isGuest)
    .sort((one, other) => one.id - other.id)
    .map((guest) => {
      const { id, type = 'vm', lock } = guest;
      const home = homeOf(nodes, guest, jobs.get(id) ?? []);
      const replicas = replicasOf(paste, nodes, home.node, jobs.get(id) ?? []);
      const ownJobs = backupJobsOf(paste, backupJobs, nodes, guest, home);
      const backups = ownJobs?.map(({ storage, line }) => storages.nameOf(storage, line));
      return {
        id,
        type,
        name: safeName('guest', guest.name ?? `${type}${id}`),
        ...home,
        memoryMib: clamp(guest.memoryMib ?? (type === 'vm' ? 2048 : 512), 16, 2 ** 24),
        diskGib: clamp(guest.diskGib ?? 32, 1, 2 ** 20),
        ...guestNeeds(paste, storages, guest, replicas.length > 0),
        cpus: type === 'vm' && guest.cpus ? clamp(Math.ceil(guest.cpus), 1, 100_000) : undefined,
        usedMemoryMib: guest.usedMemoryMib,
        rootUsedPercent: guest.rootUsedPercent,
        replicas,
        ...guestHa(paste, nodes, guest),
        isSeenRunning: guest.isRunning || undefined,
        startsOnBoot: guest.startsOnBoot || undefined,
        lock: lock ? safeName('storage', lock) : undefined,
        unsavedOn: backups?.length ? nodesWithoutBackup(paste, backupJobs, nodes, guest) : undefined,
        backups: backups && [...new Set(backups)].slice(0, 16),
        rareBackups: ownJobs && rareBackupsOf(paste, ownJobs, storages),
      };
    });
}
