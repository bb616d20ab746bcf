/** A lab's first step is in its HTML: what a learner sees and does before any script has arrived. */
import { expect, type Page } from '@playwright/test';
import type { Network } from './support/network.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { goToNextStep } from './support/task-pane.ts';
import { enterLine } from './support/terminal.ts';
import { test } from './support/test.ts';
import { control } from './support/workbench.ts';

test.use({ sharesContext: false, viewport: { width: 1366, height: 768 } });

const title = (page: Page) => page.locator('.guide h2');

/** Opens a page without its scripts. The returned function lets them load, and waits for the lab to start. */
async function openHeld(page: Page, network: Network, path: string): Promise<() => Promise<void>> {
  const release = await network.hold('**/*.js');
  await page.goto(path, { waitUntil: 'commit' });
  await expect(page.locator('.wb')).toBeVisible();
  return async () => {
    release();
    await expect(page.locator('astro-island:not([ssr]) .guide h2')).toBeVisible();
  };
}

const chooseMode = (page: Page, mode: string) =>
  page.addInitScript((chosen) => {
    localStorage.setItem('quorate-input-mode', chosen);
    localStorage.setItem('quorate-terminal', 'plain');
  }, mode);

// The first shows the view that is in its HTML, and the second has to swap it.
for (const [path, mode, workArea] of [
  ['/labs/lab-02/', 'type', '.term-entry'],
  ['/en/labs/lab-10/', 'click', '.pve-tree'],
]) {
  test(`${path} shows its first step in ${mode} mode at once, and starts in the same elements`, async ({
    page,
    network,
  }) => {
    const errors = collectPageErrors(page);
    await chooseMode(page, mode);
    const start = await openHeld(page, network, path);
    await expect(page.locator(workArea)).toBeVisible();
    await expect(page.locator('astro-island')).not.toHaveAttribute('props', /<section/);
    const text = await page.locator('.guide').innerText();
    const elements = await page.evaluateHandle(() => [...document.querySelectorAll('.wb *')]);
    await start();
    await expect(page.locator('.guide')).toHaveText(text, { useInnerText: true });
    expect(await elements.evaluate((all) => all.filter(({ isConnected }) => !isConnected).length)).toBe(0);
    expect(errors).toEqual([]);
  });
}

test('early clicks take effect, and a repeated one changes the cluster once', async ({ page, network }) => {
  const start = await openHeld(page, network, '/en/first-hour/');
  const node = page.locator('[data-node=PMX2]');
  await control(page, 'page:cluster').click();
  await expect(control(page, 'page:cluster')).toHaveAttribute('data-waiting');
  await node.locator('.pic-power').click();
  await node.locator('.pic-power').click();
  await start();
  await expect(control(page, 'button:cluster.create')).toBeVisible();
  await expect(page.locator('[data-waiting]')).toHaveCount(0);
  await expect(node).toHaveAttribute('data-power', 'off');
  const undo = page.getByRole('button', { name: 'Undo' });
  await undo.click();
  await expect(node).toHaveAttribute('data-power', 'on');
  await expect(undo).toBeDisabled();
});

test('early lines run once and in order, and are saved', async ({ page, network }) => {
  await chooseMode(page, 'type');
  const start = await openHeld(page, network, '/en/labs/lab-02/');
  await enterLine(page, 'n=$((n + 1))');
  await enterLine(page, 'echo "[$n]"');
  await page.keyboard.type('ech');
  await start();
  await expect(page.getByRole('log').getByText('[1]', { exact: true })).toHaveCount(1);
  await expect(page.locator('.term-entry input')).toHaveValue('ech');
  await page.reload();
  await expect(page.getByRole('log').getByText('[1]', { exact: true })).toHaveCount(1);
});

test('a returning learner never sees the first step', async ({ page, network }) => {
  await chooseMode(page, 'type');
  await page.goto('/en/first-hour/');
  await enterLine(page, 'pvecm create demo --link0 10.10.10.11');
  await goToNextStep(page);
  await page.goto('/en/about/');
  // As in a new tab, where only the learner record tells.
  await page.evaluate(() => sessionStorage.clear());
  const start = await openHeld(page, network, '/en/first-hour/');
  await expect(page.getByText('you will continue where you left off')).toBeVisible();
  await expect(page.locator('.guide, .pve, [data-node]')).toHaveCount(0);
  await enterLine(page, 'pvecm status');
  await start();
  await expect(title(page)).toHaveText('Add the second node');
  await page.getByRole('tab', { name: /PMX1/ }).click();
  await expect(page.getByRole('log').getByText(/^Name:\s+demo/)).toHaveCount(1);
});

test('a click on the first step is dropped if work was saved while the page loaded', async ({
  page,
  context,
  network,
}) => {
  const start = await openHeld(page, network, '/en/first-hour/');
  await page.locator('[data-node=PMX2] .pic-power').click();
  const other = await context.newPage();
  await chooseMode(other, 'type');
  await other.goto('/en/first-hour/');
  await enterLine(other, 'pvecm create demo --link0 10.10.10.11');
  await goToNextStep(other);
  await other.goto('/en/about/');
  await other.close();
  await start();
  await expect(title(page)).toHaveText('Add the second node');
  await expect(page.locator('[data-node=PMX2]')).toHaveAttribute('data-power', 'on');
});
