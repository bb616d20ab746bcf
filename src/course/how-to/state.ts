/** Computes what a guide shows for the reader's answers and ticks. The page, its printout and the matrix all use this. */
import {
  allInstructions,
  type Branch,
  type Instruction,
  type Outline,
  type Probe,
  passingAnswers,
  probesOf,
  questionOfProbe,
  type Step,
  type Stop,
  stepsOf,
  stopsOf,
  withVerify,
} from './outline.ts';
import {
  type Answers,
  type Facts,
  factsDecidedBy,
  factsFrom,
  isConfirmed,
  isRuledOut,
  isSettled,
  termsOf,
} from './questions.ts';

/**
 * - Any part: `ruled-out` if it does not belong to the reader's case.
 * - A probe: `open`, `done`, `stopped`, or `waiting` for an earlier probe of the verification.
 * - A step: `open`, `done`, or `skipped` if the answers leave nothing of it.
 * - A branch: `confirmed` by the answers, `settled` if only what the reader sees still decides, or else `open`.
 * - A verdict or Stop: `confirmed` when it is given. A verdict is `waiting` as long as it may still be.
 */
export type PartState =
  'ruled-out' | 'open' | 'waiting' | 'done' | 'stopped' | 'skipped' | 'settled' | 'confirmed';

export interface GuideState {
  /** The state of each probe, step, branch, verdict and Stop by its key, in the page's order. */
  readonly parts: ReadonlyMap<string, PartState>;
  /** What the answers to the probes of the reader's case say. */
  readonly facts: Facts;
  /** The key of the Stop that ends the guide. */
  readonly endsAt: string | undefined;
  /** What the reader leaves out, because an answer resumes the guide at a later step. */
  readonly leftOut: ReadonlySet<Instruction>;
  /** Whether a step is ticked, so that the verdict no longer says what to do next. */
  readonly hasBegun: boolean;
  /** Whether the guide has a verdict that the answers do not give yet. */
  readonly isPending: boolean;
}

const isVerdict = (one: Instruction): boolean => one.kind === 'if' && one.verdict !== undefined;

/** What a reader who resumes at a step leaves out: all on the way to it, except the questions that the rest depends on. */
function partsBetween(outline: Outline, resume: Stop): ReadonlySet<Instruction> {
  const all = allInstructions(outline.instructions);
  const start = all.findIndex((one) => one.kind === 'step' && one.key === resume.resumesAt);
  const kept = new Set(all.slice(start));
  const needed = new Set<string>();
  // Backwards, so that a part comes after its content and after the branches that depend on it.
  for (const one of all.toReversed()) {
    const question = one.kind === 'ask' && questionOfProbe(outline, one);
    if (question && factsDecidedBy(question).some((fact) => needed.has(fact))) kept.add(one);
    if ('body' in one && one.body.some((child) => kept.has(child))) kept.add(one);
    if (!kept.has(one)) continue;
    if (one.kind === 'confirm') needed.add(one.fact);
    if (one.kind === 'if') for (const [fact] of termsOf(one.condition)) needed.add(fact);
  }
  const below = all.slice(all.indexOf(resume) + allInstructions([resume]).length);
  return new Set(below.filter((one) => !kept.has(one)));
}

/** Goes through the page once, from top to bottom. */
class Pass {
  readonly parts = new Map<string, PartState>();
  facts: Facts;
  endsAt: string | undefined;
  leftOut: ReadonlySet<Instruction> = new Set();
  isDecided = false;
  readonly #outline: Outline;
  readonly #progress: Answers;
  readonly #asked: readonly string[];
  /** The answer to the latest probe, if that probe is one of the reader's case. */
  #answer: string | undefined;
  #hasOpenProbe = false;
  #isVerifying = false;

  constructor(outline: Outline, progress: Answers) {
    this.#outline = outline;
    this.#progress = progress;
    this.#asked = outline.questions?.flatMap(factsDecidedBy) ?? [];
    const placed = probesOf(outline).map(({ question }) => question);
    this.facts = factsFrom(outline.questions?.filter(({ id }) => !placed.includes(id)) ?? [], progress);
  }

  visit(block: readonly Instruction[], isShown: boolean): void {
    for (const one of block) {
      const applies = isShown && this.endsAt === undefined && !this.leftOut.has(one);
      if (one.kind === 'ask') this.#probe(one, applies);
      else if (one.kind === 'stop') this.#stop(one);
      else if (one.kind === 'step') this.#step(one, applies);
      else if (one.kind === 'each') this.visit(one.body, applies);
      else if (one.kind === 'verify') this.#verify(one.probes, applies);
      else if (one.kind === 'if' && isVerdict(one)) this.#verdict(one, applies);
      else if (one.kind === 'if') this.#branch(one, applies);
    }
  }

