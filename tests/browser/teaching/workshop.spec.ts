import { expect } from '@playwright/test';
import { slideLayout } from '../../release/support/slide-layout.ts';
import { expectNoViolations } from '../support/accessibility.ts';
import { test } from '../support/test.ts';

test('a trainer prints the workshop with and without solutions', async ({ page, baseURL }) => {
  await page.goto('/en/trainer/');
  await page.locator('main a[href="/en/trainer/workshop/"]').click();
  await expect(page.locator('.workshop [name="print"]')).toBeEnabled();
  await expect(page.locator('[data-address]').first()).toContainText(`${baseURL}/en/assignment/`);
  await expect(page.locator('.sheet-facts').first()).toContainText(
    'Only this computer can open this address.',
  );
  await expect(page.locator('.workshop a:is([href*="/labs/"], [href*="/drills/"])')).toHaveCount(0);
  const shownSolutions = page.locator('.sheet-solution:visible');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.workshop-plan')).toBeVisible();
  await expect(shownSolutions).toHaveCount(0);

  await page.emulateMedia({ media: 'screen' });
  await page.locator('[name="edition"]:checked').press('ArrowDown');
  await expectNoViolations(page);
  await page.emulateMedia({ media: 'print' });
  await expect(shownSolutions.filter({ hasText: 'pvecm qdevice setup' }).first()).toBeVisible();
  await expect(page.locator('.sheet').filter({ hasNot: shownSolutions })).toHaveCount(0);

  const sheets = await page.locator('.sheet').evaluateAll((all) =>
    all.map((sheet) => ({
      title: sheet
        .querySelector('h3')
        .firstChild.textContent.replace(/^.*?: /s, '')
        .trim(),
      task: Number(sheet.querySelector('.sheet-facts b').textContent.match(/\d+/)),
    })),
  );
  await page.emulateMedia({ media: 'screen' });
  await page.locator('a[href*="preset:workshop"]').click();
  const tasks = page.locator('.composer-draft ol > li');
  await expect(tasks).toHaveCount(sheets.length + 1);
  for (const { title, task } of sheets) await expect(tasks.nth(task - 1)).toContainText(title);
});

test('the timetable opens the workshop deck, whose reveals match the notes, with the speaker’s bar fully visible', async ({
  page,
}) => {
  await page.goto('/trainer/workshop/');
  const address = await page.getByRole('link', { name: 'QDevice und Fencing' }).getAttribute('href');
  await page.goto(address.replace('solo', 'speaker'));
  const current = page.locator('.slide[data-place="current"]');
  await expect(page.locator('.stage-bar')).toBeVisible();
  await expect(current).toHaveId('slide-11');
  for (let skipped = 0; skipped < 2; skipped++) await page.keyboard.press('Shift+ArrowRight');
  for (const preset of ['split', 'isolated', 'deviceOff', 'twoOff']) {
    await expect(current.locator(`[data-preset="${preset}"]`)).toHaveAttribute('aria-current', 'true');
    await expect(current.locator('[data-preset]:visible')).toHaveCount(4);
    await page.keyboard.press('PageDown');
  }
  await expect(current).toContainText('Aufgabe 6 Ihres Arbeitsauftrags');
  await page.keyboard.press('Home');
  await expect(current).toContainText('13:30 Live-Demo');
  expect((await page.evaluate(slideLayout, 'current')).problems).toEqual([]);
  for (const width of [1366, 1280, 1024, 800]) {
    await page.setViewportSize({ width, height: 720 });
    for (const part of await page.locator('.stage-bar :is(dl, button)').all())
      await expect(part).toBeInViewport({ ratio: 0.99 });
  }
});
