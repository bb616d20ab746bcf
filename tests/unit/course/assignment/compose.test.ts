import { describe, expect, it } from 'vitest';
import {
  ASSIGNMENT_LIMITS,
  assignmentId,
  readAssignment,
  writeAssignment,
} from '#course/assignment/assignment.ts';
import { resolveChoice } from '#course/assignment/choice.ts';
import { EMPTY_DRAFT, finalizeDraft, parseDraft, withMovedTask, withTask } from '#course/assignment/draft.ts';
import { taskTitleInCourse } from '#course/assignment/syllabus.ts';
import { parseCase } from '#course/drill/case-number.ts';
import { BLOCKS, isInBlock, sizeOf } from '#course/exam/blueprint.ts';
import { MIXED_QUIZ_SIZE, MODULE_QUIZ_SIZE } from '#course/quiz/draw.ts';
import { isPictureKey, moduleOfKey } from '#course/quiz/key.ts';
import { COURSE } from '#site/course/course-map.ts';
import { labIds, loadExercise } from '#site/exercises/index.ts';
import { ticketSummaries } from '#site/exercises/tickets.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { partQuizzes } from '#site/quizzes/part-quizzes.ts';
import { pictureEntries } from '#site/quizzes/pictures.ts';
import { assignmentTexts } from '#widgets/activities/assignment/texts.ts';
import { serveQuestions } from '../../released/questions.ts';

const labs = await Promise.all(labIds.map((id) => loadExercise(id)));
const syllabus = {
  parts: partQuizzes('en')
    .quizzes.slice(1)
    .map((part) => ({ ...part, id: part.quiz })),
  modules: COURSE.map(({ id, title }) => ({ id, title: title.en })),
  lessons: [{ id: 'L1.1', title: '1.1 Clusters', href: '/', minutes: 7 }],
  labs: labs.map(({ id, title, start }) => ({ id, title, start, place: '', minutes: 10 })),
  tickets: await ticketSummaries('en'),
};
const loadBank = async (modules) => modules.flatMap((id) => localBank('en', id));
const pictures = {
  loadPictures: async () => pictureEntries('en'),
  casesOf: async (family) => (await serveQuestions(`/questions/${family}.json`)).json(),
};
const resolve = (choice, seed = 5) => resolveChoice(choice, { syllabus, loadBank, seed, ...pictures });
const titleOf = (task) => taskTitleInCourse(task, syllabus, assignmentTexts('en'));
const drillOf = (task) => parseCase(syllabus.tickets, String(task.case)).drillId;

const lesson = (number: number) => ({ kind: 'lesson', lesson: `L1.${number}`, title: `Lesson ${number}` });
const draftOf = (...tasks) => tasks.reduce(withTask, { ...EMPTY_DRAFT, title: 'Day 1' });

