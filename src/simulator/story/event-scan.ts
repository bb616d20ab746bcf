/** Scans a World's event log incrementally, so that a long log is not reread after each input. */
import type { World } from '../cluster.ts';
import type { SimEvent } from '../kernel/types.ts';

/** Returns the command line of a shell event; undefined for other events. */
type LineOf = (event: SimEvent) => string | undefined;
type Log = Pick<World, 'events' | 'firstRunSeq'>;

/** A scan in progress: `read` processes the next event, and `items` holds the results so far. */
export interface EventScan<Item> {
  readonly items: readonly Item[];
  read(event: SimEvent): void;
  /** Whether a new event invalidates the results so far, so that the scan must restart. */
  isOutdatedBy?(event: SimEvent): boolean;
}

interface Progress<Item> {
  readonly scan: EventScan<Item>;
  readonly lineOf: LineOf;
  readonly count: number;
  readonly last: SimEvent | undefined;
}

/** Returns a function that yields a scan's items, reading only the events added since its last call. */
export function createIncrementalScan<Item>(begin: (log: Log, lineOf: LineOf) => EventScan<Item>) {
  const byLog = new WeakMap<Log['events'], Map<Log['firstRunSeq'], Progress<Item>>>();
  return (log: Log, lineOf: LineOf): readonly Item[] => {
    const { events, firstRunSeq } = log;
    const byStart = byLog.get(events) ?? new Map<Log['firstRunSeq'], Progress<Item>>();
    const known = byStart.get(firstRunSeq);
    const canContinue =
      known?.lineOf === lineOf &&
      events[known.count - 1] === known.last &&
      !events.slice(known.count).some((event) => known.scan.isOutdatedBy?.(event));
    const { scan, count } = canContinue ? known : { scan: begin(log, lineOf), count: 0 };
    for (const event of events.slice(count)) scan.read(event);
    byLog.set(events, byStart.set(firstRunSeq, { scan, lineOf, count: events.length, last: events.at(-1) }));
    return [...scan.items];
  };
}
