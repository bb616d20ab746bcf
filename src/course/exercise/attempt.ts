/** Tracks a learner's progress through the steps of an exercise, and the point in the run at which each step began. */
import type { LocalQuestion } from '../quiz/local-question.ts';
import type { ScriptFailure } from '../script/run.ts';
import type { RunMark, ScriptTarget } from '../script/target.ts';
import type { Exercise, Step } from './exercise.ts';
import { playSetup, playStep } from './play.ts';

export type Warning =
  | { readonly id: string; readonly text: string }
  /** A goal about `host` was reached for `other` instead. */
  | { readonly id: string; readonly host: string; readonly other: string };

export interface StepState {
  readonly goals: readonly { readonly id: string; readonly text: string; readonly isMet: boolean }[];
  readonly warnings: readonly Warning[];
  /** All goals and guards hold. */
  readonly isReached: boolean;
  /** Set once the step is reached: its questions, and the prediction with the option that came true. */
  readonly questions: readonly LocalQuestion[];
  readonly outcome?: LocalQuestion | undefined;
}

interface StepStart extends RunMark {
  /** For each goal, the other hosts on which it already held when the step began. */
  readonly elsewhere: readonly (readonly string[])[];
}

export interface History {
  /** Where each step began, including the current one. */
  readonly marks: readonly StepStart[];
  /** Each finished step as it was at its end. */
  readonly finished: readonly StepState[];
}

export class Attempt {
  readonly exercise: Exercise;
  readonly #stage: ScriptTarget;
  #marks: StepStart[] = [];
  #finished: StepState[] = [];
  /** When each question of the current step was answered, by question id. */
  readonly #answered = new Map<string, RunMark>();

  constructor(exercise: Exercise, stage: ScriptTarget) {
    this.exercise = exercise;
    this.#stage = stage;
  }

  /** Starts the first step at the present point in the run. */
  begin(): void {
    this.resume({ marks: [], finished: [] });
    this.#markBeginning();
  }

  get history(): History {
    return { marks: [...this.#marks], finished: [...this.#finished] };
  }

  /** Continues after the steps of a history that belongs to the same run. */
  resume({ marks, finished }: History): void {
    this.#marks = [...marks];
    this.#finished = [...finished];
    this.#answered.clear();
  }

  /** After an undo or rewind, reopens the steps and questions that were finished later than the present moment. */
  syncAfterRewind(): void {
    const now = this.#stage.mark();
    const isPast = ({ position, atMs }: RunMark) => position <= now.position && atMs <= now.atMs;
    for (const [question, mark] of this.#answered) if (!isPast(mark)) this.#answered.delete(question);
    const begun = this.#marks.findLastIndex(isPast);
    if (begun < 0 || begun === this.stepIndex) return;
    this.resume({ marks: this.#marks.slice(0, begun + 1), finished: this.#finished.slice(0, begun) });
  }

  /** Index of the current step; the number of steps when all are done. */
  get stepIndex(): number {
    return this.#finished.length;
  }

  get step(): Step | undefined {
    return this.exercise.steps[this.stepIndex];
  }

  /** Evaluates the current step against the present World. */
  evaluate(): StepState {
    const { step } = this;
    const { world } = this.#stage;
    const goals = (step?.goals ?? []).map(({ id, text, isMet }) => ({ id, text, isMet: isMet(world) }));
    const broken = (step?.guards ?? []).filter(({ isMet }) => !isMet(world));
    const open = goals.filter(({ isMet }) => !isMet).map(({ id }) => id);
    if (!step || open.length + broken.length === 0) {
      const questions = (step?.questions ?? []).map(({ ask }) => ask(world));
      // A step without goals is reached at once, so its outcome waits for the answers.
      const isSeen = goals.length > 0 || questions.every(({ id }) => this.#answered.has(id));
      const outcome = isSeen ? step?.prediction?.ask(world) : undefined;
      return { goals, warnings: [], isReached: true, questions, outcome };
    }
    const advice = step.advice.filter(
      ({ goal, isMet }) => (goal ? open.includes(goal) : open.length > 0) && isMet(world),
    );
    const written = [...broken, ...advice].map(({ id, text }) => ({ id, text }));
    return {
      goals,
      warnings: written.length > 0 ? written : this.#wrongHost(step, open),
      isReached: false,
      questions: [],
    };
  }

  /** Marks a question of the current step as answered correctly. */
  markAnswered(question: string): void {
    this.#answered.set(question, this.#stage.mark());
  }

  get settled(): readonly string[] {
    return [...this.#answered.keys()];
  }

  /** Goes on to the next step if the current one is reached and its questions are answered. */
  advance(): boolean {
    const state = this.evaluate();
    if (!this.step || !state.isReached || state.questions.some(({ id }) => !this.#answered.has(id)))
      return false;
    this.#answered.clear();
    this.#finished.push(state);
    this.#markBeginning();
    return true;
  }

  /** Undoes everything since the current step began, including answers. */
  resetStep(): void {
    this.#answered.clear();
    this.#returnTo(this.stepIndex);
  }

  /** Begins the current step again, with its setup. */
  setUpStep(): void {
    this.#returnTo(this.stepIndex);
    if (this.step) playSetup(this.step, this.#stage);
  }

  /** Plays the solution of the current step from its beginning. */
  solve(): ScriptFailure | undefined {
    this.#returnTo(this.stepIndex);
    return this.step && playStep(this.step, this.#stage);
  }

  /** Plays the exercise's common mistake, from the beginning of the step in which it occurs. */
  makeMistake(): ScriptFailure | undefined {
    const { mistake } = this.exercise;
    this.#returnTo(this.#mistakeIndex);
    return mistake && playStep(mistake.step, this.#stage);
  }

  takeWayBack(): ScriptFailure | undefined {
    const { mistake } = this.exercise;
    return mistake && playStep(mistake.wayBack, this.#stage);
  }

  get #mistakeIndex(): number {
    return this.exercise.steps.findIndex(({ id }) => id === this.exercise.mistake?.at);
  }

  #returnTo(index: number): void {
    const mark = this.#marks[index];
    if (mark) this.#stage.returnTo(mark);
  }

  #markBeginning(): void {
    const elsewhere = (this.step?.goals ?? []).map((goal) => goal.elsewhere?.find(this.#stage.world) ?? []);
    this.#marks.push({ ...this.#stage.mark(), elsewhere });
  }

  #wrongHost({ goals }: Step, open: readonly string[]): readonly Warning[] {
    const before = this.#marks[this.stepIndex]?.elsewhere ?? [];
    const found = goals.flatMap(({ id, elsewhere }, index) => {
      if (!elsewhere || !open.includes(id)) return [];
      const other = elsewhere.find(this.#stage.world).find((host) => !before[index]?.includes(host));
      return other ? [{ id, host: elsewhere.host, other }] : [];
    });
    return found.slice(0, 1);
  }
}
