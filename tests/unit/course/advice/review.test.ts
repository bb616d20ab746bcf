import { expect, it } from 'vitest';
import { lessonsToRepeat, moduleLevel } from '#course/advice/levels.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';

const MODULE = { slug: 'raid', lessons: ['L4.1', 'L4.2'].map((id) => ({ id, labs: [] })) };
const READ = withEntry(EMPTY_PROGRESS, 'lessons', 'L4.1', true, 1);
const withQuiz = (right) => withEntry(READ, 'scores', 'raid', { right, total: 8 }, 1);
const result = (source, lesson, isDone, weight = 1) => ({
  source,
  id: lesson,
  lesson,
  atMs: 1,
  weight,
  score: Number(isDone),
  isDone,
  flaws: [],
});

it.each([
  [
    'nothing about an unopened module after one drill',
    EMPTY_PROGRESS,
    [result('drill', 'L4.1', true, 3)],
    [],
  ],
  ['nothing about mistakes on an unread lesson', READ, [result('placement', 'L4.2', false, 3)], []],
  ['which lesson to repeat after one wrong answer', READ, [result('check', 'L4.1', false)], ['L4.1']],
  [
    'nothing about a lesson when only a quiz’s total is known',
    withQuiz(2),
    [result('score', 'L4.1', false, 8)],
    [],
  ],
  ['nothing after a passed quiz', withQuiz(8), [result('score', 'L4.1', true, 8)], []],
])('the progress page says %s', (_, record, evidence, review) => {
  expect(lessonsToRepeat(record, moduleLevel(MODULE, evidence))).toEqual(review);
});
