/** What a guide's page consists of. The build reads it from the MDX, for the page's script and for the matrix. */
import type { Question } from './questions.ts';

/** Where another guide asks the same question. With `answer`, only that one is taken over. */
export interface Source {
  readonly guide: string;
  readonly probe: string;
  readonly answer?: string | undefined;
}

interface Part {
  readonly line: number;
  /** Identifies the part on the page. The answer to a probe and the tick of a step are stored under it. */
  readonly key: string;
  readonly body: readonly Instruction[];
}

/**
 * An `<Ask>`: the reader looks something up on their cluster and answers. The page lists these under "Checks", and keys
 * and anchors begin with `check`. The answers are the options of its `question`, or else `PASS`, and the conditions of
 * the Stops that follow it.
 */
export interface Probe extends Part {
  readonly kind: 'ask';
  readonly question?: string | undefined;
  readonly from?: readonly Source[] | undefined;
  /** The key of the harmful step for which this is a safeguard, or `ALL_STEPS`. */
  readonly guards?: string | undefined;
  /** The names, such as `guest`, for whose values the answer holds, besides those of the page. */
  readonly about?: readonly string[] | undefined;
}

export interface Step extends Part {
  readonly kind: 'step';
  readonly about?: readonly string[] | undefined;
  /** Whether all of its text stands in branches. */
  readonly isConditional?: boolean | undefined;
}

/** `condition` lists signs and facts that must all hold, or with `!` must not. */
export interface Branch extends Part {
  readonly kind: 'if';
  readonly condition: string;
  /** Set, even if empty, for a branch that tells the reader what to do now: its id under `verdicts`. */
  readonly verdict?: string;
}

/** The answer to the probe above it that ends the guide, or that leads to a later step. */
export interface Stop extends Part {
  readonly kind: 'stop';
  readonly condition: string;
  /** The key of the step at which the reader goes on. */
  readonly resumesAt?: string | undefined;
}

export type Instruction =
  | Probe
  | Step
  | Branch
  | Stop
  | ({ readonly line: number } & (
      | {
          readonly kind: 'play';
          readonly step: string;
          readonly prefixes?: readonly string[] | undefined;
          readonly isQuiet?: boolean;
        }
      | { readonly kind: 'link'; readonly guide: string }
      /** The reader compares an answer with the latest output, which contains `shows` exactly if the fact is true. */
      | { readonly kind: 'confirm'; readonly fact: string; readonly shows: string }
      /** The page warns of these harms of the day after, each written as `EVENT:HARM`. */
      | { readonly kind: 'warning'; readonly cases: readonly string[] }
      /** A button that empties the fields of the guest or disk, for the next one. */
      | { readonly kind: 'repeat' }
      /** The shared verification. The first Stop that applies is its finding, and the guide goes on. */
      | { readonly kind: 'verify'; readonly probes: readonly Instruction[] }
      /** Repeats the body with `name` set to each match of a sign. */
      | {
          readonly kind: 'each';
          readonly name: string;
          readonly sign: string;
          readonly body: readonly Instruction[];
        }
    ));

export interface Outline {
  readonly instructions: readonly Instruction[];
  readonly questions?: readonly Question[];
  /** The names that all of its probes and steps are about, except the questions that all guides share. */
  readonly about?: readonly string[];
}

/** The answer with which the reader passes a probe that is no question. */
export const PASS = 'pass';
/** The value of a step's tick. */
export const DONE = 'done';
/** What a probe guards whose answer must be recent whichever steps are ticked. */
export const ALL_STEPS = 'step:all';

type Flatten = (instructions: readonly Instruction[]) => readonly Instruction[];

/** A guide's state is computed again after every answer, and asks for the same lists for each of its parts. */
function cached(flatten: Flatten): Flatten {
  const lists = new WeakMap<readonly Instruction[], readonly Instruction[]>();
  return (instructions) => {
    const list = lists.get(instructions) ?? flatten(instructions);
    lists.set(instructions, list);
    return list;
  };
}

export const allInstructions: Flatten = cached((instructions) =>
  instructions.flatMap((one) => [one, ...('body' in one ? allInstructions(one.body) : [])]),
);

/** Like `allInstructions`, with those of the shared verification. */
export const withVerify: Flatten = cached((instructions) =>
  allInstructions(instructions).flatMap((one) => (one.kind === 'verify' ? allInstructions(one.probes) : one)),
);

export const probesOf = ({ instructions }: Outline): readonly Probe[] =>
  withVerify(instructions).filter((one) => one.kind === 'ask');

export const stepsOf = ({ instructions }: Outline): readonly Step[] =>
  allInstructions(instructions).filter((one) => one.kind === 'step');

export const itemsOf = (outline: Outline): readonly (Probe | Step)[] => [
  ...probesOf(outline),
  ...stepsOf(outline),
];

export const questionOfProbe = ({ questions }: Outline, probe: Probe): Question | undefined =>
  questions?.find(({ id }) => id === probe.question);

/** The answers with which the reader goes on to the next probe. */
export const passingAnswers = (outline: Outline, probe: Probe): readonly string[] =>
  questionOfProbe(outline, probe)?.options.map(({ id }) => id) ?? [PASS];

/** The Stops between a probe and the next one. */
export function stopsOf({ instructions }: Outline, probe: Probe): readonly Stop[] {
  const all = withVerify(instructions);
  const rest = all.slice(all.indexOf(probe) + 1);
  const end = rest.findIndex(({ kind }) => kind === 'ask');
  return rest.slice(0, end < 0 ? undefined : end).filter((one) => one.kind === 'stop');
}

/** A Stop in a branch that has no `<Ask>` in that branch. The reader sees its answer even if the branch is hidden. */
export function outerStopIn(body: readonly Instruction[]): Stop | undefined {
  const first = allInstructions(body).find((one) => one.kind === 'ask' || one.kind === 'stop');
  return first?.kind === 'stop' ? first : undefined;
}

/** What an answer in another guide means for a probe. It never ends the guide, so undefined unless it passes. */
export function carriedAnswer(
  outline: Outline,
  probe: Probe,
  source: Source,
  given: string,
): string | undefined {
  if (source.answer && source.answer !== given) return undefined;
  const answer = probe.question ? given : PASS;
  return passingAnswers(outline, probe).includes(answer) ? answer : undefined;
}
