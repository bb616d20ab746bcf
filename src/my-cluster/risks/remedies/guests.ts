/** Fixes for a guest's own settings and replication jobs. */
import type { Guest, LocalResource } from '../../inventory.ts';
import { distinct } from '../finding.ts';
import {
  addCommands,
  addGuestCommands,
  type Condition,
  changeCluster,
  changeGuests,
  changeNodes,
  guestsOf,
  namesOf,
  nodesOf,
  onlyWhen,
  type Plan,
  type Remedy,
  sh,
} from './plan.ts';

/**
 * Creates a fix that drops local resources of this kind from the affected guests in the inventory. It adds no
 * commands.
 */
export function removeLocalResources(kind: LocalResource['kind']): Remedy {
  return (plan) =>
    changeGuests(plan, guestsOf(plan), ({ ties }) => ({ ties: ties?.filter((tie) => tie.kind !== kind) }));
}

export function ejectIso(plan: Plan): void {
  addGuestCommands(plan, guestsOf(plan), ({ ties = [] }, id) =>
    ties
      .filter(({ kind }) => kind === 'iso')
      .map(({ key }) => sh`qm set ${id} ${`--${key}`} none,media=cdrom`),
  );
  removeLocalResources('iso')(plan);
}

export function unlock(plan: Plan): void {
  const guests = guestsOf(plan);
  for (const node of distinct(guests.map((guest) => guest.node)))
    addCommands(plan, node, 'pvenode task list --source active');
  onlyWhen(plan, 'noTask', () =>
    addGuestCommands(plan, guests, ({ type }, id) => [
      type === 'vm' ? sh`qm unlock ${id}` : sh`pct unlock ${id}`,
    ]),
  );
  changeGuests(plan, guests, () => ({ lock: undefined }));
}

export function addBridges(plan: Plan): void {
  changeNodes(plan, nodesOf(plan), ({ bridges }) => ({
    bridges: bridges && distinct([...bridges, ...namesOf(plan)]).slice(0, 256),
  }));
}

type JobStep = (job: { syntax: string }) => string;

/** Adds commands that run the affected replication jobs again. `prepare` builds a command to run first for each job. */
function rerunJobs(plan: Plan, prepare?: JobStep, condition?: Condition): void {
  const affected = new Set(plan.findings.map(({ guest, node }) => `${guest} ${node}`));
  const jobsOf = ({ id, replicas }: Guest) => replicas.filter(({ node }) => affected.has(`${id} ${node}`));
  const runForJobs = (step: JobStep) =>
    addGuestCommands(plan, guestsOf(plan), (guest, id) =>
      jobsOf(guest).map(({ job }) =>
        step({ syntax: job ? sh`${id}-${Number(job.split('-')[1])}` : sh`${'<JOB-ID>'}` }),
      ),
    );
  if (prepare) runForJobs(prepare);
  onlyWhen(plan, condition, () => runForJobs((job) => sh`pvesr schedule-now ${job}`));
  changeGuests(plan, guestsOf(plan), (guest) => ({
    replicas: guest.replicas.map((each) =>
      jobsOf(guest).includes(each) ? { ...each, state: 'ok', ageS: 0 } : each,
    ),
  }));
}

export function enableJobs(plan: Plan): void {
  rerunJobs(plan, (job) => sh`pvesr enable ${job}`);
}

export function retryJobs(plan: Plan): void {
  rerunJobs(plan, (job) => sh`tail /var/log/pve/replicate/${job}`, 'causeRemoved');
}

export function startScheduler(plan: Plan): void {
  for (const node of distinct(guestsOf(plan).map((guest) => guest.node)))
    addCommands(plan, node, 'systemctl enable --now pvescheduler');
  rerunJobs(plan);
}

export function activateStorages(plan: Plan): void {
  for (const node of nodesOf(plan)) addCommands(plan, node, 'pvesm status');
  const names = namesOf(plan);
  const storages = plan.fixed.inventory.storages.map((each) =>
    names.includes(each.id) ? { ...each, inactiveOn: undefined } : each,
  );
  changeCluster(plan, { storages });
}
