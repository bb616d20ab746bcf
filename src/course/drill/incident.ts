/** Turns a ticket, a cause and a seed into the exercise that is played. */
import { drawInt } from '#simulator/kernel/random.ts';
import { isObject } from '../base/json.ts';
import { bindExercise, bindGoals, conditionFinder, fillStrings, scopeOf } from '../exercise/bind.ts';
import type { CompiledExercise } from '../exercise/compile.ts';
import type { Exercise, ExerciseCode, Goal, Step } from '../exercise/exercise.ts';
import { type Path, withErrorPath } from '../exercise/problem.ts';
import { type Command, commandsOf, parseSolution, type ScriptLine } from '../script/script.ts';
import { type Setting, settingOf, standardHarms } from './layout.ts';

/** A troubleshooting exercise in one language, with a cluster layout and one variant per possible cause. */
export interface Ticket {
  readonly compiled: CompiledExercise;
  /** The ticket's custom checks. */
  readonly code: ExerciseCode;
}

export interface Harm extends Goal {
  readonly losesData: boolean;
  readonly isUnavoidable: boolean;
}

export interface Clue {
  readonly script: readonly ScriptLine[];
  readonly command: Command;
  readonly shows: string;
  /** Whether the clue is visible only in the shell and not on the command's page in the web interface. */
  readonly inShell: boolean;
}

/**
 * One playable case of a ticket. `from` is the ticket's sender, `remains` holds the checks for remnants of the cause,
 * and `trap` is a tempting fix that does harm.
 */
export interface Incident extends Setting {
  readonly exercise: Exercise;
  /** The exercise's only step: the ticket's text, goals and hints, and the solution for this cause. */
  readonly step: Step;
  readonly from: string;
  /** The ids of the lesson and the how-to guide for this cause. */
  readonly reading: readonly string[];
  readonly deadNode: string | undefined;
  readonly clues: readonly Clue[];
  readonly harms: readonly Harm[];
  readonly remains: readonly Goal[];
  readonly cause: { readonly id: string; readonly text: string };
  /**
   * The possible causes offered to the learner before the debrief, in a seeded order. Empty if the ticket offers
   * none.
   */
  readonly choices: readonly { readonly id: string; readonly text: string }[];
  readonly fix: string;
  /** Why the advice in one of the incident's messages fails or does harm. */
  readonly advice: string | undefined;
  readonly sentences: CompiledExercise['sentences'];
  readonly trap: { readonly text: string; readonly script: readonly ScriptLine[]; readonly harm: string };
}

/**
 * Returns the causes to choose from, shuffled. The order depends only on the seed and the ids, so it is the same in
 * every language and for every actual cause.
 */
function choicesOf({ variants = {}, wrongCauses = {} }: CompiledExercise['texts'], seed: number) {
  const labels = Object.entries(variants).flatMap(([id, { label }]) => (label ? [[id, label] as const] : []));
  return [...labels, ...Object.entries(wrongCauses)]
    .map(([id, text]) => ({ id, text, rank: drawInt({ seed, streams: {} }, `choice ${id}`, 0, 1e9) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ id, text }) => ({ id, text }));
}

function replacedById<Item extends { readonly id: string }>(
  items: readonly Item[],
  others: readonly Item[] = [],
): Item[] {
  return [...items.filter(({ id }) => !others.some((other) => other.id === id)), ...others];
}

/** As a goal, `file-gone` asks for a name to disappear. As a harm, it protects the data, so it means `file-lost`. */
function judgedByData<Written>(written: Written): Written {
  if (Array.isArray(written)) return written.map(judgedByData) as Written;
  if (!isObject(written)) return written;
  const entries = Object.entries(written).map(([key, value]) => [
    key === 'file-gone' ? 'file-lost' : key,
    judgedByData(value),
  ]);
  return Object.fromEntries(entries) as Written;
}

/**
 * Builds the incident for the variant at index `cause`, with names generated from `seed`.
 * @throws ExerciseError for a script that cannot be parsed.
 */
export function incidentOf(ticket: Ticket, cause: number, seed: number): Incident {
  const { compiled, code } = ticket;
  const written = compiled.variants?.[cause];
  if (!written || !compiled.layout) throw new RangeError(`The ticket has no cause ${cause + 1}.`);
  const { nodes = compiled.layout.nodes } = written.layout ?? {};
  const setting = settingOf({ ...compiled.layout, ...written.layout, nodes }, written.setup ?? '', seed);
  const { names, start } = setting;
  const { variant, texts, harms } = fillStrings(
    { variant: written, texts: compiled.texts, harms: compiled.harms ?? [] },
    names,
  );
  const steps = compiled.steps.map((step) => ({
    ...step,
    goals: step.goals?.map((goal) => written.goals?.find(({ id }) => id === goal.id) ?? goal),
  }));
  const bound = bindExercise({ ...compiled, steps }, code, names);
  const [ticketStep] = bound.steps;
  if (!ticketStep) throw new RangeError('The ticket has no step.');

  const path = ['variants', cause];
  const parse = (script: string, ...place: Path) =>
    withErrorPath([...path, ...place], () => parseSolution(script, conditionFinder(ticketStep.goals)));
  const scope = scopeOf({ ...compiled, texts }, code);
  const allHarms = replacedById(replacedById(standardHarms(setting), harms), variant.harms).map(judgedByData);
  const remains = (variant.remains ?? []).map((check, index) => ({ ...check, id: String(index) }));
  const step = { ...ticketStep, solution: parse(variant.solution, 'solution') };
  const own = texts.variants?.[variant.id] ?? {};
  return {
    ...setting,
    step,
    exercise: { ...bound, start, steps: [step] },
    from: texts.from ?? '',
    reading: [variant.lesson, variant.howTo].filter((id) => id !== undefined),
    deadNode: variant.deadNode && names[variant.deadNode],
    clues: variant.clues.map(({ run, shows, inShell = false }, index) =>
      withErrorPath([...path, 'clues', index], () => {
        const script = parse(run, 'clues', index, 'run');
        const [command] = commandsOf(script);
        if (!command) throw new RangeError("A clue needs a command, such as '{a}# pvecm status'.");
        return { script, command, shows, inShell };
      }),
    ),
    harms: withErrorPath(['harms'], () => bindGoals(allHarms, {}, scope)).map((harm, index) => ({
      ...harm,
      losesData: allHarms[index]?.losesData === true,
      isUnavoidable: variant.unavoidable?.includes(harm.id) === true,
    })),
    remains: withErrorPath([...path, 'remains'], () => bindGoals(remains, {}, scope)),
    cause: { id: variant.id, text: own.cause ?? '' },
    choices: choicesOf(texts, seed),
    fix: own.fix ?? '',
    advice: own.advice,
    sentences: compiled.sentences,
    trap: { ...variant.trap, text: own.trap ?? '', script: parse(variant.trap.script, 'trap', 'script') },
  };
}
