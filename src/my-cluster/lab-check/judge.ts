/** Judges the goals of an exercise on the simulated copy of a pasted cluster. */

import { bindExercise, fillStrings } from '#course/exercise/bind.ts';
import { type Check, leavesOf, type NamedCheck, predicateOf, readCheck } from '#course/exercise/check.ts';
import { kindOf, listOf, vmidOf } from '#course/exercise/checks/define.ts';
import type { CompiledExercise } from '#course/exercise/compile.ts';
import type { Step, World } from '#course/exercise/exercise.ts';
import type { StepFile } from '#course/exercise/schema.ts';
import { buildStart } from '#course/start/build.ts';
import { shellDefinition } from '#shell/simulation.ts';
import type { Inventory } from '../inventory.ts';
import { labCopyStart } from './copy.ts';
import { namesIn, valuesOf } from './names.ts';
import { type Arguments, SHOWN_CHECKS } from './observable-checks.ts';
import { type Blind, NEVER_OBSERVABLE } from './observation.ts';
import { type Task, type TaskGoal, tasksOf } from './result.ts';

export interface LabRequest {
  readonly exercise: CompiledExercise;
  readonly inventory: Inventory;
}

export type LabPart =
  | { readonly kind: 'judged'; readonly tasks: readonly Task[] }
  | { readonly kind: 'error'; readonly message: string };

/** A check's result, or the reasons why it cannot be determined. */
type Truth = boolean | readonly Blind[];
type Judge = (check: Check) => Truth;

function argumentsOf({ definition, args }: NamedCheck): Arguments {
  const given = Object.entries(definition.parameters).filter(([name]) => args[name] !== undefined);
  return Object.fromEntries(
    given.map(([name, kind]) => {
      const values = listOf(args[name]);
      return [name, (kindOf(kind).startsWith('guest') ? values.map(vmidOf) : values).join()];
    }),
  );
}

/** Evaluates a check in three-valued logic: an unknown part makes the whole unknown, unless another part decides it. */
function truthOf(check: Check, inventory: Inventory, copy: World): Truth {
  if (check.kind === 'own') return [NEVER_OBSERVABLE];
  if (check.kind === 'named') {
    const observation = SHOWN_CHECKS[check.name]?.(inventory, argumentsOf(check)) ?? NEVER_OBSERVABLE;
    if (observation === 'copy') return predicateOf(check, {})(copy);
    return typeof observation === 'boolean' ? observation : [observation];
  }
  if (check.kind === 'not') {
    const inner = truthOf(check.check, inventory, copy);
    return typeof inner === 'boolean' ? !inner : inner;
  }
  const parts = check.checks.map((part) => truthOf(part, inventory, copy));
  const deciding = check.kind === 'any';
  if (parts.includes(deciding)) return deciding;
  const blind = parts.flatMap((part) => (typeof part === 'boolean' ? [] : part));
  return blind.length > 0 ? blind : !deciding;
}

const namedLeaves = (check: Check) => leavesOf(check).filter((leaf) => leaf.kind === 'named');

function judgeGoals(task: Task, file: StepFile, step: Step | undefined, judge: Judge): TaskGoal[] {
  const seenAdvice = (file.advice ?? []).flatMap((written, at) =>
    judge(readCheck(written)) === true ? (step?.advice[at] ?? []) : [],
  );
  return task.goals.map((goal, at) => {
    const written = file.goals?.[at];
    const check = readCheck(written ?? {});
    const truth = judge(check);
    if (truth === true) return { ...goal, verdict: 'met' };
    if (truth === false) {
      const advice = seenAdvice.filter((each) => each.goal === undefined || each.goal === written?.id);
      return { ...goal, verdict: 'unmet', advice: advice.map(({ text }) => text) };
    }
    const leaves = namedLeaves(check);
    const verdict = leaves.some(({ name }) => name in SHOWN_CHECKS) ? 'unseen' : 'byHand';
    const evidence = leaves.flatMap(({ definition }) => definition.evidence);
    return { ...goal, verdict, blind: truth, evidence: [...new Set(evidence)] };
  });
}

function guestsNamedIn(steps: readonly StepFile[]): string[] {
  return steps
    .flatMap(({ goals = [], advice = [] }) => [...goals, ...advice])
    .flatMap((written) => namedLeaves(readCheck(written)).map(argumentsOf))
    .flatMap(({ guest, guests }) => (guest ?? guests)?.split(',') ?? []);
}

function buildCopy(inventory: Inventory, guestIds: readonly string[]): World {
  const task = buildStart(labCopyStart(inventory, guestIds), {
    define: shellDefinition,
    keepsCheckpoints: false,
  });
  for (;;) {
    const step = task.next();
    if (step.done) return step.value.world;
  }
}

/**
 * Returns the exercise's tasks, filled in with the names used in the learner's cluster, with a verdict on each goal.
 * Never throws.
 */
export function judgeLab({ exercise, inventory }: LabRequest): LabPart {
  try {
    const values = valuesOf(namesIn(inventory));
    const bound = bindExercise(exercise, {}, values);
    const files = fillStrings(exercise.steps, values);
    const copy = buildCopy(inventory, guestsNamedIn(files));
    const judge: Judge = (check) => truthOf(check, inventory, copy);
    const tasks = tasksOf(bound).flatMap((task, at) => {
      const file = files[at];
      return file ? [{ ...task, goals: judgeGoals(task, file, bound.steps[at], judge) }] : [];
    });
    return { kind: 'judged', tasks };
  } catch (error) {
    return { kind: 'error', message: error instanceof Error ? error.message : String(error) };
  }
}
