/**
 * Tracks which steps of an exercise a replay completes, by the same rules as the lab's page. Ignores the
 * self-reported `marks`.
 */
import { Attempt, type Warning } from '../../exercise/attempt.ts';
import type { Exercise, Goal, Question, Step } from '../../exercise/exercise.ts';
import { isRightAnswer } from '../../quiz/grade.ts';
import { type RunMark, simulationTarget } from '../../script/target.ts';
import type { TaskWork } from '../hand-in.ts';
import type { GradedItem } from '../result.ts';
import type { GradedSimulation } from './replay-journal.ts';
import { endOfSetup } from './step-setup.ts';

/** Builds a graded item for each goal and question of a step. */
function itemsOf(step: Step, verdictOf: (part: Goal | Question) => Omit<GradedItem, 'id' | 'text'>) {
  return [...step.goals, ...step.questions].map(
    (part): GradedItem => ({ id: `${step.id}/${part.id}`, text: part.text, ...verdictOf(part) }),
  );
}

const UNREACHED = { isMet: false, isUnreached: true };

export const unreachedItems = (step: Step): GradedItem[] => itemsOf(step, () => UNREACHED);

export class StepJudge {
  readonly #run: GradedSimulation;
  readonly #attempt: Attempt;
  readonly #answers: NonNullable<TaskWork['answers']>;
  /**
   * The moment from which the current step's goals count. Undefined for a first step whose setup has not been found.
   */
  #opensAt: RunMark | undefined;
  /** The current step is done, but the setup of the next one has not followed. */
  #isAwaitingSetup = false;
  #hasAsked = false;
  /** Whether each answer is right. A verdict reached at the moment of answering is final. */
  readonly #verdicts = new Map<Question, boolean>();
  /** The goals of the current step that were already met when it began. */
  #given: readonly Goal[] | undefined;
  readonly #setups: { readonly from: number; readonly to: number }[] = [];
  #foundMoments: ReadonlyMap<Question, RunMark> | undefined;

  constructor(exercise: Exercise, run: GradedSimulation, { answers = {} }: TaskWork) {
    this.#run = run;
    this.#answers = answers;
    this.#attempt = new Attempt(exercise, simulationTarget(run));
    this.#attempt.begin();
  }

  get isFinished(): boolean {
    return this.#attempt.step === undefined;
  }

  /** The number of finished steps. */
  get stepIndex(): number {
    return this.#attempt.stepIndex + Number(this.#isAwaitingSetup);
  }

  /** The warnings that the page shows for the step where the work ends, such as a violated guard. */
  get warnings(): readonly Warning[] {
    return this.#isOpen && !this.#isAwaitingSetup ? this.#attempt.evaluate().warnings : [];
  }

  /** Whether the journal entry at this position belongs to a step's setup rather than to the learner. */
  isSetup(position: number): boolean {
    return this.#setups.some(({ from, to }) => from <= position && position < to);
  }

