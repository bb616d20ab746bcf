/** Plays the course on two devices, and imports each export on the other as the progress page does. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { assignmentId } from '#course/assignment/assignment.ts';
import { collectHandIn } from '#course/assignment/collect.ts';
import { progressOf } from '#course/assignment/task-progress.ts';
import { runSync } from '#course/base/task.ts';
import { labStatus } from '#course/exercise/credit.ts';
import { levelOf } from '#course/practice/skills.ts';
import { drillTally } from '#course/progress/drills.ts';
import { formatProgress } from '#course/progress/format.ts';
import { skippableLessons } from '#course/progress/progress.ts';
import { listEntries, readEntry, readSection } from '#course/progress/saved-progress.ts';
import { FAMILY_IDS } from '#course/quiz/pictures/family.ts';
import { importProgress, readImport } from '#widgets/study/progress/backup-actions.ts';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { gradeClass } from '../../../course/assignment/grading.ts';
import { ASSIGNMENT, DRILL, LAB, memoryBackend, plans, QUIZ, recordAfter } from './device.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  progressStore.setBackend(localBackend());
});

const graded = new Map();

/** The trainer's verdict on a task. The same work comes up again and again, and is replayed only once. */
async function verdictOn(task, work) {
  const key = JSON.stringify([task.title, work]);
  if (!graded.has(key)) graded.set(key, (await gradeClass([task], [{ [task.id]: work }]))[0].result);
  return graded.get(key);
}

async function grade(tasks, handIns) {
  const parts = [];
  for (const [handIn, { work }] of handIns.entries())
    for (const task of tasks)
      parts.push({ handIn, result: { ...(await verdictOn(task, work[task.id] ?? {})), task: task.id } });
  return parts;
}

/** Everything that the learner has achieved, by name. More is better. */
async function resultsIn(record) {
  const { solved, unaided } = drillTally(record, [DRILL]);
  const results = {
    lab: ['new', 'started', 'helped', 'unaided'].indexOf(labStatus(record, LAB.id)),
    'drill solved': solved,
    'drill unaided': unaided,
    'quiz score': readEntry(record, 'scores', QUIZ)?.right ?? 0,
    'placement score': readEntry(record, 'placement', 'result')?.right.length ?? 0,
  };
  for (const lesson of skippableLessons(record)) results[`skip ${lesson}`] = 1;
  for (const family of FAMILY_IDS) results[`level ${family}`] = levelOf(record, family);
  for (const [id, { reps = 0 }] of readSection(record, 'cards')) results[`reviews ${id}`] = reps;
  const { handIn } = runSync(collectHandIn(record, ASSIGNMENT, 'Kim', 0));
  for (const task of ASSIGNMENT.tasks) {
    const { status, items } = await verdictOn(task, handIn.work[task.id] ?? {});
    const isDone = progressOf(record, assignmentId(ASSIGNMENT), task) === 'done';
    // A finished pass counts for more than further right answers on a sheet that is still open.
    const isShownAsPassed = status === 'passed' && isDone;
    const score = task.questions ? items.filter(({ isMet }) => isMet).length : 0;
    results[`assigned ${task.kind} passed`] = Number(status === 'passed') + Number(isShownAsPassed);
    results[`assigned ${task.kind} score`] = score + (isShownAsPassed ? 100 : 0);
  }
  return results;
}

/** Returns the record after the import, and whether the page had announced a change. */
async function importInto(own, exported) {
  progressStore.setBackend(memoryBackend(formatProgress(own)));
  vi.stubGlobal('window', {});
  vi.stubGlobal('document', { querySelector: () => null });
  const read = await readImport([new File([formatProgress(exported)], 'progress.json')], { grade });
  const outcome = read.code ? read : importProgress(read);
  vi.unstubAllGlobals();
  expect(['imported', 'nothingNew', 'blank']).toContain(outcome.code);
  return { record: progressStore.record, isAnnounced: outcome.code === 'imported' };
}

const valuesIn = (record) =>
  Object.fromEntries(
    listEntries(record).flatMap(([section, id, { value }]) => (value ? [[`${section} ${id}`, value]] : [])),
  );

const sessions = (day, style, tenths, practice) => ({
  ...Object.fromEntries(
    ['lab', 'drill', 'assignedLab', 'assignedDrill', 'assignedExercise'].map((name) => [
      name,
      { day, how: { isFinished: true, ...style } },
    ]),
  ),
  ...Object.fromEntries(
    ['quiz', 'placement', 'assignedQuiz', 'assignedExam'].map((name) => [
      name,
      { day, how: { isFinished: true, tenths } },
    ]),
  ),
  practice: { day, how: practice },
});
const strong = (day) => sessions(day, {}, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], Array(12).fill(true));
const weak = (day) => sessions(day, { isHarmful: true, takesHint: true }, [9], [false, true]);

it('loses no pass, score, level or skip, in either direction', async () => {
  const differing = new Set();
  const property = fc.property(plans, plans, async (one, two) => {
    const [a, b] = [await recordAfter(one), await recordAfter(two)];
    const before = [await resultsIn(a), await resultsIn(b)];
    for (const [name, amount] of Object.entries(before[0]))
      if (amount !== before[1][name]) differing.add(name);
    for (const [own, other] of [
      [a, b],
      [b, a],
    ]) {
      const { record, isAnnounced } = await importInto(own, other);
      const after = await resultsIn(record);
      const lost = before.flatMap((results) =>
        Object.entries(results).flatMap(([name, amount]) =>
          (after[name] ?? -1) < amount ? `${name}: ${amount} became ${after[name]}` : [],
        ),
      );
      expect(lost).toEqual([]);
      if (isAnnounced) expect(valuesIn(record)).not.toEqual(valuesIn(own));
      for (const again of [other, own]) {
        const second = await importInto(record, again);
        expect(valuesIn(second.record)).toEqual(valuesIn(record));
        expect(second.isAnnounced).toBe(false);
      }
    }
  });
  const examples = [
    [strong(0), weak(20)],
    [weak(0), strong(20)],
  ];
  // Shrinking would replay hundreds of labs, and the message names each loss anyway.
  await fc.assert(property, { numRuns: 14, examples, endOnFailure: true });
  const passes = ASSIGNMENT.tasks.map(({ kind }) => `assigned ${kind} passed`);
  expect([...differing]).toEqual(
    expect.arrayContaining([...passes, 'lab', 'drill solved', 'placement score']),
  );
  expect([...differing].join()).toMatch(/skip .*level /);
});
