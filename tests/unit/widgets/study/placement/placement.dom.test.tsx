import { expect, it, vi } from 'vitest';
import { lessonsIn } from '#course/progress/learning-path.ts';
import Placement from '#widgets/study/placement/Placement.tsx';
import { PlacementResult } from '#widgets/study/placement/PlacementResult.tsx';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { course, MODULES } from '../../../course/advice/learners.ts';
import { serveQuestions } from '../../../released/questions.ts';
import { press } from '../../../support/dom.ts';
import { inLanguage } from '../../../support/language.ts';
import { agree, decline } from '../../../support/question.ts';
import { open, shown } from '../../explorables/widget-page.ts';
import { prepareProgress } from '../saved-progress.ts';

prepareProgress();

const [MODULE] = MODULES;

async function begin(): Promise<void> {
  vi.stubGlobal('fetch', serveQuestions);
  open(<Placement lang="en" course={course} modules={[MODULE]} />);
  press('Start the test');
  await vi.waitFor(() => expect(document.querySelector('legend')).not.toBeNull());
}

it('continues a closed test where it was left, unless its answers are discarded', async () => {
  await begin();
  press('I don’t know');
  press('Close and continue later');
  press('Continue the test');
  expect(shown('.question-label')).toMatch(/^Question 2 of/);
  press('Close and continue later');
  press('Cancel the test');
  await decline();
  press('Continue the test');
  press('Close and continue later');
  press('Cancel the test');
  await agree();
  expect(document.activeElement.textContent).toBe('Start the test');
});

it('ends with the score and the weakest lesson', async () => {
  await begin();
  while (document.querySelector('form')) press('I don’t know');
  expect(document.activeElement.textContent).toMatch(/^0 of \d+ correct$/);
  const titles = course.path.steps.filter(({ id }) => MODULE.lessons.includes(id)).map(({ label }) => label);
  expect(titles).toContain(document.querySelector('.quiz-weakest a').textContent);
});

it('asks before a new test over a result, which stays if that test is cancelled', async () => {
  await begin();
  while (document.querySelector('form')) press('I don’t know');
  const result = progressStore.get('placement', 'result');
  press('Repeat the test');
  expect(await decline()).toContain('replaces your current one');
  expect(progressStore.get('quizzes', 'placement')).toBeUndefined();
  press('Repeat the test');
  await agree();
  await vi.waitFor(() => press('Close and continue later'));
  press('Cancel the test');
  expect(shown('.quiz-result-title')).toMatch(/^0 of/);
  expect(progressStore.get('placement', 'result')).toEqual(result);
});

it('takes the weakest lesson from the part with the most misses', () => {
  const questionsOf = ({ id }) =>
    Object.keys(course.lessonOf.question).filter((key) => course.lessonOf.question[key] === id);
  const [[first], second] = course.path.parts.map((part) => lessonsIn(course.path, part));
  const wrong = [...questionsOf(first).slice(0, 2), ...second.slice(0, 3).map((one) => questionsOf(one)[0])];
  vi.stubGlobal('fetch', serveQuestions);
  const result = { finishedAt: 1, right: [], wrong, unknown: [], skipped: [] };
  open(inLanguage('en', <PlacementResult course={course} result={result} />));
  expect(shown('.quiz-weakest a')).toBe(second[0].label);
});
