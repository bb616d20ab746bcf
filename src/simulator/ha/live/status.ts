/** Computes the data that `ha-manager status` prints (pve-ha-manager 5.2, ha-manager.md, section 11). */

import { isPveAtLeast } from '../../os/version-order.ts';
import { epochSecondsOf } from '../../os/wall-clock.ts';
import { hasQuorum } from '../../pmxcfs/cluster-status.ts';
import { isActiveState, type LrmStatus, type ManagerStatus, type Sid } from '../types.ts';
import { lrmStatusPath, managerStatusOrEmpty, readLrmStatus, readText } from './files.ts';
import { type Resource, requestedStateOf, resourcesOf, serviceConfigs } from './resources.ts';
import { type LrmStatusFile, readLrmFile } from './status-texts.ts';
import type { HaWorld } from './types.ts';

/** A daemon whose status is older than this many seconds is presumed dead. */
const OLD_S = 30;
/** A timestamp more than this many seconds in the future indicates clock drift. */
const DRIFT_S = 2;

/** One line of the status. */
export interface StatusEntry {
  readonly type: 'quorum' | 'master' | 'fencing' | 'lrm' | 'service';
  /** The node or service it is about. */
  readonly id?: string;
  /** The status text, without id and time. */
  readonly state: string;
  /** When it was written, in seconds since 1970. */
  readonly timestamp?: number;
  /** Node of a service. */
  readonly node?: string;
  /** Text to print after the time. */
  readonly extra?: string;
}

type Age = 'fresh' | 'old timestamp - dead?' | 'detected time drift!';

function ageOf(timestamp: number, nowS: number): Age {
  if (timestamp < nowS - OLD_S) return 'old timestamp - dead?';
  return timestamp > nowS + DRIFT_S ? 'detected time drift!' : 'fresh';
}

interface StatusView {
  readonly status: ManagerStatus;
  readonly resources: readonly Resource[];
  readonly isQuorate: boolean;
  readonly nowS: number;
  readonly schedulers: string;
  /** Whether the status includes fencing and watchdogs, as it does since Proxmox VE 9.2. */
  readonly showsWatchdogs: boolean;
}

function masterState({ status, resources, isQuorate, nowS }: StatusView): string {
  const age = ageOf(status.timestamp ?? 0, nowS);
  if (age === 'fresh') return 'active';
  const isIdle = isQuorate && resources.length === 0 && Object.keys(status.service_status).length === 0;
  return isIdle ? 'idle' : age;
}

function masterEntries(view: StatusView): StatusEntry[] {
  const { master_node, timestamp = 0, disarm } = view.status;
  if (master_node === undefined) return [];
  const disarmed = disarm === undefined ? '' : ` - ${disarm.state}, resource mode: ${disarm.mode}`;
  return [
    {
      type: 'master',
      id: master_node,
      state: masterState(view),
      timestamp,
      extra: `${disarmed}${view.schedulers}`,
    },
  ];
}

function fencingEntry(view: StatusView): StatusEntry {
  const { disarm, master_node } = view.status;
  if (disarm !== undefined) {
    const watchdog = disarm.state === 'disarmed' ? 'released' : 'active';
    const state = `${disarm.state}, resource mode: ${disarm.mode} (CRM watchdog ${watchdog})`;
    return { type: 'fencing', state };
  }
  const isArmed = master_node !== undefined && masterState(view) === 'active';
  return {
    type: 'fencing',
    state: isArmed ? 'armed (CRM watchdog active)' : 'standby (CRM watchdog standby)',
  };
}

function isIdleLrm({ status }: StatusView, node: string, { state }: LrmStatus): boolean {
  const services = Object.values(status.service_status).filter((service) => service.node === node);
  return state === 'wait_for_agent_lock' && !services.some((service) => isActiveState(service.state));
}

function lrmState(view: StatusView, node: string, lrm: LrmStatus): string {
  const age = ageOf(lrm.timestamp, view.nowS);
  if (age === 'fresh') {
    if (lrm.mode !== 'active') return `${lrm.mode} mode`;
    return isIdleLrm(view, node, lrm) ? 'idle' : lrm.state;
  }
  return lrm.mode === 'maintenance' || lrm.mode === 'disarm' ? `${lrm.mode} mode` : age;
}

function watchdogText({ nowS }: StatusView, { mode, state, timestamp }: LrmStatus): string {
  if (mode === 'disarm') return 'watchdog released';
  const isOpen = state === 'active' || state === 'maintenance';
  return isOpen && ageOf(timestamp, nowS) === 'fresh' ? 'watchdog active' : 'watchdog standby';
}

