/**
 * Links HA events to their causes. Rounds are triggered by timers, so the cause of a decision has to be tracked
 * separately: the World stores the latest event for each subject (a node, service or daemon), and each report refers
 * to the one that led to it. The daemons never read this data.
 */
import type { Context, SimEvent } from '../../kernel/types.ts';
import type { HaFacts, HaMessageType } from '../messages.ts';
import { MANAGER_LOCK } from '../types.ts';
import type { DaemonKind, HaWorld } from './types.ts';

/** The subject key for a daemon's own status, such as whether it holds its lock. */
export function daemonSubject(host: string, daemon: DaemonKind): string {
  return `${daemon} ${host}`;
}

const membersSeenBy = (host: string) => `members ${host}`;
const quorumOf = (host: string) => `quorum ${host}`;
/** The subject key for the manager's commands to a node's local resource manager. */
const ordersTo = (node: string) => `orders ${node}`;
/** The subject key for administrators' requests, which are writes to one of `REQUEST_FILES`. */
const REQUESTS = 'wishes';
const REQUEST_FILES: ReadonlySet<string> = new Set(['ha/resources.cfg', 'ha/crm_commands', 'ha/rules.cfg']);

interface Reporter {
  readonly host: string;
  readonly daemon: DaemonKind;
}

/** The subject of a report, and the subjects whose latest event may have caused it. */
interface Link {
  readonly about: string;
  readonly follows: readonly string[];
}

function agentLockNode(lock: string): string {
  return lock.replace(/^ha_agent_(.*)_lock$/, '$1');
}

function lockLink({ host, daemon }: Reporter, lock: string): Link {
  const own = daemonSubject(host, daemon);
  if (lock === MANAGER_LOCK) return { about: own, follows: [membersSeenBy(host), quorumOf(host)] };
  const node = agentLockNode(lock);
  return node === host
    ? { about: own, follows: [ordersTo(host), quorumOf(host)] }
    : { about: node, follows: [node] };
}

/** Reports that respond to an administrator's request. */
const CAUSED_BY_REQUEST: ReadonlySet<HaMessageType> = new Set([
  'service-added',
  'service-removed',
  'hard-stop-requested',
  'stop-with-timeout-requested',
  'move-requested',
] satisfies HaMessageType[]);

/**
 * Service states that are caused by the service's node. All others follow from a request or from the service's
 * previous event.
 */
const BECAUSE_OF_NODE: ReadonlySet<string | undefined> = new Set(['fence', 'recovery']);

function linkOf(
  reporter: Reporter,
  type: HaMessageType,
  facts: HaFacts,
  nodeOf: () => string | undefined,
): Link {
  const { host, daemon } = reporter;
  const own = daemonSubject(host, daemon);
  const { sid, node, lock, to } = facts;
  if (type === 'lock-acquired' && lock !== undefined) return lockLink(reporter, lock);
  if (type === 'lock-lost') return { about: own, follows: [membersSeenBy(host), quorumOf(host)] };
  if (type === 'service-state' && sid !== undefined)
    return { about: sid, follows: BECAUSE_OF_NODE.has(to) ? [nodeOf() ?? sid] : [sid, REQUESTS] };
  if (sid !== undefined)
    return { about: sid, follows: CAUSED_BY_REQUEST.has(type) ? [REQUESTS] : [sid, own] };
  if (type === 'node-state' && node !== undefined)
    return { about: node, follows: [node, membersSeenBy(host), own] };
  if (node !== undefined) return { about: node, follows: [node] };
  return { about: own, follows: facts.from === 'startup' ? [] : [own, quorumOf(host)] };
}

/** Reports that are not tracked, because they repeat every round or cause nothing. */
const UNTRACKED: ReadonlySet<HaMessageType> = new Set([
  'lrm-status-unwritable',
  'lrm-status-not-quorate',
  'view-inconsistent',
  'watchdog-active',
  'watchdog-closed',
] satisfies HaMessageType[]);

/** Emits a report, linked to the event that caused it. `nodeOf` returns the node of the report's service. */
export function emitWithCause<W extends HaWorld>(
  ctx: Context<W>,
  reporter: Reporter,
  { type, facts }: { readonly type: HaMessageType; readonly facts: HaFacts },
  nodeOf: () => string | undefined,
  emit: () => number,
): void {
  if (UNTRACKED.has(type)) {
    emit();
    return;
  }
  const { latest } = ctx.world.ha;
  const { about, follows } = linkOf(reporter, type, facts, nodeOf);
  const cause = Math.max(0, ...follows.map((subject) => latest[subject] ?? 0));
  const seq = cause === 0 ? emit() : ctx.because(cause, emit);
  latest[about] = seq;
  if (type === 'service-state' && facts.node !== undefined) latest[ordersTo(facts.node)] = seq;
}

/** Runs `act` with the subject's latest event as its cause. */
export function becauseOf<W extends HaWorld, T>(ctx: Context<W>, subject: string, act: () => T): T {
  const seq = ctx.world.ha.latest[subject];
  return seq === undefined ? act() : ctx.because(seq, act);
}

/** Records a change of pmxcfs membership or quorum as a possible cause. */
export function recordMembershipChange(
  { ha }: HaWorld,
  { seq, host = '', data: { entry } }: SimEvent<'pmxcfs.logged'>,
): void {
  if (entry.kind === 'members') ha.latest[membersSeenBy(host)] = seq;
  if (entry.kind === 'quorum' || entry.kind === 'disconnected') ha.latest[quorumOf(host)] = seq;
}

/** Records the loss of `/etc/pve` on a host as a possible cause. */
export function recordPmxcfsStop({ ha }: HaWorld, { seq, host = '' }: SimEvent<'pmxcfs.stopped'>): void {
  ha.latest[quorumOf(host)] = seq;
}

/** Records a write to one of `REQUEST_FILES` as a possible cause. */
export function recordAdminRequest({ ha }: HaWorld, { seq, data }: SimEvent<'pmxcfs.changed'>): void {
  if (REQUEST_FILES.has(data.path)) ha.latest[REQUESTS] = seq;
}

/** Runs `act` without counting the daemon's own writes to `REQUEST_FILES` as a new request. */
export function withoutRecordingRequest<W extends HaWorld>(ctx: Context<W>, act: () => void): void {
  const { latest } = ctx.world.ha;
  const lastRequest = latest[REQUESTS];
  act();
  if (lastRequest !== undefined) latest[REQUESTS] = lastRequest;
}
