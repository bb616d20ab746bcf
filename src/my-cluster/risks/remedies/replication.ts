/** Fixes that create replication jobs or run them again, where the data fits. */
import type { Guest, Node, Replica } from '../../inventory.ts';
import { hasData } from '../../report/running.ts';
import { DEFAULT_SCHEDULE } from '../../resolve/replicas.ts';
import { isRead } from '../../topics.ts';
import { diskStorages, indexCluster } from '../finding.ts';
import { failoverNodes } from '../targets.ts';
import { canAddRule, canRunOn, restrictToViableNodes } from './failover.ts';
import {
  addCommands,
  addGuestCommands,
  type Condition,
  changeGuests,
  guestsOf,
  type Note,
  nameOrPlaceholder,
  onlyWhen,
  type Plan,
  sh,
} from './plan.ts';
import { isBefore, placementOf } from './release.ts';
import { book, demandOf, jobShortageOf, type Ledger, openLedger, percentOn, shortageOf } from './zfs-room.ts';

/**
 * The targets of the guest's new jobs, or the reason why it gets none. One is enough if HA can be limited to it: the
 * `partner` that its node already uses, which keeps the rules few, or else the emptiest.
 */
function chooseTargets(ledger: Ledger, guest: Guest, canLimit: boolean, partner?: string): string[] | Note {
  const { lookup } = ledger;
  if (!guest.diskSizes || !guest.isConfigRead || !isRead(lookup.inventory, 'replication'))
    return { code: 'roomUnknown' };
  const isBlocked =
    guest.ties?.some(({ kind }) => kind === 'path') ||
    diskStorages(lookup, guest).some(({ kind }) => kind === 'local');
  const possible = failoverNodes(lookup, guest);
  const isReady = (node: Node): boolean => !isBlocked && !node.isOffline && canRunOn(lookup, guest, node);
  const usual = canLimit && possible.find(({ name }) => name === partner);
  if (usual && isReady(usual) && !shortageOf(demandOf(ledger, guest, [usual.name]))) return [usual.name];
  const ready = possible.filter(isReady);
  if (ready.length === 0 || (!canLimit && ready.length < possible.length)) return { code: 'noTarget' };
  const targets = ready
    .map(({ name }) => ({ name, percent: percentOn(name, demandOf(ledger, guest, [name])) }))
    .sort((one, other) => one.percent - other.percent)
    .slice(0, canLimit ? 1 : undefined)
    .map(({ name }) => name);
  return shortageOf(demandOf(ledger, guest, targets)) ?? targets;
}

export function addReplicas(plan: Plan): void {
  const ledger = openLedger(indexCluster(plan.fixed));
  const isUpgrading = placementOf(plan.fixed.inventory) === 'upgrading';
  const jobs = new Map<number, Replica[]>();
  const partners = new Map<string, string | undefined>();
  // HA guests get the space first, because HA would start them without their disks.
  for (const guest of guestsOf(plan).sort((one, other) => Number(!one.isHa) - Number(!other.isHa))) {
    const canLimit = !isUpgrading && canAddRule(ledger.lookup, guest);
    const targets = chooseTargets(ledger, guest, canLimit, partners.get(guest.node));
    if (!Array.isArray(targets)) {
      plan.notes.push({ ...targets, guest: guest.id });
      continue;
    }
    partners.set(guest.node, targets[0]);
    book(demandOf(ledger, guest, targets));
    jobs.set(
      guest.id,
      targets.map((node, at) => ({
        node,
        job: `${guest.id}-${at}`,
        schedule: DEFAULT_SCHEDULE,
        state: 'ok',
        ageS: 0,
      })),
    );
  }
  const guests = guestsOf(plan).filter(({ id }) => jobs.has(id));
  const jobsOf = ({ id }: Guest): Replica[] => jobs.get(id) ?? [];
  onlyWhen(plan, 'noExtraData', () =>
    addGuestCommands(plan, guests, (guest, id) =>
      jobsOf(guest).map(
        ({ node, schedule }, at) =>
          sh`pvesr create-local-job ${id}-${at} ${nameOrPlaceholder(plan, node)} --schedule ${schedule}`,
      ),
    ),
  );
  changeGuests(plan, guests, (guest) => ({ replicas: jobsOf(guest) }));
  onlyWhen(plan, 'replicated', () =>
    restrictToViableNodes(
      plan,
      guestsOf(plan).filter(({ id }) => jobs.has(id)),
    ),
  );
}

