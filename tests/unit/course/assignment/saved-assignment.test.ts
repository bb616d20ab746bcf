import { describe, expect, it } from 'vitest';
import { assignmentId } from '#course/assignment/assignment.ts';
import { collectHandIn } from '#course/assignment/collect.ts';
import { readHandIn, writeHandIn } from '#course/assignment/hand-in.ts';
import { savedAssignment, withAssignment, withoutAssignment, workKey } from '#course/assignment/saved.ts';
import { savedAssignmentIds } from '#course/assignment/saved-ids.ts';
import { progressOf } from '#course/assignment/task-progress.ts';
import { runAsync } from '#course/base/task.ts';
import { seenQuestions } from '#course/exam/seen.ts';
import { labStatus } from '#course/exercise/credit.ts';
import { readProgressFile } from '#course/progress/file.ts';
import { formatProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import { importChanges } from '#course/progress/import-changes.ts';
import { EMPTY_PROGRESS, readSection, withEntry } from '#course/progress/saved-progress.ts';
import { summarize } from '#course/progress/summary.ts';
import { readQuestionWork, withFirstAnswer, writeQuestionWork } from '#course/quiz/question-work.ts';
import { encodeRun } from '#course/run/saved-run.ts';

const KEYS = ['M2-Q1', 'M2-Q2'];
const assignment = {
  title: 'Day 1',
  note: '',
  createdAt: 1,
  tasks: [
    { id: 't1', title: 'Lesson', kind: 'lesson', lesson: 'L1.1' },
    { id: 't2', title: 'Lab', kind: 'lab', lab: 'LAB-01' },
    { id: 't3', title: 'Quiz', kind: 'quiz', questions: KEYS, seed: 1 },
  ],
};
const other = { ...assignment, createdAt: 2 };
const ID = assignmentId(assignment);

const choose = (option: number) => ({ kind: 'choice', chosen: [option] });
const answered = (work, key: string, option: number) =>
  withFirstAnswer(work, KEYS, { id: key, type: 'single' }, choose(option));
const halfQuiz = answered(readQuestionWork(), 'M2-Q1', 1);

const input = { kind: 'fault', fault: { kind: 'power-off', host: 'PMX1' } };
const run = encodeRun({
  scenario: 'dual-node',
  seed: 1,
  startMs: 0,
  entries: [{ atMs: 5, input }],
  endMs: 9,
});

const kept = withAssignment(withAssignment(EMPTY_PROGRESS, assignment, 1), other, 1);
const withEntries = (...entries) =>
  entries.reduce((record, [section, id, value]) => withEntry(record, section, id, value, 2), kept);
const OWN_WORK = [
  ['lessons', 'L2.1', true],
  ['labs', 'LAB-01', { finishedAt: 1, hints: 0, solutions: 0 }],
  ['runs', workKey(assignmentId(other), 't2'), { run, step: '_end' }],
];
const WORK = [
  ['runs', workKey(ID, 't2'), { run, step: '_end' }],
  ['runs', workKey(ID, 't3'), writeQuestionWork(halfQuiz)],
];
const progress = (record) => assignment.tasks.map((task) => progressOf(record, ID, task));

describe('a saved assignment', () => {
  it('is read back, and opening it again changes nothing', () => {
    const record = withEntries(...WORK);
    expect(savedAssignment(record, ID)).toEqual(assignment);
    expect(withAssignment(record, assignment, 9)).toBe(record);
    expect(savedAssignmentIds(record)).toEqual([ID, assignmentId(other)]);
  });

  it('is removed with its work and nothing else', () => {
    const left = withoutAssignment(withEntries(...OWN_WORK, ...WORK), ID, 3);
    expect([...readSection(left, 'runs').keys()]).toEqual([
      `assignment:${assignmentId(other)}`,
      OWN_WORK[2][1],
    ]);
    expect(summarize(left)).toBe(summarize(withEntries(...OWN_WORK)));
  });

  it('does not count earlier work on the same lab', () => {
    expect(progress(withEntries(...OWN_WORK))).toEqual(['new', 'new', 'new']);
    expect(progress(withEntries(...WORK, ['lessons', 'L1.1', true]))).toEqual(['done', 'done', 'started']);
  });

  it('does not affect the course progress or the summary for an LMS', () => {
    const record = withEntries(...WORK);
    expect(summarize(record)).toBe('{}');
    expect(labStatus(record, 'LAB-01')).toBe('new');
  });

  it('marks its answered questions as seen for the final exam', () => {
    expect([...seenQuestions(withEntries(...WORK)).keys()]).toEqual(['M2-Q1']);
  });

  it('moves to another browser in an exported record, and the preview calls it saved work', () => {
    const record = withEntries(...WORK);
    const { record: imported } = readProgressFile(new TextEncoder().encode(formatProgress(record)));
    expect(importChanges(EMPTY_PROGRESS, imported).kinds.map(({ kind }) => kind)).toEqual(['runs']);
    const merged = withImported(EMPTY_PROGRESS, imported);
    expect(savedAssignment(merged, ID)).toEqual(assignment);
    expect(progress(merged)).toEqual(progress(record));
  });
});

describe('the answers to a quiz', () => {
  it('keep the first answer, and are finished with the last question', () => {
    const again = answered(readQuestionWork(writeQuestionWork(halfQuiz)), 'M2-Q1', 0);
    expect(again).toEqual(halfQuiz);
    expect([again.isFinished, answered(again, 'M2-Q2', 0).isFinished]).toEqual([false, true]);
  });

  it('are reset if they are damaged', () => {
    expect(readQuestionWork({ answers: '{"M2-Q1":', at: '-1' })).toEqual(readQuestionWork());
  });
});

describe('a hand-in', () => {
  const collect = (record) => runAsync(collectHandIn(record, assignment, ' Jürgen ', 7));

  it('holds the work on this assignment and nothing else', async () => {
    const mine = [...WORK, ['lessons', 'L1.1', true]];
    const { handIn, damaged } = await collect(withEntries(...OWN_WORK, ...mine));
    expect(handIn).toEqual((await collect(withEntries(...mine))).handIn);
    expect(readHandIn(writeHandIn(handIn))).toMatchObject({
      assignment: { id: ID, title: 'Day 1' },
      name: 'Jürgen',
      work: {
        t1: { isRead: true },
        t2: { journal: { entries: [{ atMs: 5, input }], endMs: 9 } },
        t3: { answers: { 'M2-Q1': { answer: choose(1) } } },
      },
    });
    expect(damaged).toEqual([]);
  });

  it('leaves out tasks that were not begun', async () => {
    expect((await collect(withEntries(...OWN_WORK))).handIn.work).toEqual({});
  });

  it('names a task whose run is damaged, and keeps the others', async () => {
    const { handIn, damaged } = await collect(
      withEntries(WORK[1], ['runs', workKey(ID, 't2'), { run: 'x' }]),
    );
    expect(damaged.map(({ id }) => id)).toEqual(['t2']);
    expect(Object.keys(handIn.work.t3.answers)).toEqual(['M2-Q1']);
  });
});
