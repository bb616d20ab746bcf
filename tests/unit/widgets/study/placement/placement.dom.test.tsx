import { expect, it, vi } from 'vitest';
import Placement from '../../../../../src/widgets/study/placement/Placement.tsx';
import { course, MODULES } from '../../../course/advice/learners.ts';
import { LOADING, serveQuestions } from '../../../released/questions.ts';
import { open, press, shown } from '../../explorables/widget-page.ts';
import { prepareRecord } from '../record.ts';

prepareRecord();

const [MODULE] = MODULES;

async function begin(): Promise<void> {
  vi.stubGlobal('fetch', serveQuestions);
  open(<Placement lang="en" course={course} modules={[MODULE]} />);
  press('Start the test');
  await vi.waitFor(() => expect(document.querySelector('legend')).not.toBeNull(), LOADING);
}

it('continues a closed test where it was left, unless its answers are discarded', async () => {
  await begin();
  press('I don’t know', 'Close', 'Continue the test');
  expect(shown('.question-label')).toMatch(/^Question 2 of/);
  press('Close', 'Discard my answers');
  expect(document.activeElement.textContent).toBe('Start the test');
});

it('ends with the score and the weakest lesson', async () => {
  await begin();
  while (document.querySelector('form')) press('I don’t know');
  expect(document.activeElement.textContent).toMatch(/^0 of \d+ correct$/);
  const titles = course.path.steps.filter(({ id }) => MODULE.lessons.includes(id)).map(({ label }) => label);
  expect(titles).toContain(document.querySelector('.quiz-weakest a').textContent);
});