function lrmEntry(view: StatusView, node: string, lrm: LrmStatus | undefined): StatusEntry {
  if (lrm === undefined) return { type: 'lrm', id: node, state: 'unable to read lrm status' };
  const watchdog = view.showsWatchdogs ? `, ${watchdogText(view, lrm)}` : '';
  return {
    type: 'lrm',
    id: node,
    state: `${lrmState(view, node, lrm)}${watchdog}`,
    timestamp: lrm.timestamp,
  };
}

function stoppingState(requested: string): string {
  return requested === 'disabled' ? 'disabled' : 'stopped';
}

function shownState(view: StatusView, sid: Sid, doesGuestExist: boolean): string {
  if (view.status.disarm?.mode === 'ignore') return 'ignore';
  const resource = view.resources.find((one) => one.sid === sid);
  const tracked = view.status.service_status[sid];
  if (resource === undefined) return 'deleting';
  const requested = requestedStateOf(resource.properties.state);
  if (requested === 'ignored') return 'ignored';
  if (!doesGuestExist) return 'not found';
  if (tracked === undefined) return 'queued';
  switch (tracked.state) {
    case 'stopped':
      return requested === 'started' ? 'starting' : stoppingState(requested);
    case 'started':
      if (tracked.running === undefined) return 'starting';
      return requested === 'started' ? 'started' : 'stopping';
    case 'error':
      return requested === 'disabled' ? 'clearing error flag' : 'error';
    default:
      return tracked.state;
  }
}

function serviceEntries(world: HaWorld, host: string, view: StatusView): StatusEntry[] {
  const configs = serviceConfigs(world, host);
  const tracked = Object.keys(view.status.service_status).sort();
  const others = view.resources.map(({ sid }) => sid).filter((sid) => !tracked.includes(sid));
  return [...tracked, ...others.sort()].map((sid) => ({
    type: 'service',
    id: sid,
    node: view.status.service_status[sid]?.node ?? configs[sid]?.node ?? '---',
    state: shownState(view, sid, configs[sid] !== undefined),
  }));
}

function schedulerText(scheduler: string | undefined, { imbalance }: ManagerStatus): string {
  if (scheduler !== 'static' && scheduler !== 'dynamic') return '';
  const load = imbalance === undefined ? '' : ` (load imbalance: ${(100 * imbalance).toFixed(1)}%)`;
  return ` - ${scheduler} load CRS${load}`;
}

/** The status as this host sees it: quorum, master, fencing, local resource managers, services. */
export function haStatus(world: HaWorld, host: string, nowMs: number, scheduler?: string): StatusEntry[] {
  const isQuorate = hasQuorum(world, host);
  const status = managerStatusOrEmpty(world, host);
  const view: StatusView = {
    status,
    resources: resourcesOf(world, host),
    isQuorate,
    nowS: epochSecondsOf(world, nowMs),
    schedulers: schedulerText(scheduler, status),
    showsWatchdogs: isPveAtLeast(world.os[host], '9.2'),
  };
  const nodes = Object.keys(status.node_status).sort();
  return [
    { type: 'quorum', state: isQuorate ? 'OK' : `No quorum on node '${host}'!` },
    ...masterEntries(view),
    ...(view.showsWatchdogs ? [fencingEntry(view)] : []),
    ...nodes.map((node) => lrmEntry(view, node, readLrmStatus(world, host, node))),
    ...serviceEntries(world, host, view),
  ];
}

/** The contents of all HA status files, as one host sees them. */
export interface ClusterState {
  /**
   * Each node's LRM status; undefined until there has been a manager. A node that has never written its status has an
   * empty entry.
   */
  readonly lrm_status?: Readonly<Record<string, LrmStatusFile | Record<string, never>>>;
  readonly manager_status: ManagerStatus;
  /** This node's quorum state. `quorate` uses Perl's values for true and false. */
  readonly quorum: { readonly node: string; readonly quorate: '1' | '' };
}

/** Collects the raw status files that `ha-manager status --verbose` prints. */
export function clusterState(world: HaWorld, host: string): ClusterState {
  const manager_status = managerStatusOrEmpty(world, host);
  const nodes = Object.keys(manager_status.node_status).sort();
  const lrmOf = (node: string) => readLrmFile(readText(world, host, lrmStatusPath(node)) ?? '') ?? {};
  const lrms = nodes.map((node) => [node, lrmOf(node)] as const);
  return {
    ...(nodes.length === 0 ? {} : { lrm_status: Object.fromEntries(lrms) }),
    manager_status,
    quorum: { node: host, quorate: hasQuorum(world, host) ? '1' : '' },
  };
}