  /**
   * Updates the progress; call it at every moment of the replay. It may advance the clock to the time of an answer,
   * but never as far as the next timer.
   */
  observe(): void {
    do {
      this.#judgeAnswersOfNow();
      while (this.#finishStep());
    } while (this.#goToAnswer());
  }

  /**
   * The result for every goal and question. In the unfinished step, the goals are as the learner's page last showed
   * them.
   */
  get items(): readonly GradedItem[] {
    const { exercise, stepIndex } = this.#attempt;
    return exercise.steps.flatMap((step, index) => {
      if (index < stepIndex || (index === stepIndex && this.#isAwaitingSetup))
        return itemsOf(step, () => ({ isMet: true }));
      return index === stepIndex && this.#isOpen ? this.#openItems(step) : unreachedItems(step);
    });
  }

  #openItems(step: Step): GradedItem[] {
    return itemsOf(step, (part) => {
      if ('isMet' in part) {
        const isMet = part.isMet(this.#run.world);
        return isMet && this.#given?.includes(part) ? { isMet, isUnchanged: true } : { isMet };
      }
      return this.#hasAsked ? { isMet: this.#attempt.settled.includes(part.id) } : UNREACHED;
    });
  }

  get #now(): RunMark {
    return { position: this.#run.position, atMs: this.#run.nowMs };
  }

  get #isOpen(): boolean {
    return this.#opensAt !== undefined && this.#hasPassed(this.#opensAt);
  }

  #hasPassed({ position, atMs }: RunMark): boolean {
    return this.#run.position >= position && this.#run.nowMs >= atMs;
  }

  #endOfSetup(step: Step | undefined): RunMark | undefined {
    const end = endOfSetup(step?.setup ?? [], this.#run.journal.entries, this.#now);
    if (end) this.#setups.push({ from: this.#run.position, to: end.position });
    return end;
  }

  #finishStep(): boolean {
    const { step, stepIndex, exercise } = this.#attempt;
    if (this.#run.position === 0) this.#opensAt ??= this.#endOfSetup(step);
    if (!step || !this.#isOpen) return false;
    this.#given ??= step.goals.filter(({ isMet }) => isMet(this.#run.world));
    if (!this.#holds(step)) return false;
    this.#hasAsked = true;
    for (const question of step.questions) this.#settle(step, question);
    if (this.#attempt.settled.length < step.questions.length) return false;
    const next = this.#endOfSetup(exercise.steps[stepIndex + 1]);
    this.#isAwaitingSetup = next === undefined;
    if (!next) return false;
    this.#opensAt = next;
    this.#hasAsked = false;
    this.#given = undefined;
    return this.#attempt.advance();
  }

  /** The moment at which each question was answered. Omits moments that a truncated journal does not contain. */
  get #moments(): ReadonlyMap<Question, RunMark> {
    const { entries, endMs } = this.#run.journal;
    const momentOf = (step: Step, question: Question): [Question, RunMark][] => {
      const { at } = this.#answers[`${step.id}/${question.id}`] ?? {};
      if (!at) return [];
      const atMs = this.#run.startMs + at.atMs;
      const fromMs = at.position === 0 ? 0 : entries[at.position - 1]?.atMs;
      const isInJournal =
        fromMs !== undefined && fromMs <= atMs && atMs <= (entries[at.position]?.atMs ?? endMs);
      return isInJournal ? [[question, { position: at.position, atMs }]] : [];
    };
    this.#foundMoments ??= new Map(
      this.#attempt.exercise.steps.flatMap((step) => step.questions.flatMap((one) => momentOf(step, one))),
    );
    return this.#foundMoments;
  }

  #holds({ goals, guards }: Step): boolean {
    const holds = ({ isMet }: Goal) => isMet(this.#run.world);
    return goals.every(holds) && guards.every(holds);
  }

  #isRight(step: Step, question: Question): boolean {
    const answer = this.#answers[`${step.id}/${question.id}`]?.answer;
    return answer !== undefined && isRightAnswer(question.ask(this.#run.world), answer);
  }

  /**
   * Judges the answers given at this moment, including those of later steps: a learner may answer while the timeline
   * is rewound.
   */
  #judgeAnswersOfNow(): void {
    const { exercise, stepIndex } = this.#attempt;
    for (const step of exercise.steps.slice(stepIndex)) {
      for (const question of step.questions) {
        const moment = this.#moments.get(question);
        const isNow = moment?.position === this.#run.position && moment.atMs === this.#run.nowMs;
        if (isNow && this.#holds(step)) this.#verdicts.set(question, this.#isRight(step, question));
      }
    }
  }

  /**
   * Marks a question as answered if its answer is right. Called while the step's goals are met. An answer given while
   * they were not met is accepted if it is right at any moment of the step at which they are.
   */
  #settle(step: Step, question: Question): void {
    if (!this.#verdicts.has(question) && this.#isRight(step, question)) this.#verdicts.set(question, true);
    const moment = this.#moments.get(question);
    if (this.#verdicts.get(question) && (!moment || this.#hasPassed(moment)))
      this.#attempt.markAnswered(question.id);
  }

  /**
   * Advances the clock to the next answer, if that comes before the next timer, and returns whether it did. The right
   * answer may depend on the clock.
   */
  #goToAnswer(): boolean {
    const { position, nowMs, world } = this.#run;
    const times = [...this.#moments.values()].flatMap((moment) =>
      moment.position === position && moment.atMs > nowMs ? moment.atMs : [],
    );
    const atMs = Math.min(...times);
    if (atMs >= (world.kernel.timers[0]?.atMs ?? Number.POSITIVE_INFINITY)) return false;
    this.#run.replayStep(atMs - nowMs);
    return true;
  }
}
