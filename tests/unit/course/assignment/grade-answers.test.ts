import { describe, expect, it } from 'vitest';
import { BLOCKS, isInBlock } from '#course/exam/blueprint.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { builtPictureQuestion, pictureEntries } from '#site/quizzes/pictures.ts';
import { allLabs } from '../../labs/all-labs.ts';
import { grade, labTask, statuses } from './grading.ts';

const WRONG = { answer: { kind: 'choice', chosen: [99] } };

const questionsOf = (module: string, count: number) =>
  localBank('en', module)
    .slice(0, count)
    .map(({ variants }) => variants[0]);
const taskOf = (kind: string, questions) => ({ kind, seed: 1, questions: questions.map(({ id }) => id) });
const correctWork = (questions) => ({
  answers: Object.fromEntries(questions.map((one) => [one.id, { answer: rightAnswer(one, 'en') }])),
});

describe('a quiz', () => {
  const questions = [...questionsOf('M0', 2), ...questionsOf('M4', 8)];
  const quiz = taskOf('quiz', questions);

  it('is passed from 70 %, and an unanswered question earns nothing', async () => {
    const wrong = { answers: { ...correctWork(questions.slice(0, 6)).answers, [questions[6].id]: WRONG } };
    const results = await grade(quiz, correctWork(questions.slice(0, 7)), wrong, {});
    expect(statuses(results)).toEqual(['passed', 'not-passed', 'not-begun']);
    expect(results[1].items.slice(5, 8)).toEqual([
      { id: questions[5].id, text: questions[5].question, isMet: true },
      { id: questions[6].id, text: questions[6].question, isMet: false },
      { id: questions[7].id, text: questions[7].question, isMet: false, isUnreached: true },
    ]);
  });

  it('grades the picture questions of a part’s quiz', async () => {
    const pictures = pictureEntries('en')
      .slice(0, 3)
      .map(({ example }) => builtPictureQuestion(example, 'en'));
    const results = await grade(
      taskOf('quiz', pictures),
      correctWork(pictures),
      correctWork(pictures.slice(1)),
    );
    expect(statuses(results)).toEqual(['passed', 'not-passed']);
  });

  it('reports a wrong option or number, but no other typed text', async () => {
    const choice = questions.find(({ type }) => type === 'single');
    const numeric = questionsOf('M2', 30).find(({ type }) => type === 'numeric');
    const at = choice.options.findIndex(({ right }) => !right);
    const workOf = (typed: string) => ({
      answers: {
        [choice.id]: { answer: { kind: 'choice', chosen: [at] } },
        [numeric.id]: { answer: { kind: 'number', typed } },
      },
    });
    const task = taskOf('quiz', [choice, numeric]);
    const results = await grade(task, workOf('-1,5'), workOf('[1](https://example.org)'));
    expect(results.map(({ items }) => items.map(({ wrongAnswer }) => wrongAnswer))).toEqual([
      [choice.options[at].text, '-1,5'],
      [choice.options[at].text, undefined],
    ]);
  });

  it('skips unknown questions and adds a note', async () => {
    const unknown = ['M4-Q999', 'M99-Q1', '../other'];
    const [some] = await grade(
      { ...quiz, questions: [...quiz.questions, ...unknown] },
      correctWork(questions),
    );
    expect(some).toMatchObject({ status: 'passed', note: { reason: 'unknown-questions', count: 3 } });
    expect(some.items).toHaveLength(10);
    const [all] = await grade({ ...quiz, questions: unknown }, correctWork(questions));
    expect(all).toMatchObject({ status: 'cannot-tell', note: { reason: 'unknown-task' } });
  });
});

it('fails an exam draw that misses a core block', async () => {
  const questions = [...questionsOf('M1', 8), ...questionsOf('M6', 2)];
  const outsideShortCourse = questions.filter(
    ({ id }) => !BLOCKS.some((block) => block.isCore && isInBlock(block, id)),
  );
  const results = await grade(
    taskOf('exam', questions),
    correctWork(questions),
    correctWork(outsideShortCourse),
  );
  expect(statuses(results)).toEqual(['passed', 'not-passed']);
});

it.each(allLabs.filter(({ start }) => !start))(
  'passes the paper lab $id only with all its answers',
  async (lab) => {
    const { answers } = correctWork(
      lab.steps.flatMap(({ id, questions }) =>
        questions.map((one) => ({ ...one.ask(), id: `${id}/${one.id}` })),
      ),
    );
    const oneWrong = { answers: { ...answers, [Object.keys(answers)[0]]: WRONG } };
    const results = await grade(labTask(lab), { answers }, oneWrong, {});
    expect(statuses(results)).toEqual(['passed', 'not-passed', 'not-begun']);
  },
);

it('marks a read lesson as reported instead of grading it', async () => {
  const results = await grade({ kind: 'lesson', lesson: 'L1.1' }, { isRead: true }, {});
  expect(statuses(results)).toEqual(['reported', 'not-begun']);
});
