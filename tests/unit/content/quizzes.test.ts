import { describe, expect, it } from 'vitest';
import { drawQuiz, MODULE_QUIZ_SIZE } from '#course/quiz/draw.ts';
import { grade, isRightAnswer } from '#course/quiz/grade.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { byKey, instantiate } from '#course/quiz/local-bank.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { topics } from '#course/quiz/tags.ts';
import { TEMPLATES } from '#course/quiz/templates/index.ts';
import { COURSE } from '#site/course/course-map.ts';
import { BANK, localBank, QUESTIONS_IN_LESSONS, retiredBank } from '#site/quizzes/bank.ts';
import { checkQuizFiles, readQuiz } from '#site/quizzes/quiz-files.ts';
import { bankProblems } from '#tools/content/quiz-rules.ts';
import { testSeeds } from '../../seed.ts';

const BANKS = { de: localBank('de'), en: localBank('en') };
const SEEDS = testSeeds(200);

describe.each(['de', 'en'] as const)('the question bank in %s', (lang) => {
  const bank = BANKS[lang];
  const variants = [...byKey(bank).values()];

  it('passes all bank checks', () => expect(bankProblems(bank)).toEqual([]));

  it('accepts the right answer to every variant', () => {
    const rejected = variants.filter((one) => grade(one, rightAnswer(one, lang), lang).verdict !== 'right');
    expect(rejected.map(({ id }) => id)).toEqual([]);
  });

  it('shows no placeholder, id or unrounded number', () => {
    for (const { id, lesson, anchor, watch, output, value, tolerance, typical, ...shown } of variants)
      expect(JSON.stringify(shown), id).not.toMatch(/\{\w+\}|M\d+-Q\d|undefined|NaN|\d[.,]\d{7}/);
  });

  it.each([
    ['longest', (text: string) => text.padEnd(200, '.')],
    ['shortest', () => '.'],
  ])('fails the check when the %s option gives the answer away', (which, change) => {
    const spoil = (one) =>
      one.options
        ? { ...one, options: one.options.map((o) => (o.right ? { ...o, text: change(o.text) } : o)) }
        : one;
    const spoilt = bank.map((question) => ({ ...question, variants: question.variants.map(spoil) }));
    expect(bankProblems(spoilt).join()).toContain(`the ${which} option is right in 100 %`);
  });
});

it('fails the check with too few questions or templates', () => {
  const fixed = BANKS.en.filter(({ variants }) => variants.length === 1);
  expect(bankProblems(fixed).join()).toMatch(/fewer than 200 questions.*fewer than 40 templates/);
});

it('grades a stored answer alike in both languages', () => {
  const english = byKey(BANKS.en);
  for (const [key, question] of byKey(BANKS.de))
    expect(isRightAnswer(english.get(key), rightAnswer(question, 'de')), key).toBe(true);
});

it('uses every template and covers every topic', () => {
  const entries = [...BANK.values()].flat();
  // A retired question keeps its template, so that stored answers can still be graded.
  const retired = checkQuizFiles('content/quizzes/retired').quizzes.flatMap(({ questions }) => questions);
  const used = [...entries, ...retired].flatMap(({ template }) => template ?? []);
  expect(new Set(used)).toEqual(new Set(Object.keys(TEMPLATES)));
  expect(new Set(entries.flatMap((entry) => entry.topics))).toEqual(new Set(topics));
});

it('reaches every variant with some seed', () => {
  for (const question of BANKS.en)
    expect(new Set(SEEDS.map((seed) => instantiate(question, seed))).size, question.id).toBe(
      question.variants.length,
    );
});

it('never reuses the key of a retired question', () => {
  const current = byKey(BANKS.en);
  expect([...byKey(retiredBank('en')).keys()].filter((key) => current.has(key))).toEqual([]);
});

it.each(COURSE.map(({ id }) => id))(
  'the quiz of %s repeats at most a third of the lessons’ checks',
  (module) => {
    const bank = BANKS.en.filter((question) => question.module === module);
    const draws = SEEDS.map((seed) => drawQuiz(bank, seed, MODULE_QUIZ_SIZE).map(idOfKey));
    for (const ids of draws) {
      expect(new Set(ids).size).toBe(MODULE_QUIZ_SIZE);
      expect(ids.filter((id) => QUESTIONS_IN_LESSONS.has(id)).length).toBeLessThanOrEqual(
        MODULE_QUIZ_SIZE / 3,
      );
    }
    expect(new Set(draws.flat()).size).toBe(bank.length);
  },
);

it('reports the line of a YAML syntax error', () => {
  expect(readQuiz('raid', '- id: M4-Q1\n  type: single\n  id: M4-Q2\n')).toEqual({
    problem: 'content/quizzes/raid.yaml: this is no YAML: line 3: Map keys must be unique',
  });
});

it.each(['de', 'en'])(
  'explains an option differently where it is right and where it is wrong (%s)',
  (lang) => {
    for (const { id, variants } of localBank(lang)) {
      const options = variants.flatMap((variant) => variant.options ?? []);
      const reasons = options.filter(({ right }) => right).map(({ why }) => why);
      const reused = options.filter(({ right, why }) => !right && reasons.includes(why));
      expect(reused, id).toEqual([]);
    }
  },
);
