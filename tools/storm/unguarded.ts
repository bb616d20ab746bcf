/**
 * Detects nodes that run HA guests without a watchdog, and so would not be fenced before their guests start
 * elsewhere.
 */
import type { ShellWorld } from '#shell/types.ts';
import { readManagerStatus } from '#simulator/ha/live/files.ts';
import type { SimEvent } from '#simulator/kernel/types.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { isTokenLost } from '#simulator/pmxcfs/token.ts';
import { type Breach, isEvent } from './invariants.ts';

/**
 * How long a local resource manager (LRM) may take to get its lock and open the watchdog. The manager's lock on a
 * fenced node expires after two minutes; a change of master can double that.
 */
const LOCK_WAIT_MS = 300_000;

function shouldHaveWatchdog(world: ShellWorld, node: string): boolean {
  if (world.ha.hosts[node]?.lrm === undefined || !isWritable(world, node) || isTokenLost(world, node))
    return false;
  const { service_status, node_status } = readManagerStatus(world, node);
  const services = Object.values(service_status);
  return (
    node_status[node] === 'online' && services.some((one) => one.node === node && one.state === 'started')
  );
}

export class WatchdogObserver {
  /** Nodes whose LRM has ended or restarted and has not opened its watchdog since. */
  readonly #interrupted = new Set<string>();
  readonly #waitingSinceMs = new Map<string, number>();

  observe(event: SimEvent): void {
    const { host = '' } = event;
    // pmxcfs may count the age of locks from zero after a change of membership.
    if (isEvent(event, 'pmxcfs.logged') && event.data.entry.kind === 'members')
      this.#waitingSinceMs.delete(host);
    if (
      isEvent(event, 'os.unit-started') ||
      isEvent(event, 'os.unit-failed') ||
      isEvent(event, 'os.unit-stopped')
    ) {
      if (event.data.unit === 'pve-ha-lrm') this.#interrupted.add(host);
    } else if (isEvent(event, 'ha.report') && event.data.daemon === 'lrm') {
      if (event.data.report.type === 'watchdog-active') this.#interrupted.delete(host);
    }
  }

  /**
   * Whether a guest runs twice because a node lost quorum before its interrupted LRM could open the watchdog
   * (LRM.pm).
   */
  explains(world: ShellWorld, { law, vmid, nodes = [] }: Breach): boolean {
    const isUnguarded = (node: string) =>
      this.#interrupted.has(node) &&
      world.ha.hosts[node]?.watchdogs.lrm === undefined &&
      !isWritable(world, node);
    return law === 'once' && vmid !== undefined && nodes.some(isUnguarded);
  }

  /** Reports an LRM that takes too long to open its watchdog, so that `explains` cannot hide a stuck LRM. */
  check(world: ShellWorld, node: string): Breach | undefined {
    const { nowMs } = world.kernel;
    if (world.ha.hosts[node]?.watchdogs.lrm !== undefined || !shouldHaveWatchdog(world, node)) {
      this.#waitingSinceMs.delete(node);
      return undefined;
    }
    const sinceMs = this.#waitingSinceMs.get(node) ?? nowMs;
    this.#waitingSinceMs.set(node, sinceMs);
    if (nowMs - sinceMs <= LOCK_WAIT_MS) return undefined;
    return { law: 'progress', what: `the LRM of ${node} has services and quorum but opens no watchdog` };
  }
}
