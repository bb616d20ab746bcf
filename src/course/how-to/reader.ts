/** A simulated reader: answers a guide's probes from the cluster, and does what the guide's state then shows. */
import type { ExerciseCode } from '../exercise/exercise.ts';
import { type CommandListener, GuideConsole } from './console.ts';
import { actionsOf, type Guide, leadsOn } from './guide.ts';
import { DONE, type Instruction, type Step, type Stop } from './outline.ts';
import type { Answers } from './questions.ts';
import { ReaderAnswers } from './reader-answers.ts';
import type { Follow, GuideValues } from './schema.ts';
import { mergeGoals, play, type Stage } from './stage.ts';
import { valuesOf } from './template.ts';

export interface Observer {
  /** Called for each instruction that the reader carries out. */
  readonly onInstruction?: (guide: Guide, instruction: Instruction, stage: Stage) => void;
  readonly onStepDone?: (guide: Guide, step: Step, stage: Stage) => void;
  readonly onCommand?: CommandListener;
  /** Called when the shared verification has found nothing. */
  readonly onVerified?: (stage: Stage) => void;
  /** Called when a reader with the right answers has put the guide aside, unless a probe stopped them before any change. */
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

export interface Situation extends Pick<Follow, 'values' | 'given' | 'goals'> {
  /** The answers that the reader gets wrong. */
  readonly mistakes?: Answers;
  /** The answers that come from another guide, so that the reader does not look whether one of their Stops applies. */
  readonly carried?: Answers;
  /** The keys of the steps that were done before. The reader leaves out their changes if `skipsDone` is set. */
  readonly done?: readonly string[];
  readonly skipsDone?: boolean;
}

export type Ending = 'done' | 'left' | 'stopped';

type Next = NonNullable<Follow['next']> | 'stopped';

type Link = Extract<Instruction, { kind: 'link' }>;

const deadEnd = ({ guide }: Link, probe: string): Error =>
  new Error(`The link to '${guide}' is a dead end: its check '${probe}' stops the reader.`);

export class Reader {
  /** The condition of the first probe that stopped the reader. */
  stoppedBy: string | undefined;
  /** The condition at which the shared verification failed, if it did. */
  finding: string | undefined;
  /** The ids of the verdicts that the reader was given. */
  readonly verdicts = new Set<string>();
  readonly answers: ReaderAnswers;
  readonly #journey: Journey;
  readonly #guide: Guide;
  readonly #own: Situation;
  readonly #given: readonly string[];
  #isInDoneStep = false;
  readonly #console: GuideConsole;
  #loopValues: GuideValues = {};
  #isVerifying = false;
  /** Whether the reader has come to the page's first command. */
  #hasBegun = false;

