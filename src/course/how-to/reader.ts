/** Follows a guide's page from top to bottom, and decides each branch from the answers and the output that a reader would see. */
import type { ExerciseCode } from '../exercise/exercise.ts';
import { type CommandListener, GuideConsole } from './console.ts';
import { actionsOf, allInstructions, containsStop, type Guide, type Instruction, leadsOn } from './guide.ts';
import {
  type Answers,
  alternativesOf,
  contradicts,
  type Facts,
  factsDecidedBy,
  factsFrom,
  type Question,
} from './questions.ts';
import type { Follow, GuideValues } from './schema.ts';
import { mergeGoals, play, type Stage } from './stage.ts';
import { valuesOf } from './template.ts';
import { answerFor, trueAnswer } from './true-answers.ts';
import { WrongAnswers } from './wrong-answers.ts';

export interface Observer {
  /** Called for each instruction that the reader carries out. */
  readonly onInstruction?: (guide: Guide, instruction: Instruction, stage: Stage) => void;
  readonly onCommand?: CommandListener;
  /** Called when the shared final check has found nothing. */
  readonly onVerified?: (stage: Stage) => void;
  /** Called when a reader with the right answers has put the guide aside, unless a check stopped them before any change. */
  readonly onFinished?: (stage: Stage) => void;
}

/** What the guides of one run share. */
export interface Journey extends Pick<Stage, 'simulation' | 'wording'>, Observer {
  readonly cluster: Pick<Follow, 'values' | 'given'>;
  readonly loadGuide: (id: string) => Guide;
  /** The exports of each guide's `checks.ts`, by the guide's id. */
  readonly codeByGuide?: ReadonlyMap<string, ExerciseCode>;
  /** The links that the reader has yet to follow, in order. */
  readonly links: Follow[];
  /** The guides in which the reader has changed something, and those that lead on to others. */
  readonly changedBy: Set<Guide>;
}

interface Situation extends Pick<Follow, 'values' | 'given' | 'goals'> {
  /** The answers that the reader gets wrong. */
  readonly mistakes?: Answers;
}

export type Ending = 'done' | 'left' | 'stopped';

type Next = NonNullable<Follow['next']> | 'stopped';

type Link = Extract<Instruction, { kind: 'link' }>;

const deadEnd = ({ guide }: Link, check: string): Error =>
  new Error(`The link to '${guide}' is a dead end: its check '${check}' stops the reader.`);

export class Reader {
  /** The condition of the first check that stopped the reader. */
  stoppedBy: string | undefined;
  /** The condition at which the shared final check failed, if it did. */
  finding: string | undefined;
  /** The ids of the verdicts that the reader was given. */
  readonly verdicts = new Set<string>();
  /** The true answer to each question when the reader first came to it. */
  answers: Answers = {};
  readonly wrongAnswers = new WrongAnswers();
  readonly #journey: Journey;
  readonly #guide: Guide;
  readonly #own: Situation;
  readonly #given: readonly string[];
  #mistakes: Answers | undefined;
  #trueFacts: Facts = new Map();
  #answeredFacts: Facts = new Map();
  readonly #console: GuideConsole;
  #loopValues: GuideValues = {};
  #isVerifying = false;
  /** Whether the reader has come to the page's first command. */
  #hasBegun = false;

  constructor(journey: Journey, guide: Guide, own: Situation) {
    this.#journey = journey;
    this.#guide = guide;
    this.#own = own;
    this.#mistakes = own.mistakes;
    const { type } = { ...guide.guide.values, ...journey.cluster.values, ...own.values };
    const given = [...(journey.cluster.given ?? []), ...(own.given ?? guide.guide.given ?? [])];
    this.#given = type === 'ct' ? [...given, 'container'] : given.filter((fact) => fact !== 'container');
    this.#console = new GuideConsole(journey.onCommand);
  }

