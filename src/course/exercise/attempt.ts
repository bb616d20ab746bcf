/** A learner's way through a lab: what is reached, where each step began, and the ways that are shown. */
import type { Failure } from '../demo/instruction.ts';
import type { BothLanguages } from '../demo/screenplay.ts';
import { playAtOnce } from '../demo/step-run.ts';
import type { Lab, LabStep } from '../lab/lab.ts';
import type { AskedQuestion } from '../lab/question.ts';
import type { Stage, StageMark } from '../script/stage.ts';

export interface CheckView {
  readonly id: string;
  readonly isMet: boolean;
  /** What is missing while it is not met. */
  readonly reason: BothLanguages;
  readonly goal?: BothLanguages | undefined;
  /** What went wrong, after a near miss or a broken guard. */
  readonly warning?: BothLanguages | undefined;
}

/** The steps that are finished, and where the next one began. */
export interface LabHistory {
  /** Where each step began, including the current one. */
  readonly marks: readonly StageMark[];
  /** The questions of each finished step, with the answers that were right at the time. */
  readonly asked: readonly (readonly AskedQuestion[])[];
}

export class LabRun {
  readonly lab: Lab;
  readonly #stage: Stage;
  #index = 0;
  /** Where each step began, for those that have begun. */
  #marks: StageMark[] = [];
  #asked: (readonly AskedQuestion[])[] = [];
  /** Questions of the step in hand that have been answered. */
  readonly #answered = new Set<string>();

  constructor(lab: Lab, stage: Stage) {
    this.lab = lab;
    this.#stage = stage;
  }

  /** Brings the cluster to where the lab begins. */
  prepare(): Failure | undefined {
    for (const step of this.lab.before) {
      const failure = playAtOnce(step, this.#stage);
      if (failure) return failure;
    }
    this.begin();
    return undefined;
  }

  /** The lab begins at this moment, or goes on with a step whose way here is not known. */
  begin(index = 0): void {
    this.#marks = [];
    this.#marks[index] = this.#stage.mark();
    this.#index = index;
    this.#answered.clear();
  }

  get history(): LabHistory {
    return { marks: [...this.#marks], asked: this.#asked.slice(0, this.#index) };
  }

  /** Continues after the steps of a history that belongs to the same run. */
  resume({ marks, asked }: LabHistory): void {
    this.#marks = [...marks];
    this.#asked = [...asked];
    this.#index = asked.length;
    this.#answered.clear();
  }

  /** The run is again what it was when this step was in hand. */
  backTo(index: number): void {
    this.#marks.length = index + 1;
    this.#index = index;
  }

  /** Steps that began after the present moment have not begun: the run has gone back, and on from there. */
  followBack(): void {
    const now = this.#stage.mark();
    const begun = this.#marks.findLastIndex(
      (mark) => mark && mark.position <= now.position && mark.atMs <= now.atMs,
    );
    if (begun < 0 || begun === this.#index) return;
    this.backTo(begun);
    this.#answered.clear();
  }

  /** Index of the step in hand; the number of steps at the end. */
  get stepIndex(): number {
    return this.#index;
  }

  get step(): LabStep | undefined {
    return this.lab.steps[this.#index];
  }

  /** What the step in hand asks for, and what of it is there. */
  look(): readonly CheckView[] {
    const { world } = this.#stage;
    return (this.step?.checks ?? []).map(({ id, isMet, reason, goal, advice }) => {
      if (isMet(world)) return { id, reason, goal, isMet: true };
      const nearMiss = advice?.when(world) ? advice.text : undefined;
      return { id, reason, goal, isMet: false, warning: goal ? nearMiss : reason };
    });
  }

  /** What the step in hand asks about the cluster as it is now; nothing before the rest is there. */
  questions(): readonly AskedQuestion[] {
    const { world } = this.#stage;
    if (this.look().some(({ isMet }) => !isMet)) return [];
    return (this.step?.questions ?? []).map(({ id, question, key }) => ({ id, question, key: key(world) }));
  }

  /** A question of the step in hand has been answered rightly. */
  settle(question: string): void {
    this.#answered.add(question);
  }

  /** Questions of the step in hand that are settled. */
  get settled(): readonly string[] {
    return [...this.#answered];
  }

  /** Goes on to the next step; only when everything the present one asks for is there. */
  advance(): boolean {
    if (!this.step || this.look().some(({ isMet }) => !isMet)) return false;
    if (this.step.questions?.some(({ id }) => !this.#answered.has(id))) return false;
    this.#answered.clear();
    this.#asked[this.#index] = this.questions();
    this.#index++;
    this.#marks[this.#index] = this.#stage.mark();
    return true;
  }

  /** Takes back everything since the step in hand began, answers too. */
  resetStep(): void {
    this.#answered.clear();
    this.#returnToStep();
  }

  #returnToStep(): void {
    const mark = this.#marks[this.#index];
    if (mark) this.#stage.returnTo(mark);
  }

  /** Shows one way through the step in hand, from its beginning. */
  solve(): Failure | undefined {
    this.#returnToStep();
    return this.step && playAtOnce(this.step, this.#stage);
  }

  /** Shows the usual mistake, from the beginning of the step at which it is made. That step must have begun. */
  takeWrongTurn(): Failure | undefined {
    const { wrongTurn } = this.lab;
    const mark = this.#wrongTurnMark;
    if (mark) this.#stage.returnTo(mark);
    return wrongTurn && playAtOnce(wrongTurn.step, this.#stage);
  }

  /** Shows the way back from the usual mistake. */
  takeWayBack(): Failure | undefined {
    const { wrongTurn } = this.lab;
    return wrongTurn && playAtOnce(wrongTurn.wayBack, this.#stage);
  }

  /** Has the step at which the usual mistake is made begun? */
  get canGoWrong(): boolean {
    return this.#wrongTurnMark !== undefined;
  }

  get #wrongTurnMark(): StageMark | undefined {
    return this.#marks[this.lab.steps.findIndex(({ id }) => id === this.lab.wrongTurn?.at)];
  }
}
