/**
 * The local resource manager (LRM) of a node (ha-manager.md, section 5). It executes the manager's commands for the node's
 * services.
 */
import { accessFailure } from '../cluster-error.ts';
import type { LrmEnvironment } from '../environment.ts';
import { hasServiceToFence, servicesOn } from '../service-index.ts';
import { agentLock, isActiveState, type LrmStateName, type ManagerStatus } from '../types.ts';
import { dropOldResults, queueCommands, runJobs } from './jobs.ts';
import type { LrmState } from './state.ts';
import { tryPublishLrmStatus } from './status.ts';

/** The number of rounds without a service after which the LRM releases its lock. */
const IDLE_ROUNDS = 60;
/** How many seconds a restart waits for a lost lock before giving up. */
const LOST_LOCK_GIVE_UP_S = 90;

/** Creates the state of a newly started LRM and logs its first status. */
export function startLrm(env: Pick<LrmEnvironment, 'report'>): LrmState {
  env.report('status-change', { from: 'startup', to: 'wait_for_agent_lock' });
  return {
    status: 'wait_for_agent_lock',
    mode: 'active',
    services: {},
    jobs: {},
    results: {},
    tries: {},
    emptyRounds: 0,
    failedStops: 0,
    hasWatchdog: false,
  };
}

function changeStatus(lrm: LrmState, env: LrmEnvironment, to: LrmStateName): void {
  env.report('status-change', { from: lrm.status, to });
  lrm.status = to;
}

/** Counts the active services that are on this node or moving to it. */
function activeServices(lrm: LrmState, node: string): number {
  return Object.values(lrm.services).filter(
    (status) => (status.node === node || status.target === node) && isActiveState(status.state),
  ).length;
}

function hasJobs(lrm: LrmState): boolean {
  return Object.keys(lrm.jobs).length > 0;
}

function holdLock(lrm: LrmState, env: LrmEnvironment): boolean {
  if (!env.acquireLock(agentLock(env.node))) return false;
  env.feedWatchdog();
  lrm.hasWatchdog = true;
  return true;
}

function closeWatchdog(lrm: LrmState, env: LrmEnvironment): void {
  if (lrm.hasWatchdog) env.closeWatchdog();
  lrm.hasWatchdog = false;
}

function releaseLockAndWatchdog(lrm: LrmState, env: LrmEnvironment): void {
  closeWatchdog(lrm, env);
  env.releaseLock(agentLock(env.node));
}

/** Reads the manager's status into `lrm.services`. On failure, returns undefined and keeps the previous data. */
function readStatus(lrm: LrmState, env: LrmEnvironment): ManagerStatus | undefined {
  try {
    const status = env.readManagerStatus();
    lrm.services = status.service_status ?? {};
    return status;
  } catch (error) {
    env.report('service-status-unreadable', { reason: accessFailure(error) });
    return undefined;
  }
}

function followMode(lrm: LrmState, env: LrmEnvironment, status: ManagerStatus | undefined): void {
  if (status === undefined || lrm.shutdown !== undefined) return;
  if (status.node_request?.[env.node]?.maintenance !== undefined) lrm.mode = 'maintenance';
  else if (status.disarm !== undefined) lrm.mode = 'disarm';
  else if (lrm.mode === 'maintenance' || lrm.mode === 'disarm') lrm.mode = 'active';
}

function isFenceRequested(lrm: LrmState, env: LrmEnvironment, status: ManagerStatus | undefined): boolean {
  if (status?.node_status?.[env.node] === 'fence') return true;
  return hasServiceToFence(lrm.services, env.node);
}

function releaseForDisarm(lrm: LrmState, env: LrmEnvironment): void {
  env.report('lrm-disarmed', { isInMaintenance: lrm.status === 'maintenance' });
  releaseLockAndWatchdog(lrm, env);
  changeStatus(lrm, env, 'wait_for_agent_lock');
}

function transitionFromActive(lrm: LrmState, env: LrmEnvironment): void {
  if (!holdLock(lrm, env)) changeStatus(lrm, env, 'lost_agent_lock');
  else if (lrm.mode === 'maintenance') changeStatus(lrm, env, 'maintenance');
  else if (lrm.mode === 'disarm' && !hasJobs(lrm)) releaseForDisarm(lrm, env);
  else countEmptyRound(lrm, env);
}

function countEmptyRound(lrm: LrmState, env: LrmEnvironment): void {
  const hasServices = servicesOn(lrm.services, env.node).length > 0;
  lrm.emptyRounds = hasServices ? 0 : lrm.emptyRounds + 1;
  if (lrm.emptyRounds <= IDLE_ROUNDS) return;
  env.report('lrm-idle', { rounds: IDLE_ROUNDS });
  releaseLockAndWatchdog(lrm, env);
  changeStatus(lrm, env, 'wait_for_agent_lock');
  lrm.emptyRounds = 0;
}

