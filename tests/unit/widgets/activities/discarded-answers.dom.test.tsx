/** The answers in a paper lab and in a written exam are not discarded or closed without a question. */
import { expect, it, vi } from 'vitest';
import { byKey } from '#course/quiz/local-bank.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { AssignedExam } from '#widgets/activities/assignment/learner/questions/AssignedExam.tsx';
import PaperLab from '#widgets/activities/lab/PaperLab.tsx';
import { press } from '../../support/dom.ts';
import { inLanguage } from '../../support/language.ts';
import { agree, decline } from '../../support/question.ts';
import { open } from '../explorables/widget-page.ts';
import { prepareProgress } from '../study/saved-progress.ts';

prepareProgress();

const QUESTIONS = [...byKey(localBank('en', 'M3')).values()].slice(0, 2);

it('asks before a paper lab starts over', async () => {
  const steps = QUESTIONS.map((question, at) => ({
    id: `step-${at}`,
    title: 'Count',
    task: 'Count the votes.',
    hints: [],
    questions: [question],
  }));
  const store = { key: 'votes', saved() {}, report() {}, read: () => ({ step: 'step-1' }), write: vi.fn() };
  open(<PaperLab lang="en" id="votes" name="votes" goal="Votes" lesson={{}} steps={steps} store={store} />);
  const restart = () => press('Start over');
  restart();
  await decline();
  expect(store.write).not.toHaveBeenCalled();
  restart();
  await agree();
  expect(store.write).toHaveBeenCalledOnce();
});

it('asks before a written exam is submitted, and keeps its answers', async () => {
  const keys = QUESTIONS.map(({ id }) => id);
  const answers = { [keys[0]]: { kind: 'choice', chosen: [0] } };
  let work = { at: 1, answers, flagged: [] };
  const change = (edit) => {
    work = edit(work);
  };
  const sheet = {
    keys,
    questions: new Map(QUESTIONS.map((one) => [one.id, one])),
    seed: 1,
    backHref: '#',
    work,
    change,
  };
  open(inLanguage('en', <AssignedExam {...sheet} />));
  press('Submit');
  await decline();
  expect(work.isFinished).toBeUndefined();
  press('Submit');
  await agree();
  expect(work).toMatchObject({ isFinished: true, answers });
});
