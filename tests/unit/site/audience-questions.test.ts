import lists from 'virtual:exercise-demo-lists';
import { describe, expect, it } from 'vitest';
import { planOfDeck } from '#course/demo/plan.ts';
import { QUESTION_SLIDES } from '#presenter/slides.ts';
import { audienceQuestion, audienceQuestions, demoQuestion } from '#site/presenter/audience-questions.ts';
import { readQuestions } from '#site/presenter/question-file.ts';
import { downtimeAnswers } from '#widgets/study/bet/downtime-ranges.ts';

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

it('the decks know the slide of each question', () => {
  expect(QUESTION_SLIDES).toEqual(readQuestions().map(({ slide }) => slide));
});

describe.each(['de', 'en'] as const)('the questions for the audience (%s)', (lang) => {
  it('are six, each with four answers of which one is right', async () => {
    const questions = await audienceQuestions(lang);
    expect(questions.map(({ right }) => right).join('')).toBe('CBCADB');
    for (const { answers } of questions) expect(new Set(answers).size).toBe(4);
  });

  it('are numbered in their order, also in the demo', async () => {
    const questions = await audienceQuestions(lang);
    expect(questions.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(demoQuestion(lang).hint).toMatch(/^(Frage|Question) 5: /);
  });

  it('ask of the pool what its picture decides: the one disk that must not fail', async () => {
    const { prompt, answers, right } = await audienceQuestion('pool', lang);
    expect(prompt).toMatch(/Disk darf jetzt nicht ausfallen|disk must not fail next/);
    expect(answers['ABCD'.indexOf(right)]).toBe('sdd');
  });

  it('include one before a step that the webinar’s demo shows', () => {
    expect(demoQuestion(lang)).toMatchObject({ step: 'plug', right: 'D' });
    expect(planOfDeck('webinar', lists).steps).toContain('plug');
  });
});
