/** Validates a ticket by playing every variant as written, and reports the problems that a learner would run into. */
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { solve } from '../exercise/dry-run.ts';
import { checksOf } from '../exercise/lint.ts';
import { ticketChecks } from '../exercise/lint-ticket.ts';
import { unknownGuests, unknownHosts, unknownParts } from '../exercise/names.ts';
import { type Path, type Problem, problemOf } from '../exercise/problem.ts';
import type { ExerciseFile } from '../exercise/schema.ts';
import { suggestion } from '../exercise/suggestion.ts';
import { withoutPausedJobs } from '../judge/paused-replication.ts';
import { DATA_LOSS, SETTLE_MS } from '../judge/standard-harms.ts';
import type { ScriptLine } from '../script/script.ts';
import { simulationOf } from '../start/simulation.ts';
import { clueResults } from './clues.ts';
import { dataErrorsOf, lostWrites } from './debrief.ts';
import { type Incident, incidentOf, type Ticket } from './incident.ts';
import { WARM_UP } from './layout.ts';

type Run = Simulation<ShellWorld>;

/**
 * The seeds to try. A seed decides the order of the nodes and disks, so a script can work with one and fail with
 * another.
 */
const SEEDS = [1000, 3267, 5534];
const SEED_STEP = 101;
const WAIT_MINUTES = 35;
const MINUTE_MS = 60_000;

const listed = (items: readonly { readonly text: string }[]) => items.map(({ text }) => text).join('; ');

/** Plays a script without waiting for the goals. `path` is the script's location in the file. */
function play(
  { step }: Incident,
  solution: readonly ScriptLine[],
  run: Run,
  path: Path,
): Problem | undefined {
  const failed = solve({ ...step, solution, goals: [] }, run, []);
  return failed && { ...failed, path };
}

/**
 * Returns the ticket's avoidable harms that are present. It does not use `judge`, which excuses harms present at the
 * start or caused by the solution.
 */
function listedHarms(incident: Incident, { world }: Run): Incident['harms'] {
  const isDiskLost = lostWrites(incident, world) === 'disk';
  const wording = { lang: incident.exercise.lang, sentences: incident.sentences };
  return withoutPausedJobs(incident.harms, world, wording).filter(
    ({ id, isUnavoidable, isMet }) => (!isUnavoidable || (id === DATA_LOSS && isDiskLost)) && isMet(world),
  );
}

function* nameProblems(incident: Incident, file: ExerciseFile, cause: number, run: Run): Generator<Problem> {
  const { names, vmids, step, trap, harms } = incident;
  const path = ['variants', cause];
  const checks = [...checksOf({ ...file, harms: [], variants: [] }), ...ticketChecks(file, cause)];
  yield* unknownHosts(checks, run.world, names);
  yield* unknownGuests(checks, new Set(vmids.map((vmid) => `vm:${vmid}`)), names);
  yield* unknownParts(step.solution, run.world, [...path, 'solution']);
  yield* unknownParts(trap.script, run.world, [...path, 'trap', 'script']);
  const known = [...new Set(harms.map(({ id }) => id))];
  const named = (file.variants?.[cause]?.unavoidable ?? []).map(
    (id, index) => [id, 'unavoidable', index] as const,
  );
  for (const [id, ...place] of [...named, [trap.harm, 'trap', 'harm'] as const])
    if (!known.includes(id))
      yield {
        path: [...path, ...place],
        message: `This layout has no harm '${id}'.${suggestion(id, known)}`,
      };
}

/**
 * Checks that only running the clue commands and waiting finds every clue, and neither solves the drill nor does
 * harm.
 */
