import { expect, it } from 'vitest';
import { byKey } from '#course/quiz/local-bank.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { AssignedQuiz } from '#widgets/activities/assignment/learner/questions/AssignedQuiz.tsx';
import { inLanguage } from '../../support/language.ts';
import { open, shown } from '../explorables/widget-page.ts';

const questions = byKey(localBank('en', 'M3'));
const keys = [...questions.keys()].slice(0, 2);
const sheet = { keys, questions, seed: 1, backHref: '#', change: () => undefined };

it('states the pass mark with the first question only', () => {
  open(inLanguage('en', <AssignedQuiz {...sheet} work={{ at: 0, answers: {} }} />));
  expect(shown('legend')).toMatch(/To pass, you need \d+ %/);
  expect(document.activeElement.localName).toBe('legend');
  open(
    inLanguage(
      'en',
      <AssignedQuiz {...sheet} work={{ at: 1, answers: { [keys[0]]: { kind: 'choice', chosen: [0] } } }} />,
    ),
  );
  expect(shown('legend')).not.toContain('To pass');
});
