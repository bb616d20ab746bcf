import { act, fireEvent } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import { localBank } from '#site/quizzes/bank.ts';
import Quiz from '#widgets/study/quiz/Quiz.tsx';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { press } from '../../../support/dom.ts';
import { open, shown } from '../../explorables/widget-page.ts';
import { prepareProgress } from '../saved-progress.ts';

prepareProgress();

const MATCH = localBank('en', 'M3').find(({ id }) => id === 'M3-Q1');
const settle = () => act(() => vi.advanceTimersByTimeAsync(100));

/** Opens a quiz of one question. Downloads are cached for the whole process, so each test makes up its own module. */
function openQuiz(module: string, props = {}) {
  const file = JSON.parse(JSON.stringify([MATCH]).replaceAll('M3-Q1', `${module}-Q1`));
  file[0].variants[0].place = { slug: 'stages/single', name: 'One server › Its limits' };
  const download = vi.fn(async () => ({ ok: true, json: async () => file }));
  vi.stubGlobal('fetch', download);
  open(<Quiz lang="en" quiz="stages" modules={[module]} size={1} {...props} />);
  return download;
}

async function answerWrongly(): Promise<void> {
  press(/^Start/);
  await settle();
  await settle();
  for (const list of document.querySelectorAll('select')) fireEvent.change(list, { target: { value: '0' } });
  press('Check answer');
}

it('reports a failed download, and tries it again', async () => {
  openQuiz('M90').mockRejectedValueOnce(new TypeError('Failed to fetch'));
  press(/^Start/);
  await settle();
  expect(shown('.quiz-notice')).toContain('could not be loaded');
  press('Try again');
  await settle();
  await settle();
  expect(shown('legend')).toBe(MATCH.variants[0].question);
});

it('shows a wrong match beside the correct entry', async () => {
  openQuiz('M91');
  await answerWrongly();
  expect(shown('.question')).toMatch(
    /Your choice, incorrect: Down until repaired.*Correct answer: Down for minutes, latest data missing/,
  );
});

it('offers only a retry while the closing quiz is not passed', async () => {
  const lessons = [MATCH.variants[0].lesson];
  progressStore.set('lessons', lessons[0], true);
  openQuiz('M92', { quiz: SHORT_COURSE_QUIZ, lessons });
  await answerWrongly();
  press('Show result');
  expect(shown('.quiz-result-title')).toBe('0 of 1');
  expect(shown('.quiz-score')).toBe('You have not passed yet.');
  expect(shown('.quiz-result')).toContain('To pass');
  expect(shown('.button-primary')).toMatch(/^Retry/);
  expect(document.querySelector('.quiz-result a.button')).toBeNull();
});

it('names the lesson of a miss as the weakest topic, and folds the list of misses', async () => {
  openQuiz('M93');
  await answerWrongly();
  press('Show result');
  expect(shown('.quiz-weakest')).toBe('Your weakest topic: One server');
  expect(document.querySelector('details').open).toBe(false);
  expect(document.activeElement.textContent).toBe('0 of 1');
});

it('keeps a closed round, and continues it from the start screen', async () => {
  openQuiz('M94');
  await answerWrongly();
  press(/^Close/);
  expect(document.activeElement.textContent).toBe('Continue');
  press('Continue');
  expect(document.querySelector('form').dataset.verdict).toBe('wrong');
});

it('says after a retry how many questions are still wrong', async () => {
  openQuiz('M95');
  await answerWrongly();
  press('Show result');
  press('Retry missed questions');
  for (const list of document.querySelectorAll('select')) fireEvent.change(list, { target: { value: '0' } });
  press('Check answer');
  press('Show result');
  expect(shown('.quiz-result')).toContain('One of your answers is still wrong.');
});
