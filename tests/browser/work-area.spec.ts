/** The work area's tabs, the terminal's sizes, and the shortcut between guide and work area. */
import { expect, type Page } from '@playwright/test';
import { button } from './support/buttons.ts';
import { expectNothingClipped } from './support/layout.ts';
import { test } from './support/test.ts';
import { paneTab } from './support/workbench.ts';

const HINT = 'astro-island:not([ssr]) .wb-keys';
const SHORTCUT = 'Control+,';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const prefer = (page: Page, key: string, value: string) =>
  page.addInitScript((entry) => localStorage.setItem(entry.key, entry.value), { key, value });
const heightOf = (page: Page, pane: string) =>
  page.locator(`[data-pane="${pane}"]`).evaluate((element) => element.clientHeight);

test('in Click mode the terminal takes room only while it is used', async ({ page }) => {
  await prefer(page, 'quorate-input-mode', 'click');
  await prefer(page, 'quorate-terminal', 'plain');
  await page.goto('/en/sandbox/');
  const prompt = page.locator('.term-entry input');
  await expect(page.getByRole('tree')).toBeVisible();
  await paneTab(page, 'Cluster').click();
  await expect(prompt).toBeHidden();
  expect(await heightOf(page, 'terminal')).toBeLessThan(48);
  expect(await heightOf(page, 'cluster')).toBeGreaterThan(480);

  await page.getByRole('tab', { name: 'PMX2' }).click();
  await expect(prompt).toBeVisible();
  await paneTab(page, 'Terminal').click();
  await expect(page.locator('[data-pane="cluster"]')).toBeHidden();
  await paneTab(page, 'Cluster').click();
  await expect(prompt).toBeHidden();
  await page.getByRole('button', { name: 'Run: ha-manager status' }).click();
  await expect(page.getByText('service vm:100')).toBeVisible();
});

test("the shortcut leads to the full terminal's prompt and back", async ({ page }) => {
  await prefer(page, 'quorate-terminal', 'rich');
  await page.goto('/en/labs/lab-02/');
  const prompt = page.locator('.xterm-helper-textarea');
  const answer = page.locator('.lab-predict input').first();
  await expect(prompt).toBeAttached();
  await expect(page.locator(HINT)).toHaveText('Go to terminal or web interface: Ctrl+comma');
  await answer.focus();
  await page.keyboard.press(SHORTCUT);
  await expect(prompt).toBeFocused();
  await expect(page.locator(HINT)).toContainText('Esc, then Tab');
  await page.keyboard.press(SHORTCUT);
  await expect(answer).toBeFocused();
});

test('the shortcut leaves a dialog of the web interface and returns to its field', async ({ page }) => {
  await page.goto('/en/first-hour/');
  await expect(page.locator(HINT)).toContainText('Ctrl+comma');
  await page.getByRole('tab', { name: 'Cluster', exact: true }).click();
  await button(page, 'Create Cluster').click();
  const field = page.getByRole('dialog').getByRole('combobox').first();
  await field.focus();
  await page.keyboard.press(SHORTCUT);
  await expect(page.locator('[data-pane="guide"] :focus')).toBeVisible();
  await page.keyboard.press(SHORTCUT);
  await expect(field).toBeFocused();
});

test('beside a lesson, nothing in the dock is clipped, and the shortcut returns to the line', async ({
  page,
}) => {
  await page.goto('/clustering/what-a-cluster-is/');
  await page.locator('#figure-cluster-configuration .live-more > summary').click();
  const run = page.getByRole('button', { name: /^Ausführen: pvecm create/ });
  await run.click();
  await expect(page.locator('.term :is(input, textarea)')).toBeFocused();
  const cut = await page
    .locator(
      '.wb :is(.wb-toolbar, .browser-bar, .browser-tabs, .wb-keys, .pic-readout, .term-head, .tl-head)',
    )
    .evaluateAll((rows) =>
      rows
        .filter((row) => row.scrollWidth > row.clientWidth || row.getBoundingClientRect().right > innerWidth)
        .map((row) => row.className),
    );
  expect(cut).toEqual([]);
  const dock = page.locator('.wb[data-layout="dock"]');
  await expect(dock.getByRole('button', { name: /: PMX2$/ })).toBeVisible();
  await expectNothingClipped(page, 'the dock', dock);
  await page.keyboard.press(SHORTCUT);
  await expect(run).toBeFocused();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('every tab shows the same row of tabs', async ({ page }) => {
    await page.goto('/first-hour/');
    await expect(page.locator('.pve')).toBeVisible();
    const tabs = page.locator('.browser-tabs').getByRole('button');
    const names = ['Cluster', 'Pool', 'Terminal', 'pmx1:8006', 'pmx2:8006'];
    for (const name of names) {
      await tabs.filter({ hasText: name }).tap();
      await expect(tabs).toHaveText(names, { useInnerText: true });
      await expect(tabs.and(page.locator('[aria-pressed="true"]'))).toContainText(name);
      await expect(tabs.last()).toBeInViewport({ ratio: 1 });
    }
    await expect(page.locator(HINT)).toBeHidden();
  });
});
