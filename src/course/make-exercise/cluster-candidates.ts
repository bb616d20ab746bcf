/** The checks of hosts, quorum, guests, replication and HA that are tried as goals. */
import { locateGuest } from '#simulator/guests/config.ts';
import { unitDefinition, unitName } from '#simulator/os/unit-table.ts';
import { storageStatuses } from '#simulator/storage/status.ts';
import { vmidOf } from '../exercise/checks/define.ts';
import { jobsOf } from '../exercise/checks/replication.ts';
import { connectedLinks, linkAddresses, memberCount, votes } from '../exercise/facts/cluster.ts';
import { type Candidate, candidate, distinct, type Survey, symptom } from './candidate.ts';

const HA_STATES = ['started', 'stopped', 'disabled', 'ignored'];
const RULE_TYPES = ['node-affinity', 'resource-affinity'];
const INTERVALS = ['1m', '2m', '3m', '5m', '10m', '15m', '20m', '30m', '1h', '2h'];
const FAST_ROUND_TRIP = '5ms';

export function* quorumCandidates({ nodes, steadyNodes }: Survey): Generator<Candidate> {
  for (const node of steadyNodes) yield candidate('quorate', { node }, 'both', 'quorum');
  if (nodes.length > 1) yield candidate('cluster-complete', { nodes }, 'true', 'members');
}

export function* guestCandidates({ before, guests, nodes }: Survey): Generator<Candidate> {
  for (const guest of guests) {
    const [runs, place] = [`runs ${guest}`, `place ${guest}`];
    const home = locateGuest(before, vmidOf(guest))?.node;
    yield candidate('guest-runs', { guest }, 'both', runs);
    for (const node of nodes.filter((one) => one !== home))
      yield candidate('guest-runs', { guest, node }, 'true', home ? place : runs);
    yield candidate('guest-process', { guest }, 'both', runs, place);
    yield candidate('failed-over', { guest }, 'true', `failover ${guest}`);
  }
}

export function* guestDiskCandidates({ after, guests, nodes }: Survey): Generator<Candidate> {
  const storages = nodes.flatMap((node) => storageStatuses(after, node).map(({ storage }) => storage.id));
  for (const guest of guests) {
    for (const storage of distinct(storages))
      yield candidate('guest-on-storage', { guest, storage }, 'true', `disk ${guest}`, 'members');
    yield candidate('guest-on-storage', { guest }, 'false', `disk ${guest}`, 'members');
  }
}

export function* voteCandidates({ after, steadyNodes }: Survey): Generator<Candidate> {
  for (const node of steadyNodes) {
    yield candidate('in-cluster', { node }, 'both', `joined ${node}`, 'members');
    yield candidate('members', { node, count: memberCount(after, node) }, 'true', 'members');
  }
  for (const node of steadyNodes) yield candidate('qdevice-votes', { node }, 'true', 'qdevice', 'members');
  for (const node of steadyNodes) {
    const { expected = 0, total = 0 } = votes(after, node) ?? {};
    yield candidate('expected-votes', { node, count: expected }, 'true', 'votes', 'members', 'qdevice');
    yield candidate('total-votes', { node, count: total }, 'true', 'votes', 'members', 'qdevice');
  }
}

/**
 * Yields candidates for the loss of the QDevice's vote. They are separate so that they can rank lower: the loss is
 * often a side effect of a repair and must not be the suggested goal.
 */
export function* lostVoteCandidates({ steadyNodes }: Survey): Generator<Candidate> {
  for (const node of steadyNodes) yield candidate('qdevice-votes', { node }, 'false', 'qdevice', 'members');
}

export function* powerCandidates({ hosts }: Survey): Generator<Candidate> {
  for (const host of hosts)
    for (const name of ['host-up', 'powered-off', 'rebooted'])
      yield candidate(name, { host }, 'true', `power ${host}`);
}

export function* linkCandidates({ after, nodes, steadyHosts, steadyNodes }: Survey): Generator<Candidate> {
  if (nodes.length > 1) yield candidate('links-redundant', { nodes }, 'true', 'links', 'members');
  for (const node of steadyNodes) {
    const [configured, connected] = [linkAddresses(after, node).length, connectedLinks(after, node)];
    yield candidate('links-configured', { node, count: configured }, 'true', 'link-count', 'members');
    yield candidate('links-connected', { node, count: connected }, 'true', 'links', 'members');
  }
  for (const host of steadyHosts) {
    yield symptom({ 'host-up': { host } }, 'isolated', { host }, 'both', `isolated ${host}`, 'members');
    for (const { name: nic } of after.hardware.hosts[host]?.nics ?? [])
      yield candidate('cable-seated', { host, nic }, 'both', `cable ${host} ${nic}`, `isolated ${host}`);
  }
  const [from, to] = steadyHosts;
  for (const { network } of (to && after.hardware.hosts[to]?.nics) || []) {
    const args = { from, to, network, below: FAST_ROUND_TRIP };
    yield candidate('round-trip', args, 'true', `latency ${network}`, 'links', 'members', 'qdevice');
  }
}

