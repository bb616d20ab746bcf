import { describe, expect, it } from 'vitest';
import { drawExam } from '#course/exam/draw.ts';
import { TASKS } from '#course/exam/tasks.ts';
import { startRound } from '#course/quiz/round.ts';
import { toSavedRound } from '#course/quiz/saved-round.ts';
import { COURSE } from '#site/course/course-map.ts';
import {
  assess,
  bank,
  drill,
  HOUR,
  idsIn,
  LABS,
  LESSONS,
  lab,
  PASS,
  questions,
  quiz,
  read,
  score,
} from './learners.ts';

/** The first drawn exam that asks about both lessons that the tests miss on purpose. */
const EXAM_KEYS = Array.from({ length: 20 }, (_, seed) => drawExam(bank, seed + 1)).find((keys) =>
  ['L6.3', 'L6.4'].every((lesson) => keys.some((key) => questions.get(key).lesson === lesson)),
);

function exam(
  isMissed: (lesson: string) => boolean,
  met: readonly string[] | null = TASKS,
  incidents = undefined,
) {
  const keys = EXAM_KEYS;
  const result = { finishedAt: HOUR, met, isRight: { downtimeS: true, lostS: true } };
  const attempt = {
    version: incidents ? 2 : 1,
    startedAt: 1,
    seed: 1,
    questions: keys,
    answers: Object.fromEntries(keys.map((key) => [key, { kind: 'choice', chosen: [0] }])),
    flagged: [],
    at: 0,
    written: { finishedAt: HOUR, missed: keys.filter((key) => isMissed(questions.get(key).lesson)) },
    practical: met ? { seed: 1, reports: { downtimeS: '', lostS: '' }, result, incidents } : undefined,
  };
  return ['exams', '1', attempt];
}

it('assesses nothing for a newcomer, or from unknown ids', () => {
  const levels = assess([['answers', 'constructor', { isRight: false }], lab('gone')]);
  expect(levels.map(({ level }) => level)).toEqual(COURSE.map(() => 'unassessed'));
});

it('credits an exam taken without any lessons, and lists the missed lessons as gaps', () => {
  const levels = assess([exam((lesson) => lesson === 'L6.3' || lesson === 'L6.4'), PASS]);
  expect([levels[2].level, levels[7].level]).toEqual(['good', 'good']);
  expect(levels.flatMap(({ gaps }) => gaps).toSorted()).toEqual(['L6.3', 'L6.4']);
});

describe('a level', () => {
  const levelOf = (...sessions) => assess(...sessions)[7].level;
  const ids = idsIn('L7.4', 'L7.1');
  const [early, late] = [ids.slice(0, 5), ids.slice(5, 10)];

  it('needs more than reading, two answers or copied labs', () => {
    expect(levelOf(read(...LESSONS))).toBe('unassessed');
    expect(levelOf(quiz(ids.slice(0, 2), false))).toBe('unassessed');
    expect(levelOf(LABS.map((id) => lab(id, { solutions: 1 })))).toBe('unassessed');
    expect(levelOf(LABS.map((id) => lab(id)))).toBe('good');
  });

  it('weighs recent evidence more heavily', () => {
    expect(levelOf(quiz(early, false), quiz(late, true))).toBe('fair');
    expect(levelOf(quiz(early, true), quiz(late, false))).toBe('weak');
    expect(levelOf(quiz(early, false), quiz(early, true))).toBe('good');
  });

  it('is not good after trying every option of the checks', () => {
    expect(levelOf(ids.map((id) => ['answers', id, { isRight: true, wasMissed: true }]))).toBe('fair');
  });

  it.each([
    ['good', {}],
    ['good', { isUnaided: undefined, isCauseRight: undefined }],
    ['fair', { isUnaided: false }],
    ['fair', { isCauseRight: false }],
    ['weak', { isUnaided: false, isCauseRight: false }],
    ['weak', { isHarmless: false }],
    ['weak', { isSolved: false }],
  ])('is %s after a drill with %o', (level, result) => {
    expect(levelOf([drill('reboot-1', result)])).toBe(level);
  });

  it('is not good while a drill result records harm', () => {
    expect(levelOf([drill('reboot-1', { isHarmless: false })], quiz(ids, true))).toBe('fair');
  });

  it('includes the incidents and unfinished tasks of the exam', () => {
    const result = { isSolved: true, isHarmless: false, isCauseRight: true, answer: 'a', finishedAt: HOUR };
    const met = TASKS.filter((task) => task !== 'qdevice');
    const incidents = [
      { drill: 'third-vote-1', variant: 0, result },
      { drill: 'reboot-1', variant: 0 },
    ];
    expect(assess([exam(() => false, met, incidents), PASS])[7]).toMatchObject({
      level: 'fair',
      gaps: ['L7.3'],
    });
  });

  it('reads the rounds and scores of released versions, also of the mixed quiz', () => {
    const given = Object.fromEntries(early.map((id) => [id, { kind: 'choice', chosen: [0] }]));
    const round = toSavedRound({ ...startRound(early, 1), at: 5, given, missed: early });
    expect(levelOf([['quizzes', 'mixed', round]])).toBe('weak');
    const levels = assess([score('zfs-limits', 2), score('ceph', 9)]);
    expect([levels[6].level, levels[10].level]).toEqual(['weak', 'good']);
  });
});
