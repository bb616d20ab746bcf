/**
 * Saves an attempt at a shared or assigned exercise under its own key in the saved progress, separately from course
 * progress.
 */

import { type Signal, signal } from '@preact/signals';
import type { Moment } from '#course/assignment/hand-in.ts';
import { answersOf, helpOf, runStatusOf } from '#course/assignment/run-work.ts';
import type { LabEvent } from '#course/exercise/credit.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { readProgress, type StepOrder } from '#course/exercise/progress.ts';
import { type Help, type HelpKind, withHelp } from '#course/progress/help.ts';
import type { Answer } from '#course/quiz/grade.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { ProgressStore } from '../../ui/progress/store.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { earlierAttemptStore, type TicketStore } from '../drill/ticket-work.ts';
import type { PaperStore } from '../lab/usePaperProgress.ts';

type Answers = Readonly<Record<string, { readonly answer: Answer; readonly at?: Moment | undefined }>>;

type Outline = StepOrder & Pick<Exercise, 'revision'>;

export class SavedAttempt {
  readonly #store: ProgressStore;
  readonly key: string;

  constructor(store: ProgressStore, key: string) {
    this.#store = store;
    this.key = key;
  }

  /** Returns the saved fields, without the help counts. */
  saved(): Fields | undefined {
    const { help: _, ...fields } = this.#entry;
    return Object.keys(fields).length > 0 ? fields : undefined;
  }

  /** Replaces the attempt but preserves the help counts. */
  save(fields: Fields | undefined): void {
    this.#write(fields, this.help());
  }

  help(): Help {
    return helpOf(this.#entry);
  }

  count(kind: HelpKind): void {
    this.#write(this.saved(), withHelp(this.help(), kind));
  }

  get earlier(): ReturnType<typeof earlierAttemptStore> {
    return earlierAttemptStore(this.#store, this.key);
  }

  get #entry(): Fields {
    return this.#store.get('runs', this.key) ?? {};
  }

  #write(fields: Fields | undefined, help: Help): void {
    this.#store.set('runs', this.key, { ...fields, help: JSON.stringify(help) });
  }
}

const isDone = (fields: Fields | undefined) => fields !== undefined && runStatusOf(fields) === 'done';

/**
 * Adapts the attempt to a `TicketStore`. Finishing a troubleshooting ticket reveals its solution, so a retry
 * afterwards is counted as having viewed the solution.
 */
export function ticketStore(attempt: SavedAttempt): TicketStore {
  return {
    key: attempt.key,
    saved: () => attempt.saved(),
    save(fields) {
      if (isDone(attempt.saved()) && !isDone(fields)) attempt.count('solutions');
      attempt.save(fields);
    },
    ...attempt.earlier,
    help: () => attempt.help(),
    count: (kind) => attempt.count(kind),
  };
}

/**
 * Stores the work on an exercise with steps. `scene` is omitted for a paper lab, which has only questions and no
 * simulated cluster.
 */
export class StepsStore implements PaperStore {
  readonly #attempt: SavedAttempt;
  readonly #exercise: Outline;
  readonly #scene: ClusterScene | undefined;
  readonly #resumed: Fields | undefined;
  #answers: Answers;
  /** The fields that this page last read or wrote. */
  readonly #latest: Signal<Fields | undefined>;

  constructor(attempt: SavedAttempt, exercise: Outline, scene?: ClusterScene) {
    this.#attempt = attempt;
    this.#exercise = exercise;
    this.#scene = scene;
    this.#resumed = attempt.saved();
    this.#latest = signal(this.#resumed);
    this.#answers = answersOf(this.#resumed ?? {});
  }

  /** The saved work, once it has reached the end of the last step. */
  get finished(): Fields | undefined {
    const latest = this.#latest.value;
    return isDone(latest) ? latest : undefined;
  }

  get key(): string {
    return this.#attempt.key;
  }

  saved(): Fields | undefined {
    return this.#attempt.saved();
  }

  read(): Fields | undefined {
    return this.#resumed;
  }

  report(event: LabEvent): void {
    if (event.kind === 'predicted' || event.kind === 'continued') return;
    if (event.kind !== 'done') this.#attempt.count(event.kind);
    else if (event.answer) {
      const given = { answer: event.answer, at: this.#now };
      this.#answers = { ...this.#answers, [`${event.step}/${event.question}`]: given };
    }
  }

  write(progress: Fields): void {
    const fields = {
      ...progress,
      revision: String(this.#exercise.revision),
      answers: JSON.stringify(this.#standingAnswers(progress)),
    };
    this.#latest.value = fields;
    this.#attempt.save(fields);
  }

  /** Returns the answers that are still valid. An undo or a reset discards those of the steps that it reopens. */
  #standingAnswers(progress: Fields): Answers {
    const { step, answered } = readProgress(progress, this.#exercise);
    const ids = this.#exercise.steps.map(({ id }) => id);
    const isStillValid = (key: string) => {
      const [id = '', question = ''] = key.split('/');
      return ids.slice(0, step).includes(id) || (ids[step] === id && answered.includes(question));
    };
    return Object.fromEntries(Object.entries(this.#answers).filter(([key]) => isStillValid(key)));
  }

  get #now(): Moment | undefined {
    if (!this.#scene) return undefined;
    const { position, atMs } = this.#scene.mark();
    return { position, atMs: atMs - this.#scene.startMs.peek() };
  }
}
