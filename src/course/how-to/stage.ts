/** Plays a guide's scripts and checks on a simulation, and throws when one of them fails. */
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { bindGoals, conditionFinder } from '../exercise/bind.ts';
import type { ExerciseCode, Goal } from '../exercise/exercise.ts';
import type { StepFile } from '../exercise/schema.ts';
import type { Wording } from '../exercise/sentence.ts';
import { describeFailure, runScript, timeToPass } from '../script/run.ts';
import { parseSetup, type ScriptLine, scriptEntries } from '../script/script.ts';
import type { GuideValues } from './schema.ts';
import { fillTemplate, fillText, type GuideTemplate } from './template.ts';

const TIMEOUT_MS = 1_800_000;

export type Goals = StepFile['goals'];

/** One guide's view of the simulation: its conditions, and the values of its placeholders. */
export interface Stage {
  readonly simulation: Simulation<ShellWorld>;
  readonly guide: GuideTemplate;
  readonly values: GuideValues;
  readonly wording: Wording;
  /** The exports of the guide's `checks.ts`, if it has one. */
  readonly code?: ExerciseCode | undefined;
}

/** Joins lists of goals. A later goal replaces an earlier one of the same id. */
export const mergeGoals = (...lists: readonly Goals[]): Goals => [
  ...new Map(lists.flatMap((list = []) => list.map((goal) => [goal.id, goal] as const))).values(),
];

function bind({ values, wording, code = {} }: Stage, goals: Goals = []): readonly Goal[] {
  const filled = fillTemplate(goals, values);
  const [open] = /\{\w+\}/.exec(JSON.stringify(filled)) ?? [];
  if (open) throw new RangeError(`The placeholder ${open} has no value.`);
  return bindGoals(filled, {}, { ...wording, code, conditions: [] });
}

/** Parses a script whose commands must succeed. It can wait for `goals` and for the guide's conditions. */
export function parseScript(stage: Stage, script = '', goals?: Goals): readonly ScriptLine[] {
  const { lab, guide } = stage.guide;
  const named = Object.entries({ ...lab.conditions, ...guide.conditions });
  const known = mergeGoals(
    named.map(([id, check]) => ({ ...check, id })),
    goals,
  );
  return parseSetup(scriptEntries(fillText(script, stage.values)), conditionFinder(bind(stage, known)));
}

/** Plays the lines, waits for the goals, and returns what the first command's terminal printed. */
export function play(
  stage: Stage,
  lines: readonly ScriptLine[],
  goals?: Goals,
  timeoutMs = TIMEOUT_MS,
): ShellWorld['output'] {
  const { simulation } = stage;
  const run = runScript(lines, simulation, {
    timeoutMs,
    isStrict: true,
    goals: bind(stage, goals),
  });
  let first: { readonly session: string; readonly from: number } | undefined;
  let next = run.next();
  for (; !next.done; next = run.next()) {
    const pause = next.value;
    if (pause.kind === 'typing') first ??= { session: pause.session, from: simulation.world.output.length };
    else simulation.apply({ kind: 'advance', ms: timeToPass(pause, simulation.world, 'exact') });
  }
  if (next.value) throw new Error(describeFailure(next.value));
  return simulation.world.output
    .slice(first?.from)
    .filter(({ session, stream }) => session === first?.session && ['stdout', 'stderr'].includes(stream));
}
