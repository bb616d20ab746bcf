/**
 * Suggests one goal for each repair in a solution. It replays the solution without each action in turn: if the goals
 * suggested so far do not notice the omission, the best goal that does is added.
 */
import type { Task } from '../base/task.ts';
import type { World } from '../exercise/exercise.ts';
import { isReadOnly } from '../how-to/read-only.ts';
import type { ScriptLine } from '../script/script.ts';
import type { ChangedCheck } from './goals.ts';

/** Each replay takes as long as the step itself. */
const REPLAYS_MAX = 16;
/** The subjects of what a trainer may do besides the repair, such as keeping a copy. */
const BY_PRODUCT = /^(file|dataset|snapshot|copy|scrub) /;
/** The separators in a list of commands. A line with quotes or a compound command is omitted as a whole. */
const SEPARATOR = /;|&&/;
const NOT_A_PLAIN_LIST = /['"(){}]|\b(do|then)\b/;

/** Returns what is left of a line without each of its actions. */
function omissionsOf(line: ScriptLine): ScriptLine[][] {
  if (line.kind !== 'command') return line.kind === 'fault' || line.kind === 'input' ? [[]] : [];
  const commands = NOT_A_PLAIN_LIST.test(line.text) ? [line.text] : line.text.split(SEPARATOR);
  return commands.flatMap((command, at) =>
    isReadOnly(command) ? [] : [[{ ...line, text: commands.with(at, 'true').join(';') }]],
  );
}

/**
 * `goals` are the step's offers without a caveat, best first. `unprepared` is the cluster before the trainer broke it,
 * and `outcomeOf` plays a script from the start of the step.
 */
export function* suggestGoals(
  goals: readonly ChangedCheck[],
  solution: readonly ScriptLine[],
  unprepared: World,
  outcomeOf: (script: readonly ScriptLine[]) => Task<World>,
): Task<readonly ChangedCheck[]> {
  const suggested = goals.slice(0, 1);
  const others = goals
    .slice(1)
    .filter(({ subjects, isMet }) => !BY_PRODUCT.test(subjects[0] ?? '') || isMet(unprepared));
  // A command that depends on the omitted action may fail, and the rest must still run.
  const lenient = solution.map(
    (line): ScriptLine => (line.kind === 'command' ? { ...line, exit: 'any' } : line),
  );
  const scripts = lenient.flatMap((line, at) =>
    omissionsOf(line).map((rest) => lenient.toSpliced(at, 1, ...rest)),
  );
  if (others.length === 0 || scripts.length < 2) return suggested;
  for (const script of scripts.slice(0, REPLAYS_MAX)) {
    const world = yield* outcomeOf(script);
    const missed = suggested.every(({ isMet }) => isMet(world)) && others.find(({ isMet }) => !isMet(world));
    if (missed) suggested.push(missed);
  }
  return suggested;
}
