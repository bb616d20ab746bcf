/** Checks that a guest loses at most the acknowledged writes made since its disk was last replicated. */
import type { ShellWorld } from '../../src/shell/types.ts';
import type { SimEvent } from '../../src/simulator/kernel/types.ts';
import { type Breach, isEvent } from './invariants.ts';

/** The client writes a heartbeat every second, and a snapshot contains the heartbeats up to its own second. */
const NOTES_MS = 2000;
const NEVER = Number.NEGATIVE_INFINITY;

type Told<K extends SimEvent['type']> = SimEvent<K>['data'];

interface Copy {
  readonly arrivedMs: number;
  /** The replica contains all of the guest's writes up to this time. */
  readonly keptMs: number;
}

/** The replication state observed so far. */
interface CopyMemory {
  /** By job: the time up to which the source disk had all writes when the transfer began. */
  readonly sent: Map<string, number>;
  /** By guest and node: the last replica that replaced the disk on that node. */
  readonly copies: Map<string, Copy>;
}

/**
 * Creates a function that tracks replication events and returns a breach when a guest loses replicated data.
 * Replications before the first event are not checked.
 */
export function copyWatcher({
  sent,
  copies,
}: CopyMemory): (world: ShellWorld, event: SimEvent) => Breach | undefined {
  /** The time up to which the disk on a node should contain all writes, whether made there or replicated. */
  const keptOn = ({ guests }: ShellWorld, vmid: string, node: string, nowMs: number): number => {
    const { arrivedMs = NEVER, keptMs = NEVER } = copies.get(`${vmid} ${node}`) ?? {};
    const own = guests.answering[vmid]?.findLast(
      ({ host, sinceMs, untilAtMs = nowMs }) =>
        host === node && untilAtMs > arrivedMs && untilAtMs - sinceMs > NOTES_MS,
    );
    return own === undefined ? keptMs : (own.untilAtMs ?? nowMs);
  };
  /** Before it receives data, the target rolls back to the latest common snapshot. */
  const goBack = (
    world: ShellWorld,
    { guest, target }: Told<'replication.started'>,
    from: string,
    atMs: number,
  ) => {
    const copied = [from, target].map((node) => copies.get(`${guest} ${node}`)?.keptMs ?? NEVER);
    const keptMs = Math.min(Math.max(...copied), keptOn(world, guest, target, atMs));
    copies.set(`${guest} ${target}`, { arrivedMs: atMs, keptMs });
  };
  const judge = (
    world: ShellWorld,
    { vmid, fromMs }: Told<'guests.data-lost'>,
    host: string,
    atMs: number,
  ): Breach | undefined => {
    const keptMs = keptOn(world, vmid, host, atMs);
    if (fromMs >= keptMs - NOTES_MS) return undefined;
    const what = `guest ${vmid} on ${host} lost what it wrote after ${fromMs / 1000} s, kept until ${keptMs / 1000} s`;
    return { law: 'data', vmid, nodes: [host], what };
  };
  return (world, event) => {
    const { host = '', atMs } = event;
    if (isEvent(event, 'replication.started')) {
      sent.set(event.data.job, keptOn(world, event.data.guest, host, atMs));
      goBack(world, event.data, host, atMs);
    } else if (isEvent(event, 'replication.ended') && event.data.error === undefined) {
      const { job, guest, target } = event.data;
      copies.set(`${guest} ${target}`, { arrivedMs: atMs, keptMs: sent.get(job) ?? NEVER });
    } else if (isEvent(event, 'guests.data-lost')) return judge(world, event.data, host, atMs);
    return undefined;
  };
}