  get stage(): Stage {
    const { simulation, wording, cluster, codeByGuide } = this.#journey;
    const type = this.#mistakes?.type;
    const own = { ...this.#own.values, ...(type && { type }) };
    const values = valuesOf(this.#guide, { ...cluster.values, ...own, ...this.#loopValues });
    return { simulation, wording, values, guide: this.#guide, code: codeByGuide?.get(this.#guide.lab.id) };
  }

  /**
   * Reads the page, and waits for the guide's goals if the reader gets to its end.
   * @throws Error when a command fails, a goal is missed, or a check stops the reader after a change.
   */
  read(): Ending {
    this.#hasBegun = false;
    this.#answerAtOnce();
    const next = this.#readAll(this.#guide.instructions, false);
    if (next === 'restart') return this.read();
    if (next !== 'continue') return next === 'end' ? 'left' : next;
    play(this.stage, [], mergeGoals(this.#guide.guide.goals, this.#own.goals));
    return 'done';
  }

  /**
   * Answers the questions that have no place of their own on the page. Another guide may have changed the cluster, so a
   * reader who starts again also answers again.
   */
  #answerAtOnce(): void {
    const { questions = [], instructions } = this.#guide;
    const placed = allInstructions(instructions).map((one) => one.kind === 'ask' && one.question);
    this.#trueFacts = new Map();
    this.#answeredFacts = new Map();
    for (const question of questions) if (!placed.includes(question.id)) this.#answer(question);
  }

  /** If signs decide a question, its true answer is the one that the page's command has just shown. */
  #answer(question: Question | undefined): void {
    if (!question) return;
    const { signs = {} } = this.#guide.guide;
    const option = factsDecidedBy(question).some((fact) => fact in signs)
      ? answerFor(question, (fact) => this.#holds(fact))
      : trueAnswer(question, this.#journey.simulation.world, this.#given);
    const truth = { [question.id]: option };
    this.answers = { ...truth, ...this.answers };
    this.wrongAnswers.add(question);
    this.#trueFacts = new Map([...this.#trueFacts, ...factsFrom([question], truth)]);
    const answered = factsFrom([question], { ...truth, ...this.#mistakes });
    this.#answeredFacts = new Map([...this.#answeredFacts, ...answered]);
  }

  #readAll(instructions: readonly Instruction[], isInStop: boolean): Next {
    for (const instruction of instructions) {
      const next = this.#readOne(instruction, isInStop);
      if (next !== 'continue') return next;
    }
    return 'continue';
  }

  #readOne(instruction: Instruction, isInStop: boolean): Next {
    if (instruction.kind === 'link') return this.#follow(instruction, isInStop);
    if ('condition' in instruction && !this.#applies(instruction)) return 'continue';
    this.#journey.onInstruction?.(this.#guide, instruction, this.stage);
    switch (instruction.kind) {
      case 'warning':
        return 'continue';
      case 'play':
        this.#play(instruction);
        return 'continue';
      case 'ask':
        this.#answer(this.#guide.questions?.find(({ id }) => id === instruction.question));
        return 'continue';
      case 'verify':
        this.#verify(instruction.checks);
        return 'continue';
      case 'confirm':
        this.#confirm(instruction);
        return 'continue';
      case 'each':
        return this.#repeat(instruction, isInStop);
      case 'if':
        if (instruction.verdict) this.verdicts.add(instruction.verdict);
        return this.#readAll(instruction.body, isInStop);
      case 'stop':
        return this.#stop(instruction.condition, instruction.body);
    }
  }

  #play({ step, prefixes }: Extract<Instruction, { kind: 'play' }>): void {
    this.#hasBegun = true;
    try {
      for (const action of actionsOf(this.#guide, step, prefixes)) this.#console.act(action, this.stage);
    } finally {
      if (this.#console.firstChange) this.#journey.changedBy.add(this.#guide);
    }
  }

  #verify(checks: readonly Instruction[]): void {
    this.finding = undefined;
    this.#isVerifying = true;
    if (this.#readAll(checks, false) === 'continue') this.#journey.onVerified?.(this.stage);
    this.#isVerifying = false;
  }

  /** A reader whose answer does not fit the output corrects it. */
  #confirm({ fact, shows }: Extract<Instruction, { kind: 'confirm' }>): void {
    const isShown = this.#console.latestOutput.replace(/ +/g, ' ').includes(shows);
    if (isShown !== this.#trueFacts.get(fact))
      throw new Error(`The text '${shows}' in the output does not tell whether '${fact}' holds.`);
    this.wrongAnswers.correct(fact, isShown);
    if (isShown !== this.#answeredFacts.get(fact)) this.#answeredFacts = this.#trueFacts;
  }

  #stop(condition: string, body: readonly Instruction[]): Next {
    if (this.#isVerifying) {
      this.finding = condition;
      return 'stopped';
    }
    const { firstChange } = this.#console;
    if (firstChange)
      throw new Error(`The check '${condition}' stops the reader only after '${firstChange}'.`);
    this.stoppedBy ??= condition;
    const next = this.#readAll(body, true);
    return next === 'continue' ? 'stopped' : next;
  }

  #repeat({ name, sign, body }: Extract<Instruction, { kind: 'each' }>, isInStop: boolean): Next {
    const outer = this.#loopValues;
    for (const value of this.#console.matches(sign, this.stage)) {
      this.#loopValues = { ...outer, [name]: value };
      const next = this.#readAll(body, isInStop);
      this.#loopValues = outer;
      if (next !== 'continue') return next;
    }
    return 'continue';
  }

  #follow(instruction: Link, isInStop: boolean): Next {
    // A link above the first check is for a reader who has come to the wrong guide.
    if (!isInStop && this.#hasBegun && leadsOn(this.#guide)) return this.#leadOn(instruction);
    const { links } = this.#journey;
    const [link] = links;
    if (link?.guide !== instruction.guide) return 'continue';
    links.shift();
    if (link.skip) {
      links.unshift({ ...link, skip: link.skip - 1 });
      return 'continue';
    }
    const stoppedBy = this.#visit(instruction, link);
    if (stoppedBy !== undefined) throw deadEnd(instruction, stoppedBy);
    if (!link.next && links[0]?.guide === link.guide) return this.#follow(instruction, isInStop);
    return link.next ?? (isInStop ? 'end' : 'continue');
  }

  /**
   * The links of this guide are its steps, so the reader takes each one that the answers show, even
   * wrong ones. A reader who is stopped in the linked guide corrects the answers and starts again.
   */
  #leadOn(link: Link): Next {
    this.#journey.changedBy.add(this.#guide);
    const stoppedBy = this.#visit(link, { values: this.stage.values, given: [...this.#given] });
    if (stoppedBy === undefined) return 'continue';
    if (!this.#mistakes) throw deadEnd(link, stoppedBy);
    this.#mistakes = undefined;
    return 'restart';
  }

  /** Reads the linked guide, and returns the condition of the check at which the reader gave up, if any. */
  #visit(link: Link, situation: Situation): string | undefined {
    this.#journey.onInstruction?.(this.#guide, link, this.stage);
    const other = new Reader(this.#journey, this.#journey.loadGuide(link.guide), situation);
    return other.read() === 'stopped' ? other.stoppedBy : undefined;
  }

  /** The reader takes a branch as answered, but reads a check and the branch around it with the cluster in view. */
  #applies({ kind, condition, verdict = '', body }: Extract<Instruction, { condition: string }>): boolean {
    if (kind === 'stop' || containsStop(body)) return this.#fits(condition, this.#trueFacts);
    const fits = (facts: Facts): boolean => this.#fits(condition, facts);
    const hasEffect = body.length > 0 || this.#guide.guide.verdicts?.[verdict]?.givesUp;
    if (hasEffect && !this.#mistakes) this.wrongAnswers.tryBranch(this.#answeredFacts, fits);
    return fits(this.#answeredFacts);
  }

  #fits(condition: string, facts: Facts): boolean {
    return alternativesOf(condition).some(
      (terms) =>
        !contradicts(terms, facts) &&
        terms.every(([name, isTrue]) => (facts.get(name) ?? this.#holds(name)) === isTrue),
    );
  }

  #holds(name: string): boolean {
    const isSign = name in (this.#guide.guide.signs ?? {});
    return isSign ? this.#console.matches(name, this.stage).length > 0 : this.#given.includes(name);
  }
}