  constructor(journey: Journey, guide: Guide, own: Situation) {
    this.#journey = journey;
    this.#guide = guide;
    this.#own = own;
    const { type } = { ...guide.guide.values, ...journey.cluster.values, ...own.values };
    const done = own.done?.map((key) => key.replace('step:', 'done-')) ?? [];
    const given = [...(journey.cluster.given ?? []), ...(own.given ?? guide.guide.given ?? []), ...done];
    this.#given = type === 'ct' ? [...given, 'container'] : given.filter((fact) => fact !== 'container');
    this.#console = new GuideConsole(journey.onCommand);
    const holds = (name: string): boolean =>
      name in (guide.guide.signs ?? {})
        ? this.#console.findSign(name, this.stage).length > 0
        : this.#given.includes(name);
    const around = { world: () => journey.simulation.world, given: this.#given, holds };
    this.answers = new ReaderAnswers(guide, around, own.mistakes, own.carried);
  }

  get stage(): Stage {
    const { simulation, wording, cluster, codeByGuide } = this.#journey;
    const type = this.answers.mistakes?.type;
    const own = { ...this.#own.values, ...(type && { type }) };
    const values = valuesOf(this.#guide, { ...cluster.values, ...own, ...this.#loopValues });
    return { simulation, wording, values, guide: this.#guide, code: codeByGuide?.get(this.#guide.lab.id) };
  }

  /**
   * Reads the page, and waits for the guide's goals if the reader gets to its end.
   * @throws Error when a command fails, a goal is missed, or a probe stops the reader after a change.
   */
  read(): Ending {
    this.#hasBegun = false;
    // Another guide may have changed the cluster, so a reader who starts again also answers again.
    this.answers.begin();
    const next = this.#readAll(this.#guide.instructions, false);
    if (next === 'restart') return this.read();
    if (next !== 'continue') return next === 'end' ? 'left' : next;
    play(this.stage, [], mergeGoals(this.#guide.guide.goals, this.#own.goals));
    return 'done';
  }

  #readAll(instructions: readonly Instruction[], isInStop: boolean): Next {
    for (const instruction of instructions) {
      const next = this.#readOne(instruction, isInStop);
      if (next !== 'continue') return next;
    }
    return 'continue';
  }

  #readOne(instruction: Instruction, isInStop: boolean): Next {
    if (instruction.kind === 'link')
      return this.#isInDoneStep ? 'continue' : this.#follow(instruction, isInStop);
    if (('key' in instruction || instruction.kind === 'each') && !this.answers.follows(instruction))
      return 'continue';
    this.#journey.onInstruction?.(this.#guide, instruction, this.stage);
    switch (instruction.kind) {
      case 'warning':
        return 'continue';
      case 'repeat':
        return isInStop || this.#isInDoneStep ? 'continue' : this.#continueWithNext(instruction.line);
      case 'play':
        this.#play(instruction);
        return 'continue';
      case 'ask': {
        const next = this.#readAll(instruction.body, isInStop);
        if (next === 'continue') this.answers.answer(instruction);
        return next;
      }
      case 'step':
        return this.#step(instruction, isInStop);
      case 'verify':
        this.#verify(instruction.probes);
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
        return this.#stop(instruction);
    }
  }

  #step(step: Step, isInStop: boolean): Next {
    if (this.answers.state.isPending)
      throw new Error(`Line ${step.line}: the reader's answers give no verdict.`);
    this.#isInDoneStep = Boolean(this.#own.skipsDone && this.#own.done?.includes(step.key));
    const next = this.#readAll(step.body, isInStop);
    this.#isInDoneStep = false;
    this.answers.press({ [step.key]: DONE });
    this.#journey.onStepDone?.(this.#guide, step, this.stage);
    return next;
  }

  #play({ step, prefixes }: Extract<Instruction, { kind: 'play' }>): void {
    this.#hasBegun = true;
    try {
      for (const action of actionsOf(this.#guide, step, prefixes))
        if (this.#isInDoneStep) this.#console.runIfReadOnly(action, this.stage);
        else this.#console.run(action, this.stage);
    } finally {
      if (this.#console.firstChange) this.#journey.changedBy.add(this.#guide);
    }
  }

  #verify(probes: readonly Instruction[]): void {
    this.finding = undefined;
    this.#isVerifying = true;
    if (this.#readAll(probes, false) === 'continue') this.#journey.onVerified?.(this.stage);
    this.#isVerifying = false;
  }

  #confirm({ fact, shows }: Extract<Instruction, { kind: 'confirm' }>): void {
    if (!this.#isInDoneStep)
      this.answers.confirm(fact, this.#console.latestOutput.replace(/ +/g, ' ').includes(shows));
  }

  #stop(stop: Stop): Next {
    const { condition, body, resumesAt } = stop;
    this.answers.choose(stop);
    if (resumesAt) return this.#readAll(body, false);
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
    for (const value of this.#console.findSign(sign, this.stage)) {
      this.#loopValues = { ...outer, [name]: value };
      const next = this.#readAll(body, isInStop);
      this.#loopValues = outer;
      if (next !== 'continue') return next;
    }
    return 'continue';
  }

  /** The button for the next guest leads to the same guide, for a run of this guide that follows it. */
  #continueWithNext(line: number): Next {
    const [link] = this.#journey.links;
    const isOwn = link && this.#guide.variants?.some(({ follow }) => follow?.includes(link));
    return isOwn ? this.#follow({ kind: 'link', line, guide: this.#guide.lab.id }, false) : 'continue';
  }

  #follow(instruction: Link, isInStop: boolean): Next {
    // A link above the first probe is for a reader who has come to the wrong guide.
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
    if (!this.answers.mistakes) throw deadEnd(link, stoppedBy);
    this.answers.mistakes = undefined;
    return 'restart';
  }

  /** Reads the linked guide, and returns the condition of the probe at which the reader gave up, if any. */
  #visit(link: Link, situation: Situation): string | undefined {
    this.#journey.onInstruction?.(this.#guide, link, this.stage);
    const other = new Reader(this.#journey, this.#journey.loadGuide(link.guide), situation);
    return other.read() === 'stopped' ? other.stoppedBy : undefined;
  }
}