  #probe(probe: Probe, applies: boolean): void {
    const answer = applies ? this.#progress[probe.key] : undefined;
    const stop = stopsOf(this.#outline, probe).find(({ condition }) => condition === answer);
    const question = questionOfProbe(this.#outline, probe);
    let state: PartState = this.#isVerifying && this.#hasOpenProbe ? 'waiting' : 'open';
    if (answer && passingAnswers(this.#outline, probe).includes(answer)) state = 'done';
    else if (stop) state = stop.resumesAt ? 'done' : 'stopped';
    this.parts.set(probe.key, applies ? state : 'ruled-out');
    this.visit(probe.body, applies);
    this.#answer = answer;
    if (applies && state !== 'done') this.#hasOpenProbe = true;
    if (applies && question) this.facts = new Map([...this.facts, ...factsFrom([question], this.#progress)]);
  }

  /** Its answer is a button of its probe, so the branches around it do not matter. */
  #stop(stop: Stop): void {
    const { key, condition, body, resumesAt } = stop;
    // Like a verdict, a Resume leads on only when every probe above it is answered.
    const isGiven = this.#answer === condition && !(resumesAt && this.#hasOpenProbe);
    this.parts.set(key, isGiven ? 'confirmed' : 'ruled-out');
    this.visit(body, isGiven);
    if (!isGiven || this.#isVerifying) return;
    this.isDecided = true;
    if (resumesAt) this.leftOut = partsBetween(this.#outline, stop);
    else this.endsAt ??= key;
  }

  /** A verdict waits for every probe above it, so that an answer from another guide cannot skip a safeguard. */
  #verdict({ key, condition, body }: Branch, applies: boolean): void {
    const isGiven = applies && !this.#hasOpenProbe && isConfirmed(condition, this.facts);
    const isPossible = applies && !isRuledOut(condition, this.facts);
    this.parts.set(key, isGiven ? 'confirmed' : isPossible ? 'waiting' : 'ruled-out');
    this.visit(body, isGiven);
    if (isGiven && !this.#isVerifying) this.isDecided = true;
  }

  #branch({ key, condition, body }: Branch, applies: boolean): void {
    const stops = allInstructions(body).filter((one) => one.kind === 'stop');
    const isHidden = isRuledOut(condition, this.facts);
    let state: PartState = isSettled(condition, this.facts, this.#asked) ? 'settled' : 'open';
    if (isConfirmed(condition, this.facts)) state = 'confirmed';
    this.parts.set(key, applies && !isHidden ? state : 'ruled-out');
    this.visit(body, applies && !isHidden);
    if (stops.some((stop) => this.parts.get(stop.key) === 'confirmed')) this.parts.set(key, 'confirmed');
  }

  #step({ key, body, isConditional }: Step, applies: boolean): void {
    this.parts.set(key, !applies ? 'ruled-out' : this.#progress[key] ? 'done' : 'open');
    this.visit(body, applies);
    const isEmpty = body.every((one) => 'key' in one && this.parts.get(one.key) === 'ruled-out');
    if (applies && isConditional && isEmpty) this.parts.set(key, 'skipped');
  }

  /** The verification has a verdict of its own, which waits only for its own probes. */
  #verify(probes: readonly Instruction[], applies: boolean): void {
    this.#isVerifying = true;
    this.#hasOpenProbe = false;
    this.visit(probes, applies);
    this.#isVerifying = false;
  }
}

/** @param progress The reader's answers and ticks by their keys. One that the guide does not offer counts as none. */
export function guideState(outline: Outline, progress: Answers): GuideState {
  const pass = new Pass(outline, progress);
  pass.visit(outline.instructions, true);
  const { parts, facts, endsAt, leftOut, isDecided } = pass;
  return {
    parts,
    facts,
    endsAt,
    leftOut,
    hasBegun: stepsOf(outline).some(({ key }) => parts.get(key) === 'done'),
    isPending: !isDecided && allInstructions(outline.instructions).some(isVerdict),
  };
}

/** The first open probe or step, or given verdict, below the part with this key. Without a key, where the reader has got to. */
export function nextPart(
  outline: Outline,
  { parts, hasBegun }: GuideState,
  key?: string,
): string | undefined {
  const all = withVerify(outline.instructions).filter((one) => 'key' in one);
  return all.slice(all.findIndex((one) => one.key === key) + 1).find((one) => {
    if (one.kind === 'ask' || one.kind === 'step') return parts.get(one.key) === 'open';
    if (key === undefined && hasBegun) return false;
    return (one.kind === 'stop' || isVerdict(one)) && parts.get(one.key) === 'confirmed';
  })?.key;
}
