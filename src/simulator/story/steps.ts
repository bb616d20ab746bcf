/** Builds the steps of fault stories from the events and their causes. */
import type { World } from '../cluster.ts';
import type { SimEvent } from '../kernel/types.ts';
import { createIncrementalScan, type EventScan } from './event-scan.ts';
import { type EventContext, isEventOfType, stepOfEvent } from './event-steps.ts';
import type { StepDraft, StoryStep, Wait } from './step.ts';

/**
 * Returns the command line of a shell event; undefined for other events. The caller supplies it, since the simulator
 * does not depend on the shell.
 */
export type TypedLine = (event: SimEvent) => string | undefined;

/** Tracks node names and running hosts while the events are scanned. */
class ContextTracker implements EventContext {
  readonly #events: readonly SimEvent[];
  readonly #names = new Map<number, string>();
  readonly #up = new Set<string>();

  constructor(events: readonly SimEvent[]) {
    this.#events = events;
    for (const event of events) {
      if (isEventOfType(event, 'quorum.corosync-ready')) this.#names.set(event.data.nodeId, event.host ?? '');
    }
  }

  follow(event: SimEvent): void {
    const { type, host = '' } = event;
    if (type === 'os.booted') this.#up.add(host);
    if (type === 'os.shutdown-started' || type === 'hardware.power-off') this.#up.delete(host);
  }

  nameOf = (nodeId: number) => this.#names.get(nodeId) ?? `${nodeId}`;
  isUp = (host: string | undefined) => this.#up.has(host ?? '');
  /** Returns the event that caused this one. Event numbers are consecutive, so its index can be calculated. */
  causeOf = ({ cause }: SimEvent) =>
    cause === undefined ? undefined : this.#events[cause - (this.#events[0]?.seq ?? 0)];
}

/** The minimum length of a wait that is reported. */
const NOTEWORTHY_MS = 1000;
/**
 * The longest gap between the end of a wait and the step that it explains. Daemons poll every 10 s, so a later step
 * had another cause too.
 */
const LATE_MS = 20_000;

/** The wait between a step and its cause; undefined if it is too short or does not explain the delay. */
function waitOf({ waitedFor }: StepDraft, atMs: number, because: StoryStep | undefined): Wait | undefined {
  if (waitedFor === undefined || because === undefined) return undefined;
  const { what, sinceMs, ms = atMs - because.atMs, maxMs = ms } = waitedFor;
  const endMs = (sinceMs ?? because.atMs) + ms;
  const isOver = endMs <= because.atMs || endMs + LATE_MS < atMs;
  if (isOver || ms < NOTEWORTHY_MS || ms > maxMs) return undefined;
  return { what, ms, ...(sinceMs === undefined ? {} : { sinceMs }) };
}

function scanSteps(
  { events, firstRunSeq = 0 }: Pick<World, 'events' | 'firstRunSeq'>,
  typedLine: TypedLine,
): EventScan<StoryStep> {
  const tracker = new ContextTracker(events);
  const steps: StoryStep[] = [];
  /** Maps an event's `seq` to its own step, or else to the step that it follows from. */
  const stepAt = new Array<StoryStep | undefined>((events.at(-1)?.seq ?? 0) + 1);
  const shutdowns = new Map<string | undefined, number>();
  const stepsByKey = new Map<string, { readonly step: StoryStep; readonly about: string[] }>();
  const readEvent = (event: SimEvent) => {
    const { seq, atMs, host } = event;
    if (event.type === 'os.shutdown-started') shutdowns.set(host, seq);
    if (event.type === 'hardware.power-off') shutdowns.delete(host);
    // A shutdown request's recorded cause is the LRM's previous report. Use the real cause, the host's shutdown.
    const isRequest = isEventOfType(event, 'ha.report') && event.data.report.type === 'shutdown-request';
    const cause = (isRequest ? shutdowns.get(host) : undefined) ?? event.cause;
    const earlier = cause === undefined ? undefined : stepAt[cause];
    // The setup is hidden, so unlink its later consequences to keep them visible.
    const because = earlier && earlier.seq < firstRunSeq && seq >= firstRunSeq ? undefined : earlier;
    const line = typedLine(event);
    const draft: StepDraft | undefined =
      line === undefined ? stepOfEvent(event, tracker) : { what: { kind: 'typed', line }, about: [] };
    tracker.follow(event);
    if (draft === undefined) {
      stepAt[seq] = because;
      return;
    }
    const actor = draft.about.includes(host ?? '') ? '' : host;
    const key = `${Math.floor(atMs / 1000)} ${because?.seq} ${actor} ${JSON.stringify(draft.what)}`;
    const same = stepsByKey.get(key);
    if (same) {
      same.about.push(...draft.about.filter((name) => !same.about.includes(name)));
      stepAt[seq] = same.step;
      return;
    }
    const about = [...draft.about];
    const waitedFor = waitOf(draft, atMs, because);
    const step: StoryStep = {
      seq,
      atMs,
      what: draft.what,
      about,
      ...(host === undefined ? {} : { host }),
      ...(because === undefined ? {} : { because }),
      ...(waitedFor === undefined ? {} : { waitedFor }),
    };
    stepsByKey.set(key, { step, about });
    stepAt[seq] = step;
    steps.push(step);
  };
  const renamesNode = (event: SimEvent) =>
    isEventOfType(event, 'quorum.corosync-ready') && tracker.nameOf(event.data.nodeId) !== event.host;
  return { items: steps, read: readEvent, isOutdatedBy: renamesNode };
}

/** All story steps in chronological order. Identical events within one second are merged into one step. */
export const stepsOf = createIncrementalScan(scanSteps);
