/** Validates an exercise by playing it as written, and reports the problems that a learner would run into. */
import { shellDefinition } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { clusterGuests } from '#simulator/guests/config.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { runAsync } from '../base/task.ts';
import type { LocalQuestion } from '../quiz/local-question.ts';
import { describeFailure, runAtOnce } from '../script/run.ts';
import { SCRIPT_MS_MAX, ScriptError, totalWait } from '../script/script.ts';
import { buildStart } from '../start/build.ts';
import type { Start } from '../start/start.ts';
import type { Exercise, Question, Step, Values, World } from './exercise.ts';
import { checksOf } from './lint.ts';
import {
  unknownGuests,
  unknownHosts,
  unknownParts,
  unknownPools,
  unknownUnits,
  whyNoFault,
} from './names.ts';
import { playSetup, playStep, referencedSetup } from './play.ts';
import { type Path, type Problem, problemOf } from './problem.ts';
import type { ExerciseFile } from './schema.ts';

type Run = Simulation<ShellWorld>;

const WAIT_POLL_MS = 1000;

const isDone = ({ goals, guards }: Step, world: World) =>
  [...goals, ...guards].every(({ isMet }) => isMet(world));

function whyUnfilled(text: string): string | undefined {
  const [placeholder] = /\{\w+\}/.exec(text.replace(/`[^`]*`/g, '')) ?? [];
  return placeholder && `The placeholder ${placeholder} has no value.`;
}

function whyUnsound(asked: LocalQuestion): string | undefined {
  const unfilled = whyUnfilled(JSON.stringify(asked));
  if (unfilled) return unfilled;
  if (asked.type === 'numeric') {
    if (asked.typical.some(({ why }) => why === '')) return 'A typical error has no text.';
    return Number.isFinite(asked.value) ? undefined : 'The answer is not a number.';
  }
  if (!('options' in asked)) return undefined;
  const right = asked.options.filter((option) => option.right).length;
  if (right === asked.options.length) return 'No option is wrong after the solution.';
  return right === 0 || (right > 1 && asked.type !== 'multiple')
    ? `${right} options are right after the solution.`
    : undefined;
}

function* questionProblems(
  { questions, prediction }: Step,
  world: World | undefined,
  path: Path,
): Generator<Problem> {
  const all: (readonly [Question, Path])[] = questions.map((question, index) => [
    question,
    [...path, 'questions', index],
  ]);
  if (prediction) all.push([prediction, [...path, 'predict']]);
  for (const [question, place] of all) {
    try {
      const message = whyUnsound(question.ask(world));
      if (message) yield { path: place, message };
    } catch (error) {
      yield problemOf(error, place);
    }
  }
}

function whyTooEasy(step: Step, run: Run, mayWait: boolean): string | undefined {
  if (step.goals.length === 0) return undefined;
  if (isDone(step, run.world))
    return step.questions.length > 0 && mayWait ? undefined : 'All goals hold before the solution is played.';
  if (mayWait) return undefined;
  const waiting = run.fork();
  for (let waitedMs = 0; waitedMs < step.timeoutMs; waitedMs += WAIT_POLL_MS) {
    waiting.apply({ kind: 'advance', ms: WAIT_POLL_MS });
    if (isDone(step, waiting.world))
      return `All goals hold after ${(waitedMs + WAIT_POLL_MS) / 1000} s of waiting alone. If waiting is the task, add 'waiting: true'.`;
  }
  return undefined;
}

function verify({ verify: lines = [], timeoutMs }: Step, run: Run, path: Path): Problem | undefined {
  if (totalWait(lines) > SCRIPT_MS_MAX) return { path, message: 'A script may wait for at most 24 hours.' };
  const failure = runAtOnce(lines, run, { timeoutMs });
  return failure && { path, row: failure.row, message: describeFailure(failure) };
}

function printedSince({ output }: World, from: number, streams: readonly string[]): readonly string[] {
  const chunks = output.slice(from).filter(({ stream }) => streams.includes(stream));
  return chunks
    .map(({ text }) => text)
    .join('')
    .split(/\r?\n/)
    .filter((line) => line !== '');
}

/**
 * Returns a sentence that quotes the first error since output index `from`, or an empty string. A solution's commands
 * may fail, so this is reported only when it misses its goals.
 */
function errorsSince(world: World, from: number): string {
  const [first] = printedSince(world, from, ['stderr']);
  return first === undefined ? '' : ` Its first error was: ${first}`;
}

/** Plays a step's solution on the run, and returns the problem if it fails. */
export function solve(step: Step, run: Run, path: Path): Problem | undefined {
  const place = [...path, 'solution'];
  if (totalWait(step.solution) > SCRIPT_MS_MAX)
    return { path: place, message: 'A solution may wait for at most 24 hours.' };
  try {
    const from = run.world.output.length;
    const failure = playStep(step, run, true);
    if (!failure) return verify(step, run, [...path, 'verify']);
    const isAtEnd = failure.kind === 'check' && failure.row === undefined;
    const message = isAtEnd
      ? `The solution does not reach its goals. Not met: ${failure.reasons.join('; ')}.${errorsSince(run.world, from)}`
      : describeFailure(failure);
    return { path: place, row: failure.row, message };
  } catch (error) {
    return problemOf(error, place);
  }
}

function* mistakeProblems({ mistake }: Exercise, run: Run): Generator<Problem> {
  if (!mistake) return;
  if (isDone(mistake.step, run.world))
    yield { path: ['mistake'], message: 'The harm is there before the mistake is made.' };
  const failed = solve(mistake.step, run, ['mistake']);
  if (!failed && isDone(mistake.wayBack, run.world))
    yield { path: ['mistake', 'wayBack'], message: 'All goals hold before the solution is played.' };
  const problem = failed ?? solve(mistake.wayBack, run, ['mistake', 'wayBack']);
  if (problem) yield problem;
}

function guestsIn(world: World): readonly string[] {
  return Object.keys(world.hardware.hosts)
    .flatMap((host) => clusterGuests(world, host))
    .map(({ type, vmid }) => `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}`);
}

function* stepProblems(exercise: Exercise, file: ExerciseFile, run: Run, values: Values): Generator<Problem> {
  const guests = new Set<string>();
  const pools = new Set<string>();
  const note = (world: World) => {
    for (const guest of guestsIn(world)) guests.add(guest);
    for (const host of Object.values(world.zfs))
      for (const { name } of Object.values(host.pools)) pools.add(name);
  };
  note(run.world);
  for (const [index, step] of exercise.steps.entries()) {
    const path = ['steps', index];
    const { waiting = false, solution } = file.steps[index] ?? {};
    try {
      playSetup(step, run);
    } catch (error) {
      yield problemOf(error, [...path, 'setup']);
      return;
    }
    if (exercise.mistake?.at === step.id) {
      const copy = run.fork();
      yield* mistakeProblems(exercise, copy);
      note(copy.world);
    }
    const onlyAsks = step.questions.length > 0 && solution === undefined;
    const message = exercise.kind === 'demo' ? undefined : whyTooEasy(step, run, waiting || onlyAsks);
    if (message) yield { path, message, isTooEasy: true };
    for (const [number, { id, goal, isMet }] of step.advice.entries()) {
      const isOpen = step.goals.some((one) => one.id === (goal ?? one.id) && !one.isMet(run.world));
      if (isOpen && isMet(run.world))
        yield {
          path: [...path, 'advice', number],
          message: `The advice '${id}' is shown before the learner has done anything.`,
        };
    }
    const failed = solve({ ...step, setup: [] }, run, path);
    note(run.world);
    if (failed) {
      const own = checksOf(file).filter((check) => check.path[0] === 'steps' && check.path[1] === index);
      yield* [...unknownGuests(own, guests, values), failed];
      return;
    }
    yield* questionProblems(step, run.world, path);
  }
  yield* unknownGuests(checksOf(file), guests, values);
  yield* unknownPools(checksOf(file), pools, values);
}

function nameProblems(
  exercise: Exercise,
  file: ExerciseFile,
  world: World,
  values: Values,
): readonly Problem[] {
  const { steps, mistake, setups } = exercise;
  return [
    ...unknownParts(setups[file.revision ?? 1] ?? [], world, ['start', 'setup']),
    ...unknownHosts(checksOf(file), world, values),
    ...unknownUnits(checksOf(file), values),
    ...steps.flatMap(({ solution, verify: lines = [], buttons }, index) => [
      ...unknownParts(solution, world, ['steps', index, 'solution']),
      ...unknownParts(lines, world, ['steps', index, 'verify']),
      ...(file.steps[index]?.buttons ? buttons : []).flatMap(({ fault }, button) => {
        const message = whyNoFault(world, fault);
        return message ? [{ path: ['steps', index, 'buttons', button], message }] : [];
      }),
    ]),
    ...unknownParts(mistake?.step.solution ?? [], world, ['mistake', 'solution']),
    ...unknownParts(mistake?.wayBack.solution ?? [], world, ['mistake', 'wayBack', 'solution']),
  ];
}

function build(exercise: Exercise, start: Start): Promise<Run> {
  const loadSetup = async (reference: Parameters<typeof referencedSetup>[1]) =>
    referencedSetup(exercise, reference);
  return runAsync(buildStart(start, { define: shellDefinition, loadSetup, keepsCheckpoints: false }));
}

function unfilledTexts({ title, intro, steps }: Exercise): readonly Problem[] {
  const texts = [
    { path: ['texts'], text: `${title} ${intro}` },
    ...steps.map((step, index) => ({
      path: ['steps', index],
      text: [step.title, step.idea ?? '', step.task, step.done, ...step.hints].join(' '),
    })),
  ];
  return texts.flatMap(({ path, text }) => {
    const message = whyUnfilled(text);
    return message ? [{ path, message }] : [];
  });
}

/** Plays the whole exercise and returns its problems. `exercise` must be the result of binding `file` with `values`. */
export async function dryRun(
  exercise: Exercise,
  file: ExerciseFile,
  values: Values = {},
): Promise<readonly Problem[]> {
  const { start, steps } = exercise;
  const unfilled = file.literalBraces ? [] : unfilledTexts(exercise);
  if (unfilled.length > 0) return unfilled;
  if (!start) return steps.flatMap((step, index) => [...questionProblems(step, undefined, ['steps', index])]);
  let place: Path = ['start', 'cluster'];
  let run: Run;
  try {
    const { workload: _, setup: __, ...bare } = start;
    const misnamed = nameProblems(exercise, file, (await build(exercise, bare)).world, values);
    if (misnamed.length > 0) return misnamed;
    place = ['start', 'workload'];
    const prepared = await build(exercise, { ...start, setup: [] });
    place = ['start', 'setup'];
    const setup = exercise.setups[file.revision ?? 1] ?? [];
    if (totalWait(setup) > SCRIPT_MS_MAX) throw new Error('A setup may take at most 24 hours.');
    const failure = runAtOnce(setup, prepared, { isStrict: true });
    if (failure) throw new ScriptError(describeFailure(failure), failure.row);
    run = await build(exercise, start);
  } catch (error) {
    const { row, message } = problemOf(error, place);
    return [{ path: place, row, message: `The setup fails: ${message}` }];
  }
  return [...stepProblems(exercise, file, run, values)];
}