function transitionFromMaintenance(lrm: LrmState, env: LrmEnvironment): void {
  const hasWork = activeServices(lrm, env.node) > 0 || hasJobs(lrm);
  if (lrm.mode === 'disarm' && !hasWork) releaseForDisarm(lrm, env);
  else if (hasWork) {
    if (!holdLock(lrm, env)) changeStatus(lrm, env, 'lost_agent_lock');
  } else if (lrm.mode !== 'maintenance') {
    changeStatus(lrm, env, holdLock(lrm, env) ? 'active' : 'lost_agent_lock');
  }
}

function updateStatus(lrm: LrmState, env: LrmEnvironment, isFenced: boolean): void {
  if (isFenced && (lrm.status === 'active' || lrm.status === 'maintenance')) {
    env.report('lrm-fenced', { isInMaintenance: lrm.status === 'maintenance' });
    changeStatus(lrm, env, 'lost_agent_lock');
    return;
  }
  switch (lrm.status) {
    case 'wait_for_agent_lock':
      if (lrm.mode === 'disarm' || isFenced || activeServices(lrm, env.node) === 0) return;
      if (holdLock(lrm, env)) changeStatus(lrm, env, 'active');
      return;
    case 'lost_agent_lock':
      if (!isFenced && holdLock(lrm, env)) changeStatus(lrm, env, 'active');
      return;
    case 'active':
      transitionFromActive(lrm, env);
      return;
    case 'maintenance':
      transitionFromMaintenance(lrm, env);
  }
}

/**
 * Runs `work`. If it fails to access the cluster file system, logs the error and returns `otherwise`; the next round
 * retries.
 */
function attempt<T>(env: LrmEnvironment, work: () => T, otherwise: T): T {
  try {
    return work();
  } catch (error) {
    env.report('unexpected-error', { reason: accessFailure(error) });
    return otherwise;
  }
}

function manageServices(lrm: LrmState, env: LrmEnvironment): void {
  if (readStatus(lrm, env) === undefined) return;
  if (!env.isViewCurrent()) {
    env.report('view-inconsistent', {});
    return;
  }
  dropOldResults(lrm);
  queueCommands(lrm, env.node);
  runJobs(lrm, env);
}

/** Advances a requested shutdown. Returns true when it is complete. */
function continueShutdown(lrm: LrmState, env: LrmEnvironment): boolean {
  runJobs(lrm, env);
  const isDone = !hasJobs(lrm) && (lrm.mode !== 'restart' || activeServices(lrm, env.node) === 0);
  if (isDone && lrm.failedStops === 0) releaseLockAndWatchdog(lrm, env);
  return isDone;
}

function workActive(lrm: LrmState, env: LrmEnvironment): boolean {
  const isEnding = lrm.shutdown !== undefined;
  const hasEnded = isEnding && attempt(env, () => continueShutdown(lrm, env), false);
  if (!isEnding) attempt(env, () => manageServices(lrm, env), undefined);
  tryPublishLrmStatus(lrm, env);
  return !hasEnded;
}

function workInMaintenance(lrm: LrmState, env: LrmEnvironment): boolean {
  const isEmpty = activeServices(lrm, env.node) === 0 && !hasJobs(lrm);
  if (isEmpty) releaseLockAndWatchdog(lrm, env);
  else attempt(env, () => manageServices(lrm, env), undefined);
  tryPublishLrmStatus(lrm, env);
  return !(isEmpty && lrm.shutdown !== undefined);
}

function workWithoutLock(lrm: LrmState, env: LrmEnvironment): boolean {
  if (lrm.shutdown === undefined) return true;
  const services = activeServices(lrm, env.node);
  if (services === 0) {
    closeWatchdog(lrm, env);
    return false;
  }
  env.report('lost-lock-services-left', { services });
  const waitedS = env.nowS() - lrm.shutdown.sinceS;
  if (lrm.mode !== 'restart' || waitedS <= LOST_LOCK_GIVE_UP_S) return true;
  env.report('lost-lock-gives-up', { seconds: LOST_LOCK_GIVE_UP_S });
  return false;
}

/**
 * Whether the watchdog must stay open: the LRM has lost its lock or quorum, so other nodes may soon start its
 * remaining services.
 */
export function isNeededForFencing(lrm: LrmState, env: LrmEnvironment): boolean {
  const isLost = lrm.status === 'lost_agent_lock' || (lrm.status === 'active' && !env.isQuorate());
  return isLost && activeServices(lrm, env.node) > 0;
}

/** Runs one round. Returns false when the daemon exits. */
export function iterateLrm(lrm: LrmState, env: LrmEnvironment): boolean {
  if (!env.hasAnyLrmStatus() && !env.isQuorate()) return lrm.shutdown === undefined;
  const status = readStatus(lrm, env);
  followMode(lrm, env, status);
  updateStatus(lrm, env, isFenceRequested(lrm, env, status));
  switch (lrm.status) {
    case 'active':
      return workActive(lrm, env);
    case 'maintenance':
      return workInMaintenance(lrm, env);
    case 'lost_agent_lock':
      return workWithoutLock(lrm, env);
    case 'wait_for_agent_lock':
      if (lrm.shutdown !== undefined) return false;
      tryPublishLrmStatus(lrm, env);
      return true;
  }
}
