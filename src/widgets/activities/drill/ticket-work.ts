/**
 * Tracks the learner's work on a troubleshooting ticket: hints, closing the ticket, naming the cause, and saving to
 * the saved progress. A drill is a ticket with one of its possible causes; a case is a numbered random variant of a
 * drill.
 */
import { batch, signal } from '@preact/signals';
import { type Debrief, debriefOf } from '#course/drill/debrief.ts';
import type { Incident } from '#course/drill/incident.ts';
import { drillHelp, withDrillHelp, withDrillResult } from '#course/progress/drills.ts';
import { type Help, type HelpKind, readHelp, writeHelp } from '#course/progress/help.ts';
import type { DrillResult } from '#course/progress/sections.ts';
import { decodeRun } from '#course/run/saved-run.ts';
import { isSameStart, toStart } from '#course/start/start.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { ProgressStore } from '../../ui/progress/store.ts';
import { asOwner } from '../../workbench/scene/owner.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { AttemptStore } from '../../workbench/useExercise.ts';
import { attemptKey, CLOSED_RESULT } from './cases.ts';

/** The number of hints added after the ticket's authored ones: the commands that reveal the cause, and then the fix. */
const GENERATED_HINTS = 2;
/** The `result` of a saved attempt whose ticket is closed, until the learner names the cause. */
const AWAITING_CAUSE = 'asking';

/** The state of a closed ticket. `isAsking` is true while the learner has yet to name the cause. */
export interface ClosedTicket {
  readonly debrief: Debrief;
  /** Help used before the ticket was closed, in this and in earlier cases of the drill. */
  readonly help: Help;
  readonly isAsking: boolean;
  /** The id of the cause that the learner named; empty for none. Undefined if the question was never asked. */
  readonly answer?: string | undefined;
}

/**
 * Whether a saved run began with a different fault setup than the incident has now. Returns false for an unreadable
 * run, because the scene reports that error.
 */
export function hasOtherSetup(saved: string, { start }: Incident): boolean {
  const read = decodeRun(saved);
  return read.ok && !isSameStart({ ...start, setup: toStart(read.run.scenario).setup }, start);
}

/** Storage for a drill's attempt, the help used and the result. */
export interface TicketStore {
  readonly key: string;
  saved(): Fields | undefined;
  /** Saves the attempt. Passing undefined discards it but keeps the counts of help used. */
  save(fields: Fields | undefined): void;
  /** Returns the saved attempt that can no longer be resumed because a course update changed the drill's fault. */
  earlier(): Fields | undefined;
  saveEarlier(fields: Fields): void;
  help(): Help;
  count(kind: HelpKind): void;
  /** Records the drill's result. `help` is the help used before the ticket was closed. */
  finish?(result: DrillResult, help: Help): void;
}

/**
 * Returns the store methods for an attempt that can no longer be resumed. They use a separate key, so that a new
 * attempt does not overwrite it.
 */
export function earlierAttemptStore(
  store: ProgressStore,
  key: string,
): Pick<TicketStore, 'earlier' | 'saveEarlier'> {
  return {
    earlier: () => store.get('runs', `${key}/earlier`),
    saveEarlier: (fields) => store.set('runs', `${key}/earlier`, fields),
  };
}

/** Returns a store that saves a drill as part of the learner's course progress. */
export function courseTicketStore(store: ProgressStore, drillId: string): TicketStore {
  return {
    key: attemptKey(drillId),
    saved: () => store.get('runs', attemptKey(drillId)),
    save: (fields) => store.set('runs', attemptKey(drillId), fields),
    ...earlierAttemptStore(store, attemptKey(drillId)),
    help: () => drillHelp(store.record, drillId),
    count: (kind) => store.update((record) => withDrillHelp(record, drillId, kind, Date.now())),
    finish: (result, help) =>
      store.update((record) => withDrillResult(record, drillId, result, help, Date.now())),
  };
}

/** Wraps a store so that it writes only if this browser tab owns the attempt. */
function ownerOnlyStore(scene: ClusterScene, store: TicketStore): TicketStore {
  return {
    ...store,
    save: (fields) => asOwner(scene, () => store.save(fields)),
    count: (kind) => asOwner(scene, () => store.count(kind)),
    finish: (result, help) => asOwner(scene, () => store.finish?.(result, help)),
  };
}

export class TicketWork implements AttemptStore {
  readonly key: string;
  readonly hintsMax: number;
  readonly hints = signal(0);
  /**
   * The closed ticket; undefined while it is open. Anything the learner tries after closing is neither graded nor
   * saved.
   */
  readonly closing = signal<ClosedTicket | undefined>(undefined);
  readonly isReady = signal(false);
  /** Set if the saved attempt used a fault that the drill no longer has, so that a new attempt has begun. */
  readonly outdated = signal<'unfinished' | 'finished' | undefined>(undefined);

  readonly #case: string;
  readonly #incident: Incident;
  readonly #scene: ClusterScene;
  readonly #store: TicketStore;
  #resumed: Fields | undefined;
  /**
   * Whether all kinds of help were counted. False for an attempt begun in a version of the course that counted only
   * hints.
   */
  #isCounted = true;
  #hasClaimed = false;
  #isClosingSaved = false;

