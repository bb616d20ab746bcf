/** Checks that a guest loses at most the acknowledged writes made since its disk was last replicated. */
import type { ShellWorld } from '#shell/types.ts';
import type { SimEvent } from '#simulator/kernel/types.ts';
import { type Breach, isEvent } from './invariants.ts';

/**
 * The tolerance for comparing write times. The client writes a heartbeat every second, and a snapshot contains the
 * heartbeats up to its own second.
 */
const HEARTBEAT_TOLERANCE_MS = 2000;
const NEVER = Number.NEGATIVE_INFINITY;

type EventData<K extends SimEvent['type']> = SimEvent<K>['data'];

interface Replica {
  readonly arrivedMs: number;
  /** The replica contains all of the guest's writes up to this time. */
  readonly keptMs: number;
}

/** The replication state observed so far. */
interface ReplicaHistory {
  /** For each replication job, the time up to which the source disk had all writes when the transfer began. */
  readonly sent: Map<string, number>;
  /** The last replica that replaced a guest's disk on a node, keyed by VMID and node. */
  readonly copies: Map<string, Replica>;
}

/**
 * Creates a function that tracks replication events and returns a breach when a guest loses replicated data.
 * Replications before the first event are not checked.
 */
export function createLostWriteChecker({
  sent,
  copies,
}: ReplicaHistory): (world: ShellWorld, event: SimEvent) => Breach | undefined {
  /** The time up to which the disk on a node should contain all writes, whether made there or replicated. */
  const completeUntil = ({ guests }: ShellWorld, vmid: string, node: string, nowMs: number): number => {
    const { arrivedMs = NEVER, keptMs = NEVER } = copies.get(`${vmid} ${node}`) ?? {};
    const lastLocalRun = guests.answering[vmid]?.findLast(
      ({ host, sinceMs, untilAtMs = nowMs }) =>
        host === node && untilAtMs > arrivedMs && untilAtMs - sinceMs > HEARTBEAT_TOLERANCE_MS,
    );
    return lastLocalRun === undefined ? keptMs : (lastLocalRun.untilAtMs ?? nowMs);
  };
  /** Records that a replication target rolls back to the latest common snapshot before it receives data. */
  const rollBackTarget = (
    world: ShellWorld,
    { guest, target }: EventData<'replication.started'>,
    from: string,
    atMs: number,
  ) => {
    const copied = [from, target].map((node) => copies.get(`${guest} ${node}`)?.keptMs ?? NEVER);
    const keptMs = Math.min(Math.max(...copied), completeUntil(world, guest, target, atMs));
    copies.set(`${guest} ${target}`, { arrivedMs: atMs, keptMs });
  };
  const checkLoss = (
    world: ShellWorld,
    { vmid, fromMs }: EventData<'guests.data-lost'>,
    host: string,
    atMs: number,
  ): Breach | undefined => {
    const keptMs = completeUntil(world, vmid, host, atMs);
    if (fromMs >= keptMs - HEARTBEAT_TOLERANCE_MS) return undefined;
    const what = `guest ${vmid} on ${host} lost what it wrote after ${fromMs / 1000} s, kept until ${keptMs / 1000} s`;
    return { law: 'data', vmid, nodes: [host], what };
  };
  return (world, event) => {
    const { host = '', atMs } = event;
    if (isEvent(event, 'replication.started')) {
      sent.set(event.data.job, completeUntil(world, event.data.guest, host, atMs));
      rollBackTarget(world, event.data, host, atMs);
    } else if (isEvent(event, 'replication.ended') && event.data.error === undefined) {
      const { job, guest, target } = event.data;
      copies.set(`${guest} ${target}`, { arrivedMs: atMs, keptMs: sent.get(job) ?? NEVER });
    } else if (isEvent(event, 'guests.data-lost')) return checkLoss(world, event.data, host, atMs);
    return undefined;
  };
}
