import { expect, it } from 'vitest';
import { evidenceOf } from '#course/advice/evidence.ts';
import { pictureEntries } from '#site/quizzes/pictures.ts';
import { course, quiz, recordOf, score } from './learners.ts';

const [{ id, lesson }] = pictureEntries('en');

it('counts a picture question in a lesson for that lesson', () => {
  const evidence = evidenceOf(recordOf([['answers', id, { isRight: true }]]), course);
  expect(evidence).toMatchObject([{ source: 'check', lesson, score: 1 }]);
});

it('does not take a picture answer for a part of a module quiz’s score', () => {
  const { slug } = course.modules.find(({ lessons }) => lessons.some((one) => one.id === lesson));
  const scoresOf = (entries) =>
    evidenceOf(recordOf(entries), course).filter(({ source }) => source === 'score');
  expect(scoresOf([score(slug, 5), ...quiz([id], true)])).toEqual(scoresOf([score(slug, 5)]));
});