/** Says why running this job is not known to be safe. */
function hazardOf(ledger: Ledger, guest: Guest, replica: Replica): Note | undefined {
  const isOffline = ledger.lookup.inventory.nodes.some(
    (node) => node.isOffline && node.name === replica.node,
  );
  // After a failover, the job has no last run and its target holds the original.
  if (replica.isEmpty && !hasData(replica)) return { code: 'mayHoldOriginal' };
  if (isOffline) return { code: 'targetOffline' };
  const shortage = jobShortageOf(ledger, guest, replica.node);
  // An existing replica receives only the changes.
  return hasData(replica) && shortage?.code === 'roomUnknown' ? undefined : shortage;
}

type JobFilter = (guest: Guest) => Replica[];

function affectedJobs({ findings }: Plan): JobFilter {
  const affected = new Set(findings.map(({ guest, node }) => `${guest} ${node}`));
  return ({ id, replicas }) => replicas.filter(({ node }) => affected.has(`${id} ${node}`));
}

/** Returns those of the guests' jobs that must not be run, and notes why. */
function unsafeJobs(plan: Plan, guests: readonly Guest[], jobsOf: JobFilter): Set<Replica> {
  const ledger = openLedger(indexCluster(plan.fixed));
  const unsafe = new Set<Replica>();
  for (const guest of guests)
    for (const replica of jobsOf(guest)) {
      const hazard = hazardOf(ledger, guest, replica);
      if (!hazard) continue;
      plan.notes.push({ ...hazard, guest: guest.id });
      unsafe.add(replica);
    }
  return unsafe;
}

function safeJobs(plan: Plan): JobFilter {
  const jobsOf = affectedJobs(plan);
  const unsafe = unsafeJobs(plan, guestsOf(plan), jobsOf);
  return (guest) => jobsOf(guest).filter((replica) => !unsafe.has(replica));
}

/** Adds a command for each job, which ends in the job's id. */
function addJobCommands(plan: Plan, jobsOf: JobFilter, prefix: string): void {
  addGuestCommands(plan, guestsOf(plan), (guest, id) =>
    jobsOf(guest).map(
      ({ job }) => prefix + (job ? sh`${id}-${Number(job.split('-')[1])}` : sh`${'<JOB-ID>'}`),
    ),
  );
}

function runJobs(plan: Plan, jobsOf: JobFilter, condition?: Condition): void {
  onlyWhen(plan, condition, () => addJobCommands(plan, jobsOf, 'pvesr schedule-now '));
  changeGuests(plan, guestsOf(plan), (guest) => ({
    replicas: guest.replicas.map((each) =>
      jobsOf(guest).includes(each) ? { ...each, state: 'ok', ageS: 0, hasFailed: undefined } : each,
    ),
  }));
}

export function enableJobs(plan: Plan): void {
  const jobsOf = safeJobs(plan);
  addJobCommands(plan, jobsOf, 'pvesr enable ');
  runJobs(plan, jobsOf);
}

export function retryJobs(plan: Plan): void {
  addJobCommands(plan, affectedJobs(plan), 'tail /var/log/pve/replicate/');
  const jobsOf = safeJobs(plan);
  // A disabled job runs once it is enabled, which is the fix of its other risk.
  runJobs(plan, (guest) => jobsOf(guest).filter(({ state }) => state !== 'disabled'), 'causeRemoved');
}

/** The scheduler runs every enabled job of its node, so all of them have to be safe. */
export function startScheduler(plan: Plan): void {
  const { nodes, guests } = plan.fixed.inventory;
  const sources = new Set(guestsOf(plan).map(({ node }) => node));
  const neighbours = guests.filter(({ node }) => sources.has(node));
  const unsafe = unsafeJobs(plan, neighbours, ({ replicas }) =>
    replicas.filter(({ state }) => state !== 'disabled'),
  );
  for (const { node, replicas } of neighbours)
    if (replicas.some((each) => unsafe.has(each))) sources.delete(node);
  for (const node of nodes.filter(({ name }) => sources.has(name)))
    addCommands(
      plan,
      node.name,
      `systemctl enable --now ${isBefore(node, 7, 1) ? 'pvesr.timer' : 'pvescheduler'}`,
    );
  const jobsOf = affectedJobs(plan);
  runJobs(plan, (guest) => (sources.has(guest.node) ? jobsOf(guest) : []));
}
