/**
 * Keeps a scene from discarding the learner's inputs without their consent. Every change that shortens or replaces a
 * run passes through here, so a control needs no question of its own.
 */
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';

/** Chooses the wording of the question. */
export type DiscardTopic =
  'reset' | 'restart' | 'recording' | 'step' | 'rewound' | 'experiments' | 'swap' | 'link' | 'saved' | 'demo';

/** What a change would discard. Without `from` and `except`, that is the whole run and any `hasOtherWork`. */
export interface Loss {
  readonly topic: DiscardTopic;
  /** The journal position of the first entry that goes. */
  readonly from?: number;
  /** Entries that are not lost, because the next run or a link has them too. */
  readonly except?: readonly JournalEntry[];
}

interface GuardedRun {
  entries(): readonly JournalEntry[];
  /** Whether the page sent the input by itself, like a login. */
  isHousekeeping(input: Input): boolean;
}

export class WorkGuard {
  /** Puts the question to the learner. Outside a browser there is nobody to ask, and every change goes ahead. */
  ask: ((topic: DiscardTopic) => Promise<boolean>) | undefined;
  /** Tests for work that goes with the run but is not in its journal, such as a lab's answers. */
  readonly otherWork = new Set<() => boolean>();
  readonly #run: GuardedRun;
  /** The inputs that may go without a question: a script's, and those that the learner has agreed to lose. */
  #released = new WeakSet<Input>();
  #isOtherWorkReleased = false;
  #isScriptActing = false;
  #openQuestion: Promise<boolean> | undefined;

  constructor(run: GuardedRun) {
    this.#run = run;
  }

  /** The journal positions of the inputs that are the learner's work. */
  get positions(): readonly number[] {
    return this.#run.entries().flatMap(({ input }, position) => (this.#isWork(input) ? position : []));
  }

  get isAsking(): boolean {
    return this.#openQuestion !== undefined;
  }

  wouldLose(loss: Omit<Loss, 'topic'> = {}): boolean {
    return this.#lostInputs(loss).length > 0 || this.#losesOtherWork(loss);
  }

  /** Asks whether the work may go. Returns undefined if there is nothing to ask, so that the change can follow at once. */
  consent(loss: Loss): Promise<boolean> | undefined {
    if (this.#openQuestion)
      return this.#openQuestion.then((isAgreed) => isAgreed && (this.consent(loss) ?? true));
    if (!this.ask || !this.wouldLose(loss)) return undefined;
    this.#openQuestion = this.ask(loss.topic)
      .finally(() => {
        this.#openQuestion = undefined;
      })
      .then((isAgreed) => {
        if (!isAgreed) return false;
        this.#isOtherWorkReleased ||= this.#losesOtherWork(loss);
        for (const input of this.#lostInputs(loss)) this.#released.add(input);
        return true;
      });
    return this.#openQuestion;
  }

  /**
   * Runs `act` once the learner has agreed, or at once if nothing would be lost, and resolves to whether it ran. Use it
   * around an action that changes more than the run, so that none of it happens before the answer.
   */
  async afterConsent(loss: Loss, act: () => unknown): Promise<boolean> {
    const answer = this.consent(loss);
    if (answer && !(await answer)) return false;
    await act();
    return true;
  }

  /** Lets the inputs at these positions go without a question. They must be a script's, or be kept somewhere else. */
  release(from = 0, to?: number): void {
    for (const { input } of this.#run.entries().slice(from, to)) this.#released.add(input);
  }

  /** Counts the inputs at these positions as the learner's work again. */
  claim(from: number, to?: number): void {
    for (const { input } of this.#run.entries().slice(from, to)) this.#released.delete(input);
  }

  /** Runs a part of a script. The inputs that it applies are not the learner's work. */
  asScript<Result>(act: () => Result): Result {
    const wasActing = this.#isScriptActing;
    this.#isScriptActing = true;
    try {
      return act();
    } finally {
      this.#isScriptActing = wasActing;
    }
  }

  /** Notes whose inputs the scene is about to apply. */
  onInputs(inputs: readonly Input[]): void {
    this.#isOtherWorkReleased = false;
    for (const input of inputs) {
      if (this.#isScriptActing) this.#released.add(input);
      else this.#released.delete(input);
    }
  }

  /** Begins another run, all of whose inputs count as work. */
  onRun(): void {
    this.#released = new WeakSet();
    this.#isOtherWorkReleased = false;
  }

  #isWork(input: Input): boolean {
    return !this.#released.has(input) && !this.#run.isHousekeeping(input);
  }

  #lostInputs({ from, except = [] }: Omit<Loss, 'topic'>): readonly Input[] {
    const kept = new Set(except.map(({ input }) => input));
    const inputs = this.#run
      .entries()
      .slice(from)
      .map(({ input }) => input);
    return inputs.filter((input) => this.#isWork(input) && !kept.has(input));
  }

  #losesOtherWork({ from, except }: Omit<Loss, 'topic'>): boolean {
    const isWholeRun = from === undefined && except === undefined;
    return isWholeRun && !this.#isOtherWorkReleased && [...this.otherWork].some((hasWork) => hasWork());
  }
}
