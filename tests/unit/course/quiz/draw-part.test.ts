import { expect, it } from 'vitest';
import { drawPartQuiz } from '#course/quiz/draw-part.ts';
import { idOfKey, isPictureKey } from '#course/quiz/key.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { factsOfKey, familyOfKey } from '#course/quiz/pictures/entry.ts';
import { localBank } from '#site/quizzes/bank.ts';

const bank = localBank('en', 'M5');
const LESSONS = [...new Set(bank.map(({ variants }) => variants[0].lesson))].toSorted();
const entry = (id, family, lesson, levels = [1, 2, 3]) => ({ id, family, lesson, levels, only: {} });
const ENTRIES = [
  entry('M5-P1', 'pool', LESSONS[0]),
  entry('M5-P2', 'pool', LESSONS[1]),
  entry('M5-P3', 'snapshots', LESSONS[1], [2]),
  entry('M5-P4', 'output', LESSONS[0]),
  entry('M5-P5', 'ceph', LESSONS[0], []),
  entry('M7-P1', 'quorum', 'L7.3'),
];
const level = (number) => Array.from({ length: 50 }, (_, at) => ({ level: number, at }));
const casesOf = async () => ({ 1: level(1), 2: level(2), 3: level(3) });
const levelOf = (key) => factsOfKey(key, { schema: { safeParse: (data) => ({ data }) } }).level;
const draw = (entries, seed) => drawPartQuiz({ bank, entries, casesOf }, LESSONS, seed, 8);
const rounds = await Promise.all(Array.from({ length: 60 }, (_, seed) => draw(ENTRIES, seed - 30)));

it('asks three pictures of different families among eight questions, in the order of the lessons', () => {
  const questions = byKey(bank);
  for (const keys of rounds) {
    expect(new Set(keys).size).toBe(8);
    expect(keys.filter(isPictureKey).map(familyOfKey).toSorted()).toEqual(['output', 'pool', 'snapshots']);
    const lessons = keys.map(
      (key) => (questions.get(key) ?? ENTRIES.find(({ id }) => id === idOfKey(key))).lesson,
    );
    expect(lessons).toEqual(lessons.toSorted());
  }
});

it('keeps to the levels of an entry, and rarely asks the third', () => {
  const levelsOf = (id) =>
    rounds
      .flat()
      .filter((key) => idOfKey(key) === id)
      .map(levelOf);
  expect(new Set(levelsOf('M5-P3'))).toEqual(new Set([2]));
  expect(new Set(levelsOf('M5-P4'))).toEqual(new Set([1, 2, 3]));
  expect(levelsOf('M5-P4').filter((one) => one === 3).length).toBeLessThan(rounds.length / 4);
});

it.each([
  ['several cases of a single entry', [ENTRIES[0]], 3],
  ['text questions if the part has no pictures', [], 0],
])('fills the quiz with %s', async (_, entries, pictures) => {
  const keys = await draw(entries, 1);
  expect(keys).toHaveLength(8);
  expect(keys.filter(isPictureKey)).toHaveLength(pictures);
});
