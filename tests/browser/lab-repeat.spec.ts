import { expect } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { test } from './support/test.ts';

const RECORD = JSON.stringify({
  format: 'quorate-record',
  version: 1,
  sections: {
    labs: { 'first-hour': { at: 1, value: { finishedAt: 1, hints: 0, solutions: 0 } } },
    lessons: { 'L0.1': { at: 2, value: true } },
  },
});
const ADDS = /This lab adds a second Corosync link/;

test('after "Build a cluster", a lab that repeats it says what it adds and offers to go on', async ({
  page,
}) => {
  const lesson = '/en/clustering/what-a-cluster-is/';
  const offer = page.locator('.lab-link');
  const note = page.locator('.lab-repeat');
  await page.goto(lesson);
  await expect(offer.getByText(ADDS)).toBeHidden();

  await page.evaluate((text) => localStorage.setItem('quorate.record /', text), RECORD);
  await page.reload();
  await expect(offer.getByText(ADDS)).toBeVisible();
  await offer.getByRole('link').click();
  await expect(note).toContainText(ADDS);
  await expect(page.locator('.lab .guide-task')).toBeVisible();
  // The learner came from the lesson's end, even if it is not marked as read.
  await expect(note.getByRole('link', { name: /^Continue: / })).toHaveAttribute(
    'href',
    /\/en\/clustering\/live-migration\/$/,
  );
  await expectNoViolations(page, { within: '.lab-repeat' });

  await page.goto(lesson);
  await expect(offer.getByText(ADDS)).toBeVisible();
  await expect(offer.locator('.lab-status')).toBeHidden();
});
