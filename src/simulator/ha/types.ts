/**
 * Types and constants shared by the HA stack. Property names match the files in `/etc/pve/ha` (manager_status,
 * lrm_status, resources.cfg), so the same data can be stored and displayed. Times are in seconds.
 */
import { intern } from '../kernel/memoize.ts';

/** A service's id: type and name, as `vm:101`. */
export type Sid = string;

export type NodeState = 'online' | 'maintenance' | 'unknown' | 'fence' | 'gone';

export type ServiceState =
  | 'request_start'
  | 'request_start_balance'
  | 'started'
  | 'request_stop'
  | 'stopped'
  | 'migrate'
  | 'relocate'
  | 'fence'
  | 'recovery'
  | 'freeze'
  | 'error';

const INACTIVE: ReadonlySet<ServiceState> = new Set([
  'stopped',
  'freeze',
  'error',
  'request_start',
] satisfies ServiceState[]);

/** Whether a service in this state counts as work for its node's local resource manager (LRM). */
export function isActiveState(state: ServiceState): boolean {
  return !INACTIVE.has(state);
}

/** The state requested by the administrator. `enabled` in a file means `started`. */
export type RequestedState = 'started' | 'stopped' | 'disabled' | 'ignored';

export type MoveKind = 'migrate' | 'relocate';

/** An administrator's command, queued until the service's next transition. */
export type QueuedServiceCommand = { kind: MoveKind; target: string } | { kind: 'stop'; timeout: number };

/** A service's entry in the manager status. */
export interface ServiceStatus {
  state: ServiceState;
  node: string;
  /** Identifies one command to the LRM, so that it is executed only once. */
  uid: string;
  target?: string;
  timeout?: number;
  cmd?: QueuedServiceCommand;
  running?: 1;
  failed_nodes?: string[];
  maintenance_node?: string;
}

export type ResourceMode = 'freeze' | 'ignore';

export interface Disarm {
  mode: ResourceMode;
  state: 'disarming' | 'disarmed';
}

export interface ManagerStatus {
  master_node?: string;
  node_status: Record<string, NodeState>;
  service_status: Record<Sid, ServiceStatus>;
  node_request?: Record<string, { maintenance?: 1 }>;
  disarm?: Disarm;
  /** The load imbalance between 0 and 1, while automatic rebalancing is on. */
  imbalance?: number;
  timestamp?: number;
}

export type LrmStateName = 'wait_for_agent_lock' | 'active' | 'maintenance' | 'lost_agent_lock';
export type LrmMode = 'active' | 'restart' | 'shutdown' | 'maintenance' | 'disarm';

/** The result of the LRM's last command for a service. */
export interface LrmResult {
  /** The uid of the command. */
  readonly uid: string;
  readonly state: ServiceState;
  readonly exit_code: number;
}

export interface LrmStatus {
  state: LrmStateName;
  mode: LrmMode;
  /**
   * The result of the last command for each service. In the `lrm_status` file, results are keyed by command uid
   * instead.
   */
  results: Record<Sid, LrmResult>;
  timestamp: number;
}

/** A service as configured, with the defaults filled in. */
export interface ServiceConfig {
  readonly node: string;
  readonly state: RequestedState;
  readonly group?: string;
  readonly failback: boolean;
  /** The maximum number of restart attempts on the same node. */
  readonly max_restart: number;
  /** The maximum number of other nodes to try. */
  readonly max_relocate: number;
}

export type ServiceConfigs = Readonly<Record<Sid, ServiceConfig>>;

/** Exit codes of LRM commands (pve-ha-manager, ha-manager.md, section 5.4). */
export const EXIT = {
  ok: 0,
  error: 1,
  tryAgain: 2,
  wrongNode: 3,
  unknownService: 7,
  ignored: 8,
} as const;

export const MANAGER_LOCK = 'ha_manager_lock';

/** The lock a node's local resource manager holds while it has work. */
export const agentLock = intern((node) => `ha_agent_${node}_lock`);

/** A master or agent counts as dead when its lock is older than this. */
export const LOCK_LIFETIME_S = 120;
/** A node that was not seen for this long is offline. Seconds. */
export const OFFLINE_DELAY_S = 60;

/** The part of a service id before the colon, such as `vm`. */
export function serviceType(sid: Sid): string {
  return sid.slice(0, sid.indexOf(':'));
}

/** Returns the keys in plain string order, the order in which the HA stack processes services and nodes. */
export function sortedKeys(record: Readonly<Record<string, unknown>>): string[] {
  return Object.keys(record).sort();
}
