/** Extracts operations on datasets, snapshots and vdevs from each pool's history, since they emit no event. */
import type { World } from '../cluster.ts';
import type { Operation, OperationKind } from './operations.ts';
import type { TypedLine } from './steps.ts';

const KINDS: readonly (readonly [RegExp, OperationKind])[] = [
  [/^zfs snap(shot)? /, 'snapshot-taken'],
  [/^zfs (recv|receive) (?!-A)/, 'snapshot-received'],
  [/^zfs rollback /, 'snapshot-restored'],
  [/^zfs (create|clone) /, 'dataset-created'],
  [/^zfs destroy /, 'dataset-destroyed'],
  [/^zfs (set|inherit) /, 'dataset-changed'],
  [/^zpool remove (?!-s)/, 'removal-begins'],
];

/** The pool operations since `startMs`, the end of the setup. */
export function poolOperationsOf(world: World, startMs: number, typedLine: TypedLine): readonly Operation[] {
  const { events, firstRunSeq = 0 } = world;
  return Object.entries(world.zfs).flatMap(([host, { pools }]) =>
    Object.values(pools)
      .flatMap(({ history }) => history)
      .flatMap(({ atMs, line }, index, { length }): Operation[] => {
        const kind = atMs < startMs ? undefined : KINDS.find(([pattern]) => pattern.test(line))?.[1];
        if (!kind) return [];
        const before = lastIndexUntil(events, atMs);
        const moment = events.slice(lastIndexUntil(events, atMs - 1) + 1, before + 1);
        const typed = moment.findLast((event) => typedLine(event)?.includes(line));
        // The setup's last command and the learner's first can share an instant.
        if (atMs === startMs && (typed?.seq ?? -1) < firstRunSeq) return [];
        const seq = ((typed ?? events[before])?.seq ?? 0) + (index + 1) / (length + 1);
        return [{ kind, about: line.split(' ').slice(-1), other: line, seq, atMs, host }];
      }),
  );
}

/** The index of the last event at or before this time, by binary search. */
function lastIndexUntil(events: World['events'], atMs: number): number {
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((events[middle]?.atMs ?? 0) <= atMs) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
