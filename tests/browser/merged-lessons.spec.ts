/** A learner of an earlier release comes back to a page that has been merged into another. */
import { expect } from '@playwright/test';
import { test } from './support/test.ts';
import { waitForWidget } from './support/widgets.ts';

test('an old link opens its widget in the successor, where the old progress counts', async ({ page }) => {
  const fragment = '#rebuild-risk?rebuild-risk=layout:raidz2,disks:8,tb:12,used:30,ure:14,clustered:0';
  await page.goto('/en/glossary/');
  await page.evaluate(() =>
    localStorage.setItem('quorate.progress', JSON.stringify({ version: 1, read: ['L4.3'], last: 'L4.3' })),
  );
  await page.goto(`/en/raid/rebuild/${fragment}`);
  await expect(page).toHaveURL(`/en/raid/write-hole/${fragment}`);
  await expect(await waitForWidget(page, 'rebuild-risk')).toBeInViewport();
  await expect(page.locator('[data-mark-read] button')).toHaveText(/unread/);
  await page.goBack();
  await expect(page).toHaveURL('/en/glossary/');

  await page.goto('/availability/mttr/#l2-4');
  await expect(page).toHaveURL(/\/labs\/l2-4\//);

  await page.goto('/quiz/');
  await expect(page).toHaveURL('/practice/#quiz');
  await expect(page.locator('.part-quizzes')).toBeInViewport();
  await page.goto('/en/quiz/#?quiz=part:2');
  await expect(page).toHaveURL('/en/practice/#?quiz=part:2');
});
