import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import {
  answerQuestion,
  answerQuiz,
  compose,
  handIn,
  quizOf,
  share,
  tasksOf,
} from '../support/assignment.ts';
import { button, press } from '../support/buttons.ts';
import { test } from '../support/test.ts';

const TITLE = 'Day 1 <img src=x>';

test('an assignment is composed, worked through and handed in by keyboard', async ({ page }) => {
  await page.goto('/en/trainer/assignment/');
  await compose(page, TITLE, [['Quiz', { 'Part of the course': 'M2' }], ['Lesson'], ['Drill'], ['Exam']]);
  await press(page, /^Move down: Quiz/);
  await expect(button(page, /^Move down: Quiz/)).toBeFocused();
  await press(page, /^Remove: .*case/);
  await press(page, 'Remove the task');
  await expect(button(page, 'Remove: Written exam')).toBeFocused();
  await page.reload();
  await expect(tasksOf(page)).toHaveText([/Lesson/, /Quiz/, /Exam/]);
  await expectNoViolations(page, { state: 'composer' });
  const { link, file } = await share(page);
  await expect(page.getByRole('dialog')).toContainText('opens only on this computer');

  await page.goto(link.slice(0, -40));
  await expect(page.getByText('The link is damaged or incomplete')).toBeVisible();
  await page.goto(link);
  await expect(page.getByRole('heading', { name: TITLE })).toBeVisible();
  await page.getByRole('checkbox', { name: /^Read/ }).press('Space');
  await page.getByRole('link', { name: /^Start: Quiz/ }).press('Enter');
  const [first, ...others] = quizOf(file);
  await answerQuestion(page, first, false);
  await page.reload();
  await expect(page.locator('form.question')).toHaveAttribute('data-verdict', 'wrong');
  await press(page, 'Next question');
  await answerQuiz(page, others, others.length - 1);
  await expect(tasksOf(page).nth(1)).toHaveText(/1 of \d+ correct\. To pass.*Not passed$/);
  await expect(page.getByText('You have not passed task 2.')).toBeVisible();
  await expect(page.getByText('Task 3 is unfinished')).toBeVisible();

  await page.getByRole('link', { name: 'Start: Written exam' }).press('Enter');
  await press(page, 'Submit');
  await press(page, 'Submit now');
  await expect(page.getByText('0 of 40 correct')).toBeVisible();
  await expect(page.getByText(/^To pass, you need \d+\s% overall and \d+\s%/)).toBeVisible();
  await page.goBack();
  const saved = await handIn(page, 'Jürgen');
  expect(saved.name).toBe('quorate-hand-in-day-1-img-src-x-jürgen.json');
  const { work } = JSON.parse(String(saved.buffer));
  expect(work.t1).toEqual({ isRead: true });
  expect(Object.keys(work.t2.answers)).toEqual(quizOf(file).map(({ id }) => id));
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await expectNoViolations(page, { state: 'assignment' });

  await press(page, 'All assignments');
  await page.locator('input[type=file]').setInputFiles([saved, file]);
  await expect(page.getByText('This is a hand-in.')).toBeVisible();
  await expect(page.getByText('You have opened this assignment before.')).toBeVisible();
  await press(page, TITLE);
  await press(page, 'Remove this assignment');
  await press(page, 'Remove');
  await expect(page.getByText('You have no assignments yet.')).toBeVisible();
});