describe('a choice', () => {
  it('gives every lab, with or without a cluster, a task that learners can read', async () => {
    expect(labs.some(({ start }) => !start)).toBe(true);
    for (const { id, title, start } of labs) {
      const task = await resolve({ kind: 'lab', lab: id });
      const { tasks } = finalizeDraft(draftOf({ ...task, title }), 1);
      expect(tasks?.[0].lab).toBe(id);
      expect(tasks[0].start).toEqual(start);
    }
  });

  it('keeps the chosen cause, and the title names only the ticket and the case', async () => {
    for (const ticket of syllabus.tickets)
      for (const drill of ticket.drills) {
        const task = await resolve({ kind: 'drill', ticket: ticket.id, drill });
        expect(drillOf(task)).toBe(drill);
        expect(titleOf(task)).toBe(`${ticket.title} (case ${task.case})`);
      }
  });

  it('can draw every cause of a ticket', async () => {
    const [{ id, drills }] = syllabus.tickets;
    const tasks = await Promise.all(drills.map((_, seed) => resolve({ kind: 'drill', ticket: id }, seed)));
    expect(tasks.map(drillOf)).toEqual(drills);
  });

  it('accepts a case number with a hash sign and a space', async () => {
    const task = await resolve({ kind: 'drill', ticket: 'join' });
    const typed = String(task.case).replace(/^(\d{3})/, '#$1 ');
    expect(await resolve({ kind: 'case', number: typed })).toEqual(task);
  });

  it('draws a quiz from one module or from all', async () => {
    const one = await resolve({ kind: 'quiz', module: 'M2' });
    expect(one.questions.map(moduleOfKey)).toEqual(Array(MODULE_QUIZ_SIZE).fill('M2'));
    expect(titleOf(one)).toBe(`Quiz: ${syllabus.modules[2].title}`);
    const mixed = await resolve({ kind: 'quiz' });
    expect(mixed.questions).toHaveLength(MIXED_QUIZ_SIZE);
    expect(titleOf(mixed)).toBe('Mixed quiz');
  });

  it.each(syllabus.parts)('draws the quiz of the part $title', async ({ id, title }) => {
    const task = await resolve({ kind: 'part', part: id });
    expect(task.questions).toHaveLength(8);
    expect(task.questions.filter(isPictureKey)).toHaveLength(3);
    expect(titleOf(task)).toBe(`Quiz: ${title}`);
    const assignment = { title, note: '', createdAt: 0, tasks: [{ ...task, id: 't1', title }] };
    const file = writeAssignment(assignment);
    expect(readAssignment(file)).toEqual(assignment);
  });

  it('draws an exam by the blueprint', async () => {
    const { questions } = await resolve({ kind: 'exam' });
    expect(BLOCKS.map((block) => questions.filter((key) => isInBlock(block, key)).length)).toEqual(
      BLOCKS.map(sizeOf),
    );
  });

  it.each([
    { kind: 'lesson', lesson: 'L99.1' },
    { kind: 'lab', lab: 'later' },
    { kind: 'drill', ticket: 'later' },
    { kind: 'drill', ticket: 'join', drill: 'space-1' },
    { kind: 'case', number: '12345' },
    { kind: 'quiz', module: 'M99' },
    { kind: 'part', part: 'part-later' },
  ])('gives no task for %j', async (choice) => {
    expect(await resolve(choice)).toBeUndefined();
  });
});

it.each([
  { kind: 'lesson', lesson: 'L99.1' },
  { kind: 'lab', lab: 'later' },
  { kind: 'drill', case: 1 },
  { kind: 'quiz', questions: ['M99-Q1'], seed: 1 },
])('the course has no title for the unknown task %j', (task) => {
  expect(titleOf(task)).toBeUndefined();
});

describe('a draft', () => {
  it('refuses a duplicate task, and more tasks than the limit', () => {
    expect(withTask(draftOf(lesson(1)), lesson(1))).toBe('duplicate');
    const full = draftOf(...Array.from({ length: ASSIGNMENT_LIMITS.tasks }, (_, at) => lesson(at)));
    expect(withTask(full, lesson(99))).toBe('full');
  });

  it('gives a new task an unused id', () => {
    const draft = draftOf(lesson(1), lesson(2));
    const { tasks } = withTask({ ...draft, tasks: draft.tasks.slice(1) }, lesson(3));
    expect(new Set(tasks.map(({ id }) => id)).size).toBe(2);
  });

  it('is frozen in the chosen order, with an id that the file keeps', () => {
    const draft = draftOf(lesson(1), lesson(2), lesson(3));
    expect(withMovedTask(draft, 0, -1)).toBe(draft);
    const frozen = finalizeDraft(withMovedTask(draft, 2, 1), 1000);
    expect(frozen.tasks.map(({ id, lesson }) => `${id} ${lesson}`)).toEqual([
      't1 L1.1',
      't2 L1.3',
      't3 L1.2',
    ]);
    expect(assignmentId(readAssignment(writeAssignment(frozen)))).toBe(assignmentId(frozen));
  });

  it('is not frozen if its file would have too many bytes', () => {
    const exercise = (letter: string) => ({ kind: 'exercise', title: letter, file: letter.repeat(600_000) });
    expect(finalizeDraft(draftOf(exercise('ä'), exercise('ö')), 1)).toMatchObject({ problem: 'too-large' });
  });

  it('is stored without a title, and damage is recognized', () => {
    const draft = { ...draftOf(lesson(1)), title: '' };
    expect(parseDraft(JSON.stringify(draft))).toEqual(draft);
    expect(parseDraft(JSON.stringify(draft).slice(0, -9))).toBeUndefined();
  });
});