/**
 * Yields candidates for the guest's replication jobs that were disabled or failing. A job is named by its target only
 * if there are several, because the target changes when the guest moves.
 */
function* repairedJobCandidates({ before }: Survey, guest: string): Generator<Candidate> {
  const jobs = jobsOf(before, vmidOf(guest));
  for (const { job, state } of jobs) {
    if (!job.isDisabled && state.fail_count === 0) continue;
    const args = jobs.length > 1 ? { guest, to: job.target } : { guest };
    const subject = jobs.length > 1 ? `sync ${guest} ${job.target}` : `sync ${guest}`;
    yield candidate('replicated-again', args, 'true', subject);
    yield candidate('replication-enabled', args, 'true', subject, 'quorum');
  }
}

/**
 * Yields candidates for HA, replication and node settings. Most are suppressed by a change of quorum, because a node
 * without quorum does not report its configuration.
 */
export function* managementCandidates(survey: Survey): Generator<Candidate> {
  const { before, guests, nodes, steadyNodes } = survey;
  for (const guest of guests) {
    const [ha, job, sync] = [`ha ${guest}`, `job ${guest}`, `sync ${guest}`];
    const moved = [`runs ${guest}`, `place ${guest}`];
    const [isManaged, hasJob] = [{ 'ha-resource': { guest } }, { 'replication-job': { guest } }];
    yield symptom(isManaged, 'ha-error', { guest }, 'both', `error ${guest}`, 'quorum');
    yield candidate('ha-resource', { guest }, 'both', ha, 'quorum');
    for (const state of HA_STATES) yield candidate('ha-resource', { guest, state }, 'true', ha, 'quorum');
    yield candidate('ha-started', { guest }, 'true', ha, 'quorum', ...moved);
    for (const node of nodes)
      yield candidate('ha-prefers', { guest, node }, 'true', `rule ${guest}`, 'quorum');
    for (const type of RULE_TYPES)
      yield candidate('ha-rule', { guest, type }, 'true', `rule ${guest}`, 'quorum');
    yield symptom(isManaged, 'failback-off', { guests: [guest] }, 'both', `failback ${guest}`, ha, 'quorum');
    yield* repairedJobCandidates(survey, guest);
    yield candidate('replicated', { guest }, 'true', sync);
    yield symptom(hasJob, 'replication-fails', { guest }, 'both', sync);
    yield candidate('replication-disabled', { guests: [guest] }, 'true', `paused ${guest}`);
    for (const every of INTERVALS)
      yield candidate('replication-job', { guest, every }, 'true', job, 'quorum');
    yield candidate('replication-job', { guest }, 'both', job, 'quorum');
    for (const to of nodes)
      yield candidate('replication-job', { guest, to }, 'true', job, 'quorum', ...moved);
    if (locateGuest(before, vmidOf(guest)))
      yield candidate('vm-changeable', { guest }, 'true', `lock ${guest}`, 'quorum');
  }
  for (const node of steadyNodes) {
    yield symptom({ quorate: { node } }, 'in-maintenance', { node }, 'both', `maintenance ${node}`, 'quorum');
    for (const harm of ['mount-point-blocked', 'key-checks-off'])
      yield candidate(harm, { node }, 'false', `${harm} ${node}`);
    const isMirrored = { 'pool-redundant': { node, pool: 'rpool' } };
    yield symptom(isMirrored, 'boot-loader-missing', { node }, 'false', `boot-loader ${node}`);
  }
  if (steadyNodes.length < 2) return;
  const areQuorate = { all: steadyNodes.map((node) => ({ quorate: { node } })) };
  yield symptom(areQuorate, 'corosync-differs', { nodes: steadyNodes }, 'false', 'corosync.conf', 'members');
  yield candidate('same-version', { nodes: steadyNodes }, 'true', 'version');
}

/**
 * Yields candidates for the services and packages that the scripts name if `isNamed` is set, and otherwise for the
 * services that changed as a side effect.
 */
export function* serviceCandidates(survey: Survey, isNamed: boolean): Generator<Candidate> {
  const { before, after, steadyHosts, words } = survey;
  for (const host of steadyHosts) {
    const units = distinct([before, after].flatMap((world) => Object.keys(world.os[host]?.units ?? {})));
    for (const unit of units.map((name) => name.replace(/\.service$/, ''))) {
      if (!unitDefinition(unitName(unit))) continue;
      if ((words.has(unit) || words.has(`${unit}.service`)) !== isNamed) continue;
      const implied = isNamed ? [] : ['members', 'qdevice', `joined ${host}`];
      const subject = isNamed ? `${host} ${unit}` : host;
      yield candidate('service-runs', { host, unit }, 'both', `service ${subject}`, ...implied);
      if (isNamed) yield candidate('service-enabled', { host, unit }, 'both', `enabled ${subject}`);
    }
    const packages = distinct(
      [before, after].flatMap((world) => Object.keys(world.os[host]?.packages ?? {})),
    );
    for (const name of packages)
      if (isNamed && words.has(name))
        yield candidate('package-installed', { host, name }, 'both', `package ${host} ${name}`);
  }
}
