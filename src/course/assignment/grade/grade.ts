/** Grades hand-ins. It trusts the material, and takes nothing from a hand-in but inputs and answers. */
import { definitionOf } from '../../../shell/simulation.ts';
import { Simulation } from '../../../simulator/kernel/simulation.ts';
import { type Incident, incidentOf, type Ticket } from '../../drill/incident.ts';
import { ownHarms } from '../../drill/own-harms.ts';
import { bindExercise } from '../../exercise/bind.ts';
import { type CompiledExercise, compileExercise } from '../../exercise/compile.ts';
import type { Exercise, ExerciseCode, Goal, Step } from '../../exercise/exercise.ts';
import { bindPassed, passedIncident } from '../../exercise/passed.ts';
import { referencedId, referencedSetup } from '../../exercise/play.ts';
import type { SetupLoader } from '../../start/setup.ts';
import { loadSimulation } from '../../start/simulation.ts';
import type { Start } from '../../start/start.ts';
import { runSync } from '../../task.ts';
import type { TaskWork } from '../hand-in.ts';
import { gradeDraw, gradePaper } from './answers.ts';
import {
  type GradePart,
  type GradeRequest,
  type MaterialOf,
  paperSteps,
  type TaskMaterial,
  type Verdict,
} from './material.ts';
import type { Run } from './replay-journal.ts';
import { gradeSteps, gradeTicket, type Trial, ticketGoals } from './replayed.ts';
import { unreachedItems } from './step-judge.ts';

/** The `checks.ts` of a built-in exercise. */
export type CodeOf = (compiled: CompiledExercise) => ExerciseCode;

type Grader = (work: TaskWork) => Verdict | Promise<Verdict>;

interface ClusterTask {
  readonly start: Start;
  readonly steps: readonly Step[];
  readonly loadSetup?: SetupLoader;
  readonly grade: (trial: Trial, freshRun: () => Run) => Verdict;
}

async function runsOf({ start, loadSetup }: ClusterTask): Promise<() => Run> {
  const definition = definitionOf((await loadSimulation(start, loadSetup)).world);
  return () => new Simulation(definition, { keepsCheckpoints: false });
}

/** Builds the Start once, when the first journal needs it. */
function clusterGrader(task: ClusterTask): Grader {
  let runs: Promise<() => Run> | undefined;
  return async (work) => {
    const { journal } = work;
    if (!journal?.entries.length) {
      return { status: journal ? 'not-passed' : 'not-begun', items: task.steps.flatMap(unreachedItems) };
    }
    runs ??= runsOf(task);
    const freshRun = await runs;
    return task.grade({ start: task.start, run: freshRun(), journal, work }, freshRun);
  };
}

function labGrader(lab: Exercise, start: Start): Grader {
  const loadSetup: SetupLoader = async (reference) => {
    if (referencedId(reference) !== lab.id) throw new RangeError('The Start belongs to another lab.');
    return referencedSetup(lab, reference);
  };
  return clusterGrader({ start, steps: lab.steps, loadSetup, grade: (trial) => gradeSteps(lab, trial) });
}

function ticketGrader(ticket: Ticket, incident: Incident): Grader {
  const goals = ticketGoals(ticket, incident);
  return clusterGrader({
    start: incident.start,
    steps: [{ ...incident.step, goals }],
    grade: (trial) => gradeTicket(incident, goals, trial),
  });
}

function ownGrader({ file, lang, sentences }: MaterialOf<'exercise'>): Grader {
  const incident = passedIncident(file, lang, sentences);
  if (incident)
    return ticketGrader({ compiled: compileExercise(file, lang, { sentences }), code: {} }, incident);
  const exercise = bindPassed(file, lang, sentences);
  const { start, steps, kind } = exercise;
  if (!start) {
    const asked = paperSteps(exercise);
    return (work) => gradePaper(asked, work);
  }
  let harms: readonly Goal[] | undefined;
  const grade: ClusterTask['grade'] = (trial, freshRun) => {
    if (kind !== 'lab') harms ??= runSync(ownHarms(exercise, freshRun(), sentences));
    return gradeSteps(exercise, trial, harms);
  };
  return clusterGrader({ start, steps, grade });
}

function graderOf(task: TaskMaterial, codeOf: CodeOf): Grader {
  switch (task.kind) {
    case 'lesson':
      return ({ isRead }) => ({ status: isRead ? 'reported' : 'not-begun', items: [] });
    case 'unknown':
      return () => ({ status: 'cannot-tell', items: [], note: { reason: 'unknown-task' } });
    case 'quiz':
    case 'exam':
      return (work) => gradeDraw(task, work);
    case 'paper':
      return (work) => gradePaper(task.steps, work);
    case 'lab':
      return labGrader(bindExercise(task.compiled, codeOf(task.compiled)), task.start);
    case 'drill': {
      const ticket = { compiled: task.compiled, code: codeOf(task.compiled) };
      return ticketGrader(ticket, incidentOf(ticket, task.cause, task.seed));
    }
    case 'exercise':
      return ownGrader(task);
  }
}

/** One part for each hand-in and task. An error costs only the verdict in which it occurs. */
export async function* gradeAll(
  { material, handIns }: GradeRequest,
  codeOf: CodeOf,
): AsyncGenerator<GradePart> {
  const graders = new Map<string, Grader>();
  const verdictOf = async (task: GradeRequest['material'][number], work: TaskWork): Promise<Verdict> => {
    try {
      const grader = graders.get(task.id) ?? graderOf(task, codeOf);
      graders.set(task.id, grader);
      return await grader(work);
    } catch {
      return { status: 'cannot-tell', items: [], note: { reason: 'error' } };
    }
  };
  for (const [index, handIn] of handIns.entries()) {
    for (const task of material) {
      const work = handIn.work[task.id] ?? {};
      const verdict = await verdictOf(task, work);
      yield { handIn: index, result: { task: task.id, ...verdict, help: work.help ?? {} } };
    }
  }
}
