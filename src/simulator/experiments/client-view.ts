/**
 * Measures downtime and data loss as a guest's client sees them. The client is in the LAN and writes one numbered
 * record per second. It counts the seconds without a response and the acknowledged records that were lost.
 */
import type { World } from '../cluster.ts';
import { answeredSpans, gaps, overlap, type Span } from '../guests/client-reach.ts';
import { lostRecords } from '../guests/heartbeat.ts';

export interface ClientView {
  /** The periods without a response, oldest first. */
  readonly outages: readonly Span[];
  /** The periods whose records were acknowledged but were missing once the guest was back. */
  readonly lost: readonly Span[];
  /** Whether the guest responds at the end of the measured period. */
  readonly isAnswered: boolean;
}

/** Records written in a span: one for each second that began in it. */
function recordsIn({ sinceMs, untilMs }: Span): number {
  return lostRecords({ sinceMs, untilAtMs: untilMs }, untilMs);
}

/** The total duration of all outages. */
export function downtimeMs({ outages }: ClientView): number {
  return outages.reduce((sum, { sinceMs, untilMs }) => sum + untilMs - sinceMs, 0);
}

/** The number of acknowledged records that were lost, which equals the seconds of lost writes. */
export function missingRecords({ lost }: ClientView): number {
  return lost.reduce((sum, span) => sum + recordsIn(span), 0);
}

/** The guest as its client saw it in this span of virtual time. */
export function clientView(
  world: Pick<World, 'events' | 'guests' | 'hardware'>,
  vmid: string,
  during: Span,
): ClientView {
  const answered = answeredSpans(world, vmid).flatMap(({ sinceMs, untilAtMs }) =>
    overlap(during, { sinceMs, untilMs: untilAtMs ?? during.untilMs }),
  );
  const isNoticed = (span: Span) => recordsIn(span) > 0;
  const lost = (world.guests.lostData[vmid] ?? [])
    .filter(({ foundAtMs }) => foundAtMs > during.sinceMs)
    .flatMap(({ fromMs, untilMs }) =>
      answered.flatMap((span) => overlap(span, { sinceMs: fromMs + 1, untilMs })),
    );
  return {
    outages: gaps(during, answered).filter(isNoticed),
    lost: lost.filter(isNoticed),
    isAnswered: answered.at(-1)?.untilMs === during.untilMs,
  };
}
