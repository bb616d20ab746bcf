/** The incidents of the practical exam, and the certificate that follows them. */
import { expect, type Page } from '@playwright/test';
import { expectAccessibleAndFitsPhone, expectNoViolations } from './support/accessibility.ts';
import { button, press } from './support/buttons.ts';
import { examBeforeLastIncident } from './support/exam.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { enterLine } from './support/terminal.ts';
import { test } from './support/test.ts';

async function submit(page: Page, cause: string): Promise<void> {
  await press(page, 'Submit');
  await press(page, 'Submit now');
  await expect(page.getByRole('heading', { name: 'What was the cause?' })).toBeFocused();
  await page.getByRole('radio', { name: cause }).press('Space');
  await press(page, 'Answer and show the debrief');
}

async function printedPages(page: Page): Promise<number> {
  const pdf = await page.pdf({ preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/Type\s*\/Page\b/g).length;
}

async function open(page: Page, file: string): Promise<void> {
  await page.context().addInitScript((record) => {
    localStorage.setItem('quorate-terminal', 'plain');
    if (!localStorage.getItem('quorate.record /')) localStorage.setItem('quorate.record /', record);
  }, file);
  await page.goto('/en/exam/final/');
}

test('an incident cannot be undone, and a retry after failing gets a different one', async ({
  page,
  context,
}) => {
  await open(page, examBeforeLastIncident().file);
  await press(page, 'Start incident 2');
  await expect(page.locator('.drill-ticket h2')).toBeFocused();
  const title = await page.locator('.drill-ticket h2').innerText();
  await page.locator('.wb-menu > button').press('Enter');
  await expect(
    page.getByRole('button', { name: /Undo|Reset|Help:|Copy link|Give up|Look it up/ }),
  ).toHaveCount(0);
  await expect(page.locator('.term-report, [type=range]')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expectAccessibleAndFitsPhone(page, '.wb-toolbar, [data-pane=guide]');
  await enterLine(page, 'echo first-$((6*7))');
  await expect(page.locator('.term-panel')).toContainText('first-42');

  const other = await context.newPage();
  await other.goto('/en/exam/final/');
  await expect(other.locator('.term-panel')).toContainText('first-42');
  await enterLine(other, 'echo second-$((6*7))');
  await expect(other.locator('.term-panel')).toContainText('second-42');
  await expect(page.locator('.term-entry')).toHaveCount(0);
  await press(page, 'Continue here');
  await expect(page.locator('.term-panel')).toContainText('second-42');
  await expect(button(other, 'Continue here')).toBeVisible();
  await other.close();

  await submit(page, 'I do not know.');
  await page.reload();
  await expect(page.getByText('Not passed. You can try again')).toBeVisible();
  await press(page, 'Continue to the overview');
  await expect(page.locator('.exam-incidents')).toContainText('1 of 2 passed');
  await expectAccessibleAndFitsPhone(page, 'main');
  await press(page, 'Repeat with a new incident');
  await expect(page.locator('.drill-ticket h2')).toBeFocused();
  await expect(page.locator('.drill-ticket h2')).not.toHaveText(title);
});

test.describe('with print', () => {
  test.use({ sharesContext: false });

  test('the second incident ends in a certificate of one page', async ({ page }) => {
    const complaints = collectPageErrors(page);
    const { file, fix, cause } = examBeforeLastIncident();
    await open(page, file);
    await press(page, 'Start incident 2');
    await expect(page.locator('.drill-ticket h2')).toBeFocused();
    await page.getByRole('tab', { name: fix.host }).press('Enter');
    await enterLine(page, fix.text);
    await press(page, 'Wait 60 s');
    await expect(page.locator('.guide-goals [data-met=false]')).toHaveCount(0);
    await submit(page, cause);
    await expect(page.getByText('You have passed this incident')).toBeVisible();
    await expectNoViolations(page, { within: '[data-pane=guide]' });
    await press(page, 'Continue to the overview');
    await expect(page.getByRole('heading', { name: 'You have passed the exam' })).toBeFocused();
    await page.getByLabel('Name on the certificate').fill('W'.repeat(80));
    await expect(page.locator('.certificate').getByText('fixed', { exact: true })).toHaveCount(2);
    await expectAccessibleAndFitsPhone(page, 'main');
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator('body').innerText()).toBe(await page.locator('.certificate').innerText());
    expect(await printedPages(page)).toBe(1);
    await page.goto('/exam/final/');
    await expect(page.locator('.certificate')).toBeVisible();
    expect(await printedPages(page)).toBe(1);
    expect(complaints).toEqual([]);
  });
});