  constructor(caseNumber: number, incident: Incident, scene: ClusterScene, store: TicketStore) {
    this.#case = String(caseNumber);
    this.#incident = incident;
    this.#scene = scene;
    this.#store = ownerOnlyStore(scene, store);
    this.key = store.key;
    this.hintsMax = incident.step.hints.length + GENERATED_HINTS;
    const saved = this.saved();
    if (saved?.case !== this.#case || saved.run === undefined) return;
    if (hasOtherSetup(saved.run, incident)) {
      this.outdated.value = saved.result === CLOSED_RESULT ? 'finished' : 'unfinished';
      store.saveEarlier(saved);
      return;
    }
    this.#resumed = saved;
    this.#isCounted = saved.counted !== undefined;
    this.hints.value = Math.min(this.hintsMax, readHelp(saved).hints ?? 0);
  }

  get earlier(): Fields | undefined {
    const earlier = this.#store.earlier();
    // Hide an attempt at a different case, because it would reveal that case's cause.
    return earlier?.case === this.#case ? earlier : undefined;
  }

  read(): Fields | undefined {
    return this.#resumed;
  }

  write(fields: Fields): void {
    this.#claim();
    this.#isClosingSaved = fields.result !== undefined;
    this.#store.save(fields);
  }

  /** The fields saved with the run; undefined once the run of the closed ticket is saved. */
  fields(): Fields | undefined {
    if (this.#isClosingSaved) return undefined;
    const counted: Fields = this.#isCounted ? { counted: '1' } : {};
    return {
      case: this.#case,
      revision: String(this.#incident.exercise.revision),
      hints: String(this.hints.peek()),
      ...counted,
      ...this.#closingFields(),
    };
  }

  /**
   * Marks the ticket as ready and restores its result if it was saved as closed. Call this once the scene has its
   * first run.
   */
  opened(): void {
    const saved = this.#resumed;
    if (saved?.result !== undefined && !this.#scene.isIncomplete) {
      this.#isClosingSaved = true;
      this.#judge({ help: readHelp(saved), isAsking: saved.result === AWAITING_CAUSE, answer: saved.answer });
    }
    this.isReady.value = true;
  }

  /** Counts a use of help. Experiments after the ticket is closed do not count. */
  count(kind: HelpKind): void {
    if (this.closing.peek()) return;
    this.#store.count(kind);
  }

  showHint(): void {
    if (this.hints.peek() === this.hintsMax) return;
    this.hints.value++;
    this.count('hints');
  }

  /**
   * Ends the attempt, solved or not. This cannot be undone, because the question that follows lists the possible
   * causes.
   */
  close(): void {
    this.#claim();
    const counted = this.#store.help();
    const hints = Math.max(counted.hints ?? 0, this.hints.peek());
    const known = Object.entries(counted).filter(([, count]) => this.#isCounted || count > 0);
    batch(() => {
      this.#judge({ help: { ...Object.fromEntries(known), hints }, isAsking: true });
      if (this.#incident.choices.length < 2) this.answer(undefined);
    });
  }

  /** Records the result and shows the debrief. */
  answer(answer: string | undefined): void {
    const closing = this.closing.peek();
    if (!closing?.isAsking) return;
    const { debrief, help } = closing;
    this.closing.value = { ...closing, isAsking: false, answer };
    const result = {
      isSolved: debrief.isPassed,
      isHarmless: debrief.harms.length === 0,
      ...(answer === undefined ? {} : { isCauseRight: answer === this.#incident.cause.id }),
    };
    this.#store.finish?.(result, help);
    const saved = this.saved();
    if (this.#isClosingSaved && saved?.case === this.#case)
      this.write({ ...saved, ...this.#closingFields() });
  }

  async restart(): Promise<void> {
    // The scene reports a reset only if the run has inputs.
    const isUnreported = !this.#scene.canUndo.peek() && (this.closing.peek()?.isAsking || !this.#isCounted);
    this.closing.value = undefined;
    if (isUnreported) this.count('resets');
    if (this.saved()?.case === this.#case) this.#store.save(undefined);
    this.#resumed = undefined;
    this.hints.value = 0;
    this.outdated.value = undefined;
    this.#isCounted = true;
    this.#isClosingSaved = false;
    await this.#scene.begin(this.#incident.start);
  }

  saved(): Fields | undefined {
    return this.#store.saved();
  }

  #closingFields(): Fields {
    const closing = this.closing.peek();
    if (!closing) return {};
    const { debrief, help, isAsking, answer } = closing;
    return {
      ...writeHelp(help),
      // Only an import reads this, to keep the better of two attempts.
      ...(debrief.isPassed && { passed: '1' }),
      result: isAsking ? AWAITING_CAUSE : CLOSED_RESULT,
      ...(answer === undefined ? {} : { answer }),
    };
  }

  /** Makes this case the drill's current attempt. Abandoning an unfinished case of the same drill counts as a reset. */
  #claim(): void {
    const saved = this.saved();
    const isAbandoned = saved && saved.case !== this.#case && saved.result !== CLOSED_RESULT;
    if (isAbandoned && !this.#hasClaimed) this.count('resets');
    this.#hasClaimed = true;
  }

  #judge(closing: Omit<ClosedTicket, 'debrief'>): void {
    const { world, run } = this.#scene;
    this.#scene.setPace('paused');
    this.closing.value = world && {
      ...closing,
      debrief: debriefOf(this.#incident, world, run?.entries ?? []),
    };
  }
}
