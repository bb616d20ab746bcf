/**
 * What a client saw of a guest: it stands in the LAN, writes a numbered record every second, and counts both the seconds
 * without an answer and the records that were acknowledged and are gone.
 */
import type { World } from '../cluster.ts';
import { answeredSpans, gaps, overlap, type Span } from '../guests/client-reach.ts';
import { lostRecords } from '../guests/heartbeat.ts';

export interface ClientView {
  /** Without an answer, oldest first. */
  readonly outages: readonly Span[];
  /** When the records were written that had been acknowledged and were missing once the guest was back. */
  readonly lost: readonly Span[];
  /** Is the guest answering at the end? */
  readonly isAnswered: boolean;
}

/** Records written in a span: one for each second that began in it. */
function recordsIn({ sinceMs, untilMs }: Span): number {
  return lostRecords({ sinceMs, untilAtMs: untilMs }, untilMs);
}

/** For how long there was no answer, in milliseconds. */
export function downtimeMs({ outages }: ClientView): number {
  return outages.reduce((sum, { sinceMs, untilMs }) => sum + untilMs - sinceMs, 0);
}

/** How many acknowledged records were missing: as many as seconds. */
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