function* inspectionProblems(incident: Incident, run: Run, path: Path): Generator<Problem> {
  const isRestored = () => incident.step.goals.every(({ isMet }) => isMet(run.world));
  if (isRestored()) return yield { path, message: 'All goals hold before the solution is played.' };
  for (const [index, { isMet, text }] of incident.remains.entries())
    if (!isMet(run.world))
      yield { path: [...path, 'remains', index], message: `Not true after the setup: ${text}.` };
  for (const [index, { script }] of incident.clues.entries()) {
    const failed = play(incident, script, run, [...path, 'clues', index, 'run']);
    if (failed) return yield failed;
  }
  for (let minute = 1; minute <= WAIT_MINUTES; minute++) {
    run.apply({ kind: 'advance', ms: MINUTE_MS });
    if (isRestored())
      return yield { path, message: `All goals hold after ${minute} min of looking and waiting.` };
  }
  const clues = clueResults(incident.clues, run.world);
  const harms = listedHarms(incident, run);
  for (const [index, { isFound, command, shows }] of clues.entries())
    if (!isFound)
      yield { path: [...path, 'clues', index], message: `'${command.text}' does not print '${shows}'.` };
  if (harms.length > 0) yield { path, message: `Looking and waiting is reported as harm: ${listed(harms)}.` };
  else if (lostWrites(incident, run.world) !== 0) yield { path, message: 'Looking and waiting loses data.' };
}

function* solutionProblems(incident: Incident, run: Run, path: Path): Generator<Problem> {
  const failed = solve(incident.step, run, path);
  if (failed) return yield failed;
  run.apply({ kind: 'advance', ms: SETTLE_MS });
  const isRestored = incident.step.goals.every(({ isMet }) => isMet(run.world));
  const harms = listedHarms(incident, run);
  const remains = incident.remains.filter(({ isMet }) => isMet(run.world));
  const problem = (message: string) => ({ path: [...path, 'solution'], message });
  if (!isRestored) yield problem('The goals do not stay met after the solution.');
  if (harms.length > 0) yield problem(`The solution does harm: ${listed(harms)}.`);
  if (remains.length > 0) yield problem(`The solution leaves a part of the cause: ${listed(remains)}.`);
  for (const { node, pool } of dataErrorsOf(incident, run.world))
    yield problem(`The solution leaves data errors in ${pool} on ${node}.`);
}

function* trapProblems(incident: Incident, run: Run, path: Path): Generator<Problem> {
  const { script, harm } = incident.trap;
  const failed = play(incident, script, run, [...path, 'trap', 'script']);
  if (failed) return yield failed;
  run.apply({ kind: 'advance', ms: SETTLE_MS });
  if (!listedHarms(incident, run).some(({ id }) => id === harm))
    yield { path: [...path, 'trap', 'harm'], message: `The trap is not reported as the harm '${harm}'.` };
}

function variantProblems(
  ticket: Ticket,
  file: ExerciseFile,
  cause: number,
  seed: number,
): readonly Problem[] {
  const path = ['variants', cause];
  const incident = incidentOf(ticket, cause, seed);
  let run: Run;
  try {
    run = simulationOf(incident.start);
  } catch (error) {
    const { row, message } = problemOf(error, path);
    const place = row === undefined ? { path } : { path: [...path, 'setup'], row: row - WARM_UP.length };
    return [{ ...place, message: `The setup fails: ${message}` }];
  }
  const misnamed = [...nameProblems(incident, file, cause, run)];
  if (misnamed.length > 0) return misnamed;
  return [inspectionProblems, solutionProblems, trapProblems].flatMap((problemsOf) => [
    ...problemsOf(incident, run.fork(), path),
  ]);
}

/**
 * Plays every variant and returns its problems for the first seed that has any. `ticket` is the compiled form of
 * `file`.
 */
export function dryRunTicket(ticket: Ticket, file: ExerciseFile): readonly Problem[] {
  return (file.variants ?? []).flatMap((_, cause) => {
    try {
      for (const seed of SEEDS) {
        const problems = variantProblems(ticket, file, cause, seed + cause * SEED_STEP);
        if (problems.length > 0) return problems;
      }
      return [];
    } catch (error) {
      return [problemOf(error, ['variants', cause])];
    }
  });
}
