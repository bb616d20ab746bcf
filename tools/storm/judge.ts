/**
 * Checks the invariants during a storm (a randomised fault test). A breach is a violated invariant. An excuse is a
 * temporary exemption for breaches that a real cluster would show too, such as after `pvecm expected 1`.
 */
import type { ShellWorld } from '#shell/types.ts';
import type { SimEvent, Subsystem } from '#simulator/kernel/types.ts';
import { LOCK_LIFETIME_MS } from '#simulator/pmxcfs/locks.ts';
import { createCephWriteChecker } from './ceph-writes.ts';
import { type Excuse, type Override, staleFilesExcuse } from './excuses.ts';
import { type Breach, createInvariantChecker, isEvent } from './invariants.ts';
import { createLostWriteChecker } from './lost-writes.ts';
import { WatchdogObserver } from './unguarded.ts';

/** How long an excuse outlasts its cause: locks taken while the nodes had diverged stay valid for this long. */
const GRACE_MS = LOCK_LIFETIME_MS;

export interface StormVerdict {
  /** The first breach that nothing excuses. */
  readonly violation?: { readonly atMs: number; readonly what: string };
  /** Names of the excuses that were applied to a breach. */
  readonly excuses: readonly string[];
}

export class Judge {
  /** Add this subsystem to the engine. It only observes events. */
  readonly subsystem: Subsystem<ShellWorld> = { name: 'judge', onEvent: (_, event) => this.#observe(event) };
  readonly #world: ShellWorld;
  readonly #nodes: readonly string[];
  readonly #inspect: ReturnType<typeof createInvariantChecker>;
  readonly #checkCopies = createLostWriteChecker({ sent: new Map(), copies: new Map() });
  readonly #checkCeph = createCephWriteChecker();
  readonly #watchdogs = new WatchdogObserver();
  readonly #excuses = new Map<string, { readonly excuse: Excuse; endsAtMs?: number }>();
  /** The overrides (commands that may remove a safeguard) that are still running, keyed by node. */
  readonly #pending = new Map<string, ReturnType<Override>>();
  readonly #used = new Set<string>();
  /** Breaches at the previous event. Each is judged once, when it begins. */
  #ongoing: readonly string[] = [];
  #latestMs = Number.NEGATIVE_INFINITY;
  #violation: StormVerdict['violation'];

  constructor(world: ShellWorld, nodes: readonly string[]) {
    this.#world = world;
    this.#nodes = nodes;
    this.#inspect = createInvariantChecker(nodes, {});
  }

  get verdict(): StormVerdict {
    return { ...(this.#violation && { violation: this.#violation }), excuses: [...this.#used] };
  }

  /**
   * Call before running a command that may bypass a safeguard, so that its excuse applies as soon as it takes effect.
   */
  expectOverride(node: string, override: Override): void {
    this.#pending.set(node, override(this.#world, node));
  }

  report(breach: Breach | undefined): void {
    if (breach === undefined) return;
    const granted = [...this.#excuses.values()].find(({ excuse }) => excuse.covers(breach));
    if (granted !== undefined) this.#used.add(granted.excuse.name);
    else if (this.#watchdogs.explains(this.#world, breach)) this.#used.add('no watchdog');
    else this.#violation ??= { atMs: this.#world.kernel.nowMs, what: breach.what };
  }

  /**
   * Expires excuses and runs the watchdog and Ceph checks, which need a settled state. Call it every few simulated
   * seconds, between events.
   */
  sample(): void {
    const world = this.#world;
    const { nowMs } = world.kernel;
    for (const [node, pollExcuse] of this.#pending) {
      this.#grant(pollExcuse());
      if (world.shell.sessions[node]?.mode !== 'busy') this.#pending.delete(node);
    }
    for (const [key, granted] of this.#excuses) {
      if (granted.excuse.isResolved(world)) granted.endsAtMs ??= nowMs + GRACE_MS;
      if (nowMs >= (granted.endsAtMs ?? Number.POSITIVE_INFINITY)) this.#excuses.delete(key);
    }
    for (const node of this.#nodes) this.report(this.#watchdogs.check(world, node));
    this.report(this.#checkCeph(world));
  }

  #grant(excuse: Excuse | undefined): void {
    if (excuse !== undefined) this.#excuses.set(`${excuse.name} ${excuse.node}`, { excuse });
  }

  #checkData(event: SimEvent): Breach | undefined {
    if (!isEvent(event, 'guests.data-lost') || Object.keys(this.#world.ceph).length === 0)
      return this.#checkCopies(this.#world, event);
    return { law: 'data', what: `guest ${event.data.vmid} lost acknowledged writes on Ceph` };
  }

  #observe(event: SimEvent): void {
    if (this.#violation !== undefined) return;
    const { atMs, type, host = '' } = event;
    if (atMs < this.#latestMs) this.report({ law: 'time', what: `time ran back from ${this.#latestMs} ms` });
    this.#latestMs = atMs;
    for (const pollExcuse of this.#pending.values()) this.#grant(pollExcuse());
    if (type === 'pmxcfs.changed') this.#grant(staleFilesExcuse(this.#world, host));
    if (type === 'shell.program-failed') this.report({ law: 'progress', what: `internal error on ${host}` });
    this.#watchdogs.observe(event);
    this.report(this.#checkData(event));
    const breaches = this.#inspect(this.#world, event);
    for (const breach of breaches) if (!this.#ongoing.includes(breach.what)) this.report(breach);
    this.#ongoing = breaches.map(({ what }) => what);
  }
}
