/**
 * Test helpers that grade hand-ins as the results page does, by loading the material and running the worker's grading
 * function.
 */
import { expect, vi } from 'vitest';
import type { Journal, TaskWork } from '#course/assignment/hand-in.ts';
import { journalOf } from '#course/assignment/journal.ts';
import type { TaskResult } from '#course/assignment/result.ts';
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution, type ScriptLine } from '#course/script/script.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import type { Start } from '#course/start/start.ts';
import { loadSetup } from '#site/exercises/index.ts';
import { ticketSummaries } from '#site/exercises/tickets.ts';
import { localBank, retiredBank } from '#site/quizzes/bank.ts';
import { GET as paperLabs } from '#site/routes/paper-labs.ts';
import { loadIncident } from '#widgets/activities/drill/load-incident.ts';
import { gradeHandIns } from '#widgets/activities/results/grade-job.ts';
import { loadMaterial } from '#widgets/study/grading/grading.ts';
import type { Learner } from '../../labs/learner.ts';
import { serveQuestions } from '../../released/questions.ts';

export const tickets = await ticketSummaries('en');

function serve(url: string) {
  if (url === '/en/paper-labs.json') return paperLabs({ params: { locale: 'en' } });
  const file = /^\/en\/questions\/(\w+)\.json$/.exec(url)?.[1];
  if (file === 'retired') return Response.json(retiredBank('en'));
  if (file && !/^M\d/.test(file)) return serveQuestions(url);
  const bank = file ? localBank('en', file) : [];
  return bank.length > 0 ? Response.json(bank) : new Response('', { status: 404 });
}

export async function materialOf(tasks: readonly object[]) {
  const numbered = tasks.map((task, index) => ({ id: `t${index + 1}`, title: 'Task', ...task }));
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation(async (url) => serve(String(url)));
  try {
    return await loadMaterial({ title: 'Test', note: '', createdAt: 0, tasks: numbered }, 'en', tickets);
  } finally {
    fetch.mockRestore();
  }
}

export async function gradeClass(tasks: readonly object[], works: readonly Record<string, TaskWork>[]) {
  const request = structuredClone({
    material: await materialOf(tasks),
    handIns: works.map((work) => ({ work })),
  });
  return Array.fromAsync(gradeHandIns(request));
}

/** One result for each learner's work on the task. */
export async function grade(task: object, ...works: readonly TaskWork[]): Promise<TaskResult[]> {
  const parts = await gradeClass(
    [task],
    works.map((work) => ({ t1: work })),
  );
  return parts.map(({ result }) => result);
}

export const statuses = (results: readonly TaskResult[]) => results.map(({ status }) => status);

/** Each item's state by id: `met`, `missed` or `unreached`. */
export const itemStates = ({ items }: TaskResult) =>
  Object.fromEntries(
    items.map(({ id, isMet, isUnreached }) => [id, isMet ? 'met' : isUnreached ? 'unreached' : 'missed']),
  );

export const labTask = ({ id, revision, start }: Exercise) => ({ kind: 'lab', lab: id, revision, start });

export async function openDrill(drillId: string) {
  const number = caseNumberOf(tickets, drillId, 0);
  const incident = await loadIncident(parseCase(tickets, String(number)), 'en');
  return { task: { kind: 'drill', case: number, revision: incident.exercise.revision }, incident };
}

/** Plays the scripts one after the other. */
export async function play(start: Start, ...scripts: readonly (string | readonly ScriptLine[])[]) {
  const run = await loadSimulation(start, loadSetup);
  for (const host of Object.keys(run.world.hardware.hosts))
    run.apply({ kind: 'shell.open', session: host, host });
  for (const script of scripts)
    runAtOnce(typeof script === 'string' ? parseSolution(script, () => undefined) : script, run);
  return { journal: journalOf({ ...run.journal, startMs: run.startMs }) };
}

/** Truncates a journal after its first `count` entries. */
export function truncateJournal({ entries }: Journal, count: number): Journal {
  return { entries: entries.slice(0, count), endMs: entries[count - 1]?.atMs ?? 0 };
}

/** Compares the graded steps of each hand-in with the number of steps that the page had `shown` as finished. */
export async function expectGradedAsShown(
  lab: Exercise,
  handedIn: readonly { work: TaskWork; shown: number }[],
) {
  const chosen = [...new Set([0, handedIn.length >> 1, handedIn.length - 1])].map((index) => handedIn[index]);
  const results = await grade(labTask(lab), ...chosen.map((one) => one.work));
  const firstOpen = results.map(({ items }) => items.find(({ isMet }) => !isMet)?.id.split('/')[0]);
  expect(firstOpen).toEqual(chosen.map(({ shown }) => lab.steps[shown]?.id));
  expect(statuses(results)).toEqual(chosen.map(({ shown }) => (lab.steps[shown] ? 'not-passed' : 'passed')));
  expect(results.flatMap(({ note }) => note ?? [])).toEqual([]);
}

/** Records the answers that a learner gives on the lab's page. `work` returns them with the journal. */
export function recorder({ scene, controller, view }: Learner) {
  const answers = {};
  return {
    answer(): void {
      const { stepIndex, questions } = view();
      const { position, atMs } = scene.mark();
      const at = { position, atMs: atMs - scene.startMs.peek() };
      for (const question of questions) {
        answers[`${controller.lab.steps[stepIndex].id}/${question.id}`] = {
          answer: rightAnswer(question, 'en'),
          at,
        };
        controller.settle(question.id);
      }
    },
    work: (): TaskWork => ({ journal: journalOf(scene.run), answers: { ...answers } }),
  };
}
