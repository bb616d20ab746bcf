/** The working data of one round of the HA manager. */
import type { CrmEnvironment, HaOptions, MemberInfo, SchedulerMode } from '../environment.ts';
import type { CompiledRules } from '../rules/types.ts';
import {
  type LrmMode,
  type LrmStatus,
  type ManagerStatus,
  type ServiceConfig,
  type ServiceStatus,
  type Sid,
  sortedKeys,
} from '../types.ts';

/** The state that a manager keeps between rounds. It is not passed on to a new master. */
export interface ManagerMemory {
  /** When each node was seen online last, in seconds. */
  lastSeenS: Record<string, number>;
  /** The number of consecutive rounds with the imbalance above the threshold. */
  imbalancedRounds: number;
  /** The number of rounds until the next attempt to migrate groups to rules. */
  groupRounds: number;
  scheduler: SchedulerMode;
  /** The compiled rules and the source that they were compiled from. */
  rules?: { source: string; compiled: CompiledRules };
}

export interface Round {
  readonly env: CrmEnvironment;
  readonly memory: ManagerMemory;
  /** The status, changed by this round and written at its end. */
  readonly status: ManagerStatus;
  readonly options: HaOptions;
  readonly members: Readonly<Record<string, MemberInfo>>;
  /** The service configurations, including changes made in this round. */
  configs: Record<Sid, ServiceConfig>;
  readonly lrms: Readonly<Record<string, LrmStatus | undefined>>;
  rules: CompiledRules;
  /** The cached result of `onlineNodes`, cleared when a node's state changes. */
  online?: readonly string[];
}

function copyService({ ...copy }: ServiceStatus): ServiceStatus {
  if (copy.cmd !== undefined) copy.cmd = { ...copy.cmd };
  if (copy.failed_nodes !== undefined) copy.failed_nodes = [...copy.failed_nodes];
  return copy;
}

function mapValues<T>(record: Readonly<Record<string, T>>, copy: (value: T) => T): Record<string, T> {
  const copies: Record<string, T> = {};
  for (const key in record) {
    const value = record[key];
    if (value !== undefined) copies[key] = copy(value);
  }
  return copies;
}

/** Deep-copies a status. A missing `node_status` or `service_status` becomes empty. */
export function copyStatus({ ...copy }: Partial<ManagerStatus>): ManagerStatus {
  const { node_status = {}, service_status = {}, node_request, disarm } = copy;
  if (node_request !== undefined) copy.node_request = mapValues(node_request, (request) => ({ ...request }));
  if (disarm !== undefined) copy.disarm = { ...disarm };
  return Object.assign(copy, {
    node_status: { ...node_status },
    service_status: mapValues(service_status, copyService),
  });
}

/** The nodes in the state `online`, sorted by name. */
export function onlineNodes(round: Round): readonly string[] {
  const { node_status } = round.status;
  round.online ??= sortedKeys(node_status).filter((node) => node_status[node] === 'online');
  return round.online;
}

/** The mode that a node's local resource manager reports; `active` if it has never reported one. */
export function lrmMode({ lrms }: Round, node: string): LrmMode {
  return lrms[node]?.mode ?? 'active';
}

/**
 * The exit code of a service's current command, if a local resource manager has reported it. The service's own node
 * is checked first, then all others.
 */
export function exitCodeOf({ lrms }: Round, sid: Sid, { node, uid }: ServiceStatus): number | undefined {
  const own = lrms[node]?.results[sid];
  if (own?.uid === uid) return own.exit_code;
  for (const other in lrms) {
    const result = lrms[other]?.results[sid];
    if (result?.uid === uid) return result.exit_code;
  }
  return undefined;
}

/** The initial state of a manager that has just become master. */
export function newManagerMemory(): ManagerMemory {
  return { lastSeenS: {}, imbalancedRounds: 0, groupRounds: 3, scheduler: 'basic' };
}
