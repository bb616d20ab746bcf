import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkBank, variantOf } from '#course/quiz/bank.ts';
import { localQuestion } from '#course/quiz/local-question.ts';
import { COURSE, LESSONS } from '#site/course/course-map.ts';
import { readQuiz } from '#site/quizzes/quiz-files.ts';
import { nodesOf, readPage, textOf } from '#tools/content/lesson-page.ts';
import { docExample } from '../support/doc-examples.ts';

it.each(['de', 'en'] as const)('the question in the manual can be asked (%s)', (lang) => {
  const text = docExample('docs/authoring/questions.md', 'content/quizzes/clustering.yaml');
  const plan = { modules: COURSE, lessons: LESSONS.map(({ id }) => id) };
  const { quizzes, problems } = checkBank([readQuiz('clustering', text)], plan);
  expect(problems).toEqual([]);

  const question = localQuestion(variantOf(quizzes[0].questions[0], undefined, 0), lang);
  expect(question.options.map(({ right }) => Boolean(right))).toEqual([true, false]);
  const anchors = nodesOf(readPage(lang, 'clustering/quorum').tree, ['heading']).map(
    (heading) => `#${textOf(lang, heading).trim().toLowerCase().replace(':', '').replaceAll(' ', '-')}`,
  );
  expect(anchors).toContain(question.anchor);
});

it('the picture question in the manual is one of the bank', () => {
  const file = 'content/quizzes/pictures/pool.yaml';
  const [example] = readQuiz('pool', docExample('docs/authoring/questions.md', file)).data;
  expect(readQuiz('pool', readFileSync(file, 'utf8')).data).toContainEqual(example);
});
