/** Cluster and node state for replaying the cases of pve-ha-manager's regression tester (ha-manager.md, sections 2.2 to 2.6). */
import { ClusterFileError } from '#simulator/ha/cluster-error.ts';
import type { CrmState } from '#simulator/ha/crm.ts';
import type { LrmState } from '#simulator/ha/lrm/state.ts';
import type { Group, Rule } from '#simulator/ha/rules/types.ts';
import {
  LOCK_LIFETIME_S,
  type LrmStatus,
  type ManagerStatus,
  type ServiceConfig,
  type Sid,
} from '#simulator/ha/types.ts';
import { type CaseFiles, managerStatusOf, rulesOf, servicesOf } from './inputs.ts';
import { createLog, type TesterLog } from './log.ts';

const DEFAULT_VERSION = '9.0.0~2';
const DEFAULT_NODE = { cpu: 24, memBytes: 128 * 2 ** 30 };

export interface TesterNode {
  readonly name: string;
  hasPower: boolean;
  hasNetwork: boolean;
  crm?: CrmState;
  lrm?: LrmState;
  /** Each daemon's own clock, which does not advance during an iteration. */
  readonly clocksS: { crm: number; lrm: number };
  isLrmRestarting: boolean;
  shutdown?: 'reboot' | 'shutdown';
  /** Whether the node's daemons can read and write the cluster file system. */
  canAccessFiles: boolean;
  canUpdateView: boolean;
  version: string;
  readonly max: { readonly cpu: number; readonly memBytes: number };
  readonly running: Set<Sid>;
  /** The time at which each daemon last reset its watchdog, in seconds. */
  readonly watchdogs: Map<'crm' | 'lrm', number>;
}

export interface TesterCluster {
  readonly log: TesterLog;
  nowS: number;
  readonly nodes: readonly TesterNode[];
  readonly files: CaseFiles;
  managerStatus: ManagerStatus;
  readonly lrmStatus: Map<string, LrmStatus>;
  services: Record<Sid, ServiceConfig>;
  rules: readonly Rule[];
  groups: readonly Group[];
  commands: string[];
  readonly locks: Map<string, { node: string; atS: number }>;
  readonly guestLocks: Map<Sid, string>;
  /**
   * Failed start and move attempts by service id and action. Only `fa:` services have any: they are test services
   * that fail on purpose.
   */
  readonly failures: Map<string, number>;
  readonly staticUsage: Map<Sid, { maxcpu: number; maxmem: number }>;
  readonly dynamicUsage: Map<Sid, { cpu: number; mem: number }>;
  uids: number;
  skippedRounds: { crm: number; lrm: number };
}

function createNode(name: string, hardware: CaseFiles['hardware_status'][string]): TesterNode {
  return {
    name,
    hasPower: hardware.power === 'on',
    hasNetwork: hardware.network === 'on',
    clocksS: { crm: 0, lrm: 0 },
    isLrmRestarting: false,
    canAccessFiles: true,
    canUpdateView: true,
    version: hardware['pve-manager-version'] ?? DEFAULT_VERSION,
    max: { cpu: hardware.maxcpu ?? DEFAULT_NODE.cpu, memBytes: hardware.maxmem ?? DEFAULT_NODE.memBytes },
    running: new Set(),
    watchdogs: new Map(),
  };
}

/** Creates the initial cluster from a test case's input files. */
export function createCluster(files: CaseFiles): TesterCluster {
  const names = Object.keys(files.hardware_status).sort();
  return {
    log: createLog(),
    nowS: 0,
    nodes: names.flatMap((name) => {
      const hardware = files.hardware_status[name];
      return hardware === undefined ? [] : [createNode(name, hardware)];
    }),
    files,
    managerStatus: managerStatusOf(files),
    lrmStatus: new Map(),
    services: servicesOf(files),
    ...rulesOf(files),
    commands: [],
    locks: new Map(),
    guestLocks: new Map(),
    failures: new Map(),
    staticUsage: new Map(Object.entries(files.static_service_stats)),
    dynamicUsage: new Map(Object.entries(files.dynamic_service_stats)),
    uids: 0,
    skippedRounds: { crm: 0, lrm: 0 },
  };
}

function isUp(node: TesterNode): boolean {
  return node.hasPower && node.hasNetwork;
}

function hasQuorum({ nodes }: TesterCluster): boolean {
  return nodes.filter(isUp).length > Math.floor(nodes.length / 2);
}

/** Whether a node is in the quorate partition. */
export function isQuorate(cluster: TesterCluster, node: TesterNode): boolean {
  return isUp(node) && hasQuorum(cluster);
}

/** The online state and version of each node. Without quorum, no node is online. */
export function members(
  cluster: TesterCluster,
): Record<string, { isOnline: boolean; managerVersion: string }> {
  return Object.fromEntries(
    cluster.nodes.map((node) => [
      node.name,
      { isOnline: isQuorate(cluster, node), managerVersion: node.version },
    ]),
  );
}

/**
 * Checks that the node's daemons can reach the cluster file system.
 * @throws ClusterFileError if they cannot
 */
export function checkAccess(node: TesterNode): void {
  if (!node.canAccessFiles) throw new ClusterFileError('cfs connection refused - not mounted?');
}

/** Tries to acquire or renew a cluster lock. */
export function takeLock(
  cluster: TesterCluster,
  node: TesterNode,
  name: string,
  nowS: number,
): 'taken' | 'renewed' | 'refused' {
  if (!isQuorate(cluster, node)) return 'refused';
  const held = cluster.locks.get(name);
  const isAlive = held !== undefined && nowS - held.atS <= LOCK_LIFETIME_S;
  if (isAlive && held.node !== node.name) return 'refused';
  cluster.locks.set(name, { node: node.name, atS: nowS });
  return isAlive ? 'renewed' : 'taken';
}

/** Releases a lock if this node holds it, and returns whether it did. */
export function dropLock(cluster: TesterCluster, node: TesterNode, name: string, nowS: number): boolean {
  const held = cluster.locks.get(name);
  if (held?.node !== node.name || nowS - held.atS > LOCK_LIFETIME_S) return false;
  return cluster.locks.delete(name);
}

/** A node by its name. @throws when there is none */
export function nodeNamed(cluster: TesterCluster, name: string): TesterNode {
  const node = cluster.nodes.find((one) => one.name === name);
  if (node === undefined) throw new Error(`There is no node '${name}'.`);
  return node;
}
