import { expect, it } from 'vitest';
import { questionFragment, questionInFragment } from '#presenter/audience/question-link.ts';
import { questionNumberOf } from '#presenter/custom/questions.ts';

it.each(['M1-Q1', 'M4-Q2@2~3', 'M5-P1~pool~{"failed":["sda","sdb"]}'])('a link keeps the key %s', (key) => {
  expect(questionInFragment(questionFragment({ key, number: 2 }))).toEqual({ key, number: 2 });
});

it.each([
  ['', undefined],
  ['#pool', undefined],
  ['#question?question=number:2', 'damaged'],
  ['#question?question=number:2,ke', 'damaged'],
  ['#question?question=number:x,key:M1-Q1', 'damaged'],
])('the fragment %j is read as %s', (hash, expected) => {
  expect(questionInFragment(hash)).toBe(expected);
});

it.each([
  ['slide-6', [1, 2]],
  ['slide-question-pool', [7, 8]],
])('beside %s, a deck’s own questions are numbered %j', (id, numbers) => {
  const slides = [
    { kind: 'question', id: 'a' },
    { kind: 'course', id },
    { kind: 'question', id: 'b' },
  ];
  expect(['a', 'b'].map((own) => questionNumberOf(slides, own))).toEqual(numbers);
});
