/** Grades hand-ins. The task definitions (the material) are trusted; a hand-in supplies only inputs and answers. */

import { runAsync, type Task, waitFor } from '../../base/task.ts';
import { type Incident, incidentOf, type Ticket } from '../../drill/incident.ts';
import { bindExercise } from '../../exercise/bind.ts';
import { type CompiledExercise, compileExercise } from '../../exercise/compile.ts';
import type { Exercise, ExerciseCode, Step } from '../../exercise/exercise.ts';
import { referencedId, referencedSetup } from '../../exercise/play.ts';
import type { Wording } from '../../exercise/sentence.ts';
import type { Baseline } from '../../judge/baseline.ts';
import { stepBaseline } from '../../judge/step-baseline.ts';
import { bindStandalone, standaloneIncident } from '../../make-exercise/standalone-exercise.ts';
import type { SetupLoader } from '../../start/setup.ts';
import { loadSimulation } from '../../start/simulation.ts';
import type { Start } from '../../start/start.ts';
import type { TaskWork } from '../hand-in.ts';
import { gradePaper, gradeQuizOrExam } from './answers.ts';
import { gradeSteps, gradeTicket, type PlayedWork, ticketGoals } from './cluster-tasks.ts';
import {
  type GradePart,
  type GradeRequest,
  type MaterialOf,
  paperSteps,
  type TaskMaterial,
  type TaskVerdict,
} from './material.ts';
import { unreachedItems } from './step-judge.ts';

/** Returns the `checks.ts` module of a built-in exercise. */
export type CodeOf = (compiled: CompiledExercise) => ExerciseCode;

type Grader = (work: TaskWork) => TaskVerdict | Promise<TaskVerdict>;

function clusterGrader(steps: readonly Step[], grade: (work: PlayedWork) => Task<TaskVerdict>): Grader {
  return ({ journal, ...work }) =>
    journal?.entries.length
      ? runAsync(grade({ ...work, journal }))
      : { status: journal ? 'not-passed' : 'not-begun', items: steps.flatMap(unreachedItems) };
}

/** Creates the grader for an exercise with steps. It builds the Start once, when the first journal needs it. */
function stepsGrader(exercise: Exercise, start: Start, sentences: Wording['sentences']): Grader {
  const loadSetup: SetupLoader = async (reference) => {
    if (referencedId(reference) !== exercise.id) throw new RangeError('The Start belongs to another lab.');
    return referencedSetup(exercise, reference);
  };
  let baseline: Promise<Baseline> | undefined;
  return clusterGrader(exercise.steps, function* (work) {
    baseline ??= loadSimulation(start, loadSetup).then(({ world }) =>
      stepBaseline(exercise, world, sentences),
    );
    return yield* gradeSteps(exercise, start, yield* waitFor(baseline), work);
  });
}

function ticketGrader(ticket: Ticket, incident: Incident): Grader {
  const goals = ticketGoals(ticket, incident);
  return clusterGrader([{ ...incident.step, goals }], (work) => gradeTicket(incident, goals, work));
}

function customExerciseGrader({ file, lang, sentences }: MaterialOf<'exercise'>): Grader {
  const incident = standaloneIncident(file, lang, sentences);
  if (incident)
    return ticketGrader({ compiled: compileExercise(file, lang, { sentences }), code: {} }, incident);
  const exercise = bindStandalone(file, lang, sentences);
  if (exercise.start) return stepsGrader(exercise, exercise.start, sentences);
  const asked = paperSteps(exercise);
  return (work) => gradePaper(asked, work);
}

function graderOf(task: TaskMaterial, codeOf: CodeOf): Grader {
  switch (task.kind) {
    case 'lesson':
      return ({ isRead }) => ({ status: isRead ? 'reported' : 'not-begun', items: [] });
    case 'unknown':
      return () => ({ status: 'cannot-tell', items: [], note: { reason: 'unknown-task' } });
    case 'quiz':
    case 'exam':
      return (work) => gradeQuizOrExam(task, work);
    case 'paper':
      return (work) => gradePaper(task.steps, work);
    case 'lab':
      return stepsGrader(bindExercise(task.compiled, codeOf(task.compiled)), task.start, task.sentences);
    case 'drill': {
      const ticket = { compiled: task.compiled, code: codeOf(task.compiled) };
      return ticketGrader(ticket, incidentOf(ticket, task.cause, task.seed));
    }
    case 'exercise':
      return customExerciseGrader(task);
  }
}

/** Whether the learner played a different revision than the assignment names. */
function isOtherRevision(task: TaskMaterial, { revision }: TaskWork): boolean {
  if (revision === undefined) return false;
  if ('compiled' in task) return revision !== (task.compiled.revision ?? 1);
  return task.kind === 'paper' && revision !== task.revision;
}

/** Yields one result for each hand-in and task. An exception affects only that result. */
export async function* gradeAll(
  { material, handIns }: GradeRequest,
  codeOf: CodeOf,
): AsyncGenerator<GradePart> {
  const graders = new Map<string, Grader>();
  const verdictOf = async (task: GradeRequest['material'][number], work: TaskWork): Promise<TaskVerdict> => {
    if (isOtherRevision(task, work))
      return { status: 'cannot-tell', items: [], note: { reason: 'other-revision' } };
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
