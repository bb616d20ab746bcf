/** Input in a widget before its script has loaded. */
import { expect, type Page } from '@playwright/test';
import { keepJobsRunning } from './support/clock.ts';
import type { Network } from './support/network.ts';
import { test } from './support/test.ts';
import { expandSection } from './support/widgets.ts';

test.use({ sharesContext: false });

/** Opens a page and holds back its widgets' scripts until the returned function is called. */
async function openUnhydrated(page: Page, network: Network, path: string): Promise<() => void> {
  const addresses = async () =>
    page
      .locator('astro-island')
      .evaluateAll((islands) => islands.map((island) => island.getAttribute('component-url') ?? ''));
  const release = await network.hold('**/_astro/*.js', async (script) =>
    (await addresses()).includes(script.path),
  );
  await page.goto(path, { waitUntil: 'domcontentloaded' });
  return release;
}

test('settings changed and a button pressed before hydration take effect', async ({ page, network }) => {
  const hydrate = await openUnhydrated(page, network, '/en/tools/availability-calculator/');
  const calculator = page.locator('#calculator');
  await calculator.scrollIntoViewIfNeeded();
  await calculator.getByLabel('Time between failures (MTBF)', { exact: true }).fill('5');
  await expandSection(calculator, /^Definitions/);
  await calculator.getByRole('radio', { name: '8,784 h' }).check();
  await expandSection(calculator, /^Reach an availability target/);
  await calculator.getByRole('button', { name: 'Halve the MTTR' }).click();
  hydrate();
  await expect(calculator.locator('.widget-happened')).toContainText(/MTBF 5.*MTTR 4/);
  await expect(calculator.getByRole('radio', { name: '8,784 h' })).toBeChecked();
});

test('lines entered before the terminal hydrates run in order', async ({ page, network }) => {
  const hydrate = await openUnhydrated(page, network, '/en/terminal/');
  await expect(page.locator('[data-node=PMX1]')).toBeVisible();
  await page.locator('.term-entry input').click();
  await page.keyboard.type('x=early\necho "[$x]"\nech');
  hydrate();
  await expect(page.locator('.term-panel')).toContainText('[early]');
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  await page.keyboard.type('o "<$x>"\n');
  await expect(page.locator('.term-panel')).toContainText('<early>');
});

test('a bet form submitted before hydration is validated without leaving the page', async ({
  page,
  network,
}) => {
  const hydrate = await openUnhydrated(page, network, '/en/getting-started/arriving/');
  await page.getByRole('button', { name: 'Place your bet' }).click();
  hydrate();
  await expect(page.getByText('guesses are still missing')).toBeVisible();
  await expect(page).toHaveURL(/arriving\/$/);
});

test('a talk and a name entered before hydration are kept', async ({ page, network }) => {
  const hydrate = await openUnhydrated(page, network, '/en/presenter/');
  await page.locator('.prep select').first().selectOption('short');
  await page.getByRole('textbox').first().fill('Erika');
  hydrate();
  await expect(page.locator('.prep-go a').first()).toHaveAttribute('href', /deck=short/);
  await expect(page.getByRole('textbox').first()).toHaveValue('Erika');
});

test('a simulation of 1,000 years started before hydration runs', async ({ page, network }) => {
  const hydrate = await openUnhydrated(page, network, '/en/stages/same-faults/');
  await page.locator('.in-depth > summary').click();
  const begin = page.getByRole('button', { name: 'Simulate 1,000 years' });
  await keepJobsRunning(page);
  await begin.click();
  hydrate();
  await expect(page.getByText('The simulation is running.')).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
});

test('after Back, the presenter page links to the talk that is selected', async ({ page }) => {
  await page.goto('/en/presenter/');
  const talk = page.locator('.prep select').first();
  const link = page.locator('.prep-go a').first();
  await expect(page.locator('astro-island:has(.prep)')).not.toHaveAttribute('ssr');
  await talk.selectOption('short');
  await expect(link).toHaveAttribute('href', /deck=short/);
  await page.goto('/en/about/');
  await page.goBack();
  await expect(page.locator('astro-island:has(.prep)')).not.toHaveAttribute('ssr');
  await expect(link).toHaveAttribute('href', new RegExp(`deck=${await talk.inputValue()}&`));
});
