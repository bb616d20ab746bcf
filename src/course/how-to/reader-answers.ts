/** The answers of a simulated reader, right or wrong, and the parts of the guide that they make the reader follow. */
import type { World } from '../exercise/exercise.ts';
import type { Guide } from './guide.ts';
import {
  type Branch,
  type Instruction,
  outerStopIn,
  PASS,
  type Probe,
  probesOf,
  questionOfProbe,
  type Stop,
  stopsOf,
} from './outline.ts';
import {
  type Answers,
  alternativesOf,
  contradicts,
  type Facts,
  factsDecidedBy,
  factsFrom,
  type Question,
} from './questions.ts';
import { type GuideState, guideState } from './state.ts';
import { answerFor, trueAnswer } from './true-answers.ts';
import { WrongAnswers } from './wrong-answers.ts';

/** What the reader can see or knows. */
export interface Surroundings {
  readonly world: () => World;
  readonly given: readonly string[];
  /** Whether a sign is in the output, or a fact is given. */
  readonly holds: (name: string) => boolean;
}

export class ReaderAnswers {
  /** The true answer to each question when the reader first came to it. */
  first: Answers = {};
  state: GuideState;
  /** The answers that the reader gives instead of the true ones. */
  mistakes: Answers | undefined;
  readonly wrong = new WrongAnswers();
  readonly #guide: Guide;
  readonly #around: Surroundings;
  readonly #areCarried: boolean;
  #truths: Answers = {};
  #progress: Answers = {};
  /** The probe whose Stops the reader is comparing with the cluster. */
  #probe: Probe | undefined;

  /** @param carried Answers from another guide. The reader does not look whether a Stop of their probes applies. */
  constructor(guide: Guide, around: Surroundings, mistakes?: Answers, carried?: Answers) {
    this.#guide = guide;
    this.#around = around;
    this.#areCarried = carried !== undefined;
    this.mistakes = carried ?? mistakes;
    this.state = guideState(guide, {});
  }

  /** Forgets all answers, and gives those to the questions that have no place of their own on the page. */
  begin(): void {
    const placed = probesOf(this.#guide).map(({ question }) => question);
    this.#truths = {};
    this.#progress = {};
    this.#probe = undefined;
    this.press({});
    for (const question of this.#guide.questions ?? [])
      if (!placed.includes(question.id)) this.#answerQuestion(question);
  }

  press(answers: Answers): void {
    this.#progress = { ...this.#progress, ...answers };
    this.state = guideState(this.#guide, this.#progress);
  }

  /** The answer stands until one of the probe's Stops turns out to apply. */
  answer(probe: Probe): void {
    const question = questionOfProbe(this.#guide, probe);
    this.#probe = this.#areCarried && this.mistakes?.[probe.key] ? undefined : probe;
    if (question) this.#answerQuestion(question);
    else this.press({ [probe.key]: PASS });
  }

  choose({ condition }: Stop): void {
    if (this.#probe) this.press({ [this.#probe.key]: condition });
    this.#probe = undefined;
  }

  /** An output contains its text exactly if the fact holds. A reader whose answer does not fit corrects it. */
  confirm(fact: string, isShown: boolean): void {
    // The page shows the comparison only below an answer.
    if (!this.state.facts.has(fact)) return;
    if (isShown !== this.#trueFacts.get(fact))
      throw new Error(`The text in the output does not tell whether '${fact}' holds.`);
    this.wrong.correct(fact, isShown);
    if (isShown !== this.state.facts.get(fact)) this.press(this.#truths);
  }

  /** Whether the answers have hidden the probe that has a Stop with this condition. */
  hides(condition: string): boolean {
    const probe = probesOf(this.#guide).find((one) =>
      stopsOf(this.#guide, one).some((stop) => stop.condition === condition),
    );
    return this.state.parts.get(probe?.key ?? '') === 'ruled-out';
  }

  /** The state says which parts the page shows. The reader takes a branch as answered, but looks at the cluster for a Stop. */
  follows(part: Instruction): boolean {
    const state = 'key' in part && this.state.parts.get(part.key);
    // The Stops of a question that is still asked after a Resume remain its answers.
    const isLeftOut = this.state.leftOut.has(part) && !(this.#probe && outerStopIn([part]));
    const isFollowed = !isLeftOut && ('condition' in part ? this.#takes(part) : state !== 'ruled-out');
    // The Stops below a probe that the reader leaves out are no answers to the probe above it.
    if (!isFollowed && probesOf({ instructions: [part] }).length > 0) this.#probe = undefined;
    return isFollowed;
  }

  #takes(part: Branch | Stop): boolean {
    const state = this.state.parts.get(part.key);
    const fits = (facts: Facts): boolean => this.#fits(part.condition, facts);
    const stop = part.kind === 'stop' ? part : outerStopIn(part.body);
    if (stop && this.#probe) return fits(this.#trueFacts);
    if (part.kind === 'stop') return false;
    const hasEffect = part.body.length > 0 || this.#guide.guide.verdicts?.[part.verdict ?? '']?.givesUp;
    if (hasEffect && !this.mistakes) this.wrong.tryBranch(this.state.facts, fits);
    return part.verdict === undefined
      ? state !== 'ruled-out' && fits(this.state.facts)
      : state === 'confirmed';
  }

  /** If signs decide a question, its true answer is the one that the page's command has just shown. */
  #answerQuestion(question: Question): void {
    const { world, given, holds } = this.#around;
    const option = factsDecidedBy(question).some((fact) => fact in (this.#guide.guide.signs ?? {}))
      ? answerFor(question, holds)
      : trueAnswer(question, world(), given);
    this.first = { [question.id]: option, ...this.first };
    this.#truths = { ...this.#truths, [question.id]: option };
    this.wrong.add(question);
    this.press({ [question.id]: this.mistakes?.[question.id] ?? option });
  }

  get #trueFacts(): Facts {
    return factsFrom(this.#guide.questions ?? [], this.#truths);
  }

  #fits(condition: string, facts: Facts): boolean {
    return alternativesOf(condition).some(
      (terms) =>
        !contradicts(terms, facts) &&
        terms.every(([name, isTrue]) => (facts.get(name) ?? this.#around.holds(name)) === isTrue),
    );
  }
}
