import lists from 'virtual:exercise-demo-lists';
import { describe, expect, it } from 'vitest';
import { planOfDeck } from '../../../src/course/demo/plan.ts';
import { audienceQuestions, demoQuestion } from '../../../src/site/presenter/audience-questions.ts';
import { downtimeAnswers } from '../../../src/widgets/study/bet/downtime-ranges.ts';

it.each([
  [0, 'A'],
  [29_999, 'A'],
  [30_000, 'B'],
  [120_000, 'C'],
  [599_999, 'C'],
  [600_000, 'D'],
])('a downtime of %i ms settles the bet as %s', (downtimeMs, letter) => {
  expect(downtimeAnswers(downtimeMs, 'en').right).toBe(letter);
});

describe.each(['de', 'en'] as const)('the questions for the audience (%s)', (lang) => {
  it('are six, each with four answers of which one is right', async () => {
    const questions = await audienceQuestions(lang);
    expect(questions.map(({ right }) => right).join('')).toBe('CBCADB');
    for (const { answers } of questions) expect(new Set(answers).size).toBe(4);
  }, 60_000);

  it('include one before a step that the webinar’s demo shows', () => {
    expect(demoQuestion(lang)).toMatchObject({ step: 'plug', right: 'D' });
    expect(planOfDeck('webinar', lists).steps).toContain('plug');
  });
});
