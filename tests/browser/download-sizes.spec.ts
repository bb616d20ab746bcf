/** Checks the pages' downloads against `tools/bench/budgets.ts`, and prints each measured size. */
import { expect, type Page, type Response } from '@playwright/test';
import { REQUESTS, SCRIPT_KB, WEB_INTERFACE_KB } from '#tools/bench/budgets.ts';
import { weightOf } from '#tools/bench/page-weights.ts';
import { weighWebInterface } from '#tools/bench/web-interface-speed.ts';
import { enterInDemo, seekToStep, shopPicture } from './support/demo.ts';
import { openFully, watchNetwork } from './support/quiet-network.ts';
import { test } from './support/test.ts';
import { agreeToDiscard } from './support/workbench.ts';

test.use({ sharesContext: false });

const log = (page: Page) => page.locator('.term-panel');
const expectPrompt = (page: Page) =>
  expect(page.locator('astro-island:not([ssr]) .term-panel')).toContainText('Debian GNU/Linux');

async function enter(page: Page, line: string): Promise<void> {
  await page.locator('.term-entry input').fill(line);
  await page.locator('.term-entry input').press('Enter');
}

/** Runs in the page: timers of a second or more never fire. A stopped clock would also keep the page from starting. */
function dropLongTimers(): void {
  const start = setTimeout;
  Object.assign(window, {
    setTimeout: (action, ms = 0, ...args) => (ms < 1000 ? start(action, ms, ...args) : 0),
  });
}

function expectWithinBudget(name: string, measured: number, budget: number, unit: string): void {
  const report = `${name}: ${Number(measured.toFixed(1))} of ${budget} ${unit}`;
  console.log(report);
  expect(measured, report).toBeLessThanOrEqual(budget);
}

/** Returns a function that checks the JavaScript downloaded so far against the named budget. */
function watchScripts(page: Page) {
  const responses: Promise<Response | null>[] = [];
  page.on('request', (request) => responses.push(request.response().catch(() => null)));
  return async (name: keyof typeof SCRIPT_KB) => {
    const arrived = (await Promise.all(responses)).filter((response) => response !== null);
    const { jsBytes } = await weightOf(page.url(), arrived);
    expectWithinBudget(`${name} (${new URL(page.url()).pathname})`, jsBytes / 1000, SCRIPT_KB[name], 'kB');
  };
}

async function expectRequests(page: Page, budget: number): Promise<void> {
  const count = await page.evaluate(() => 1 + performance.getEntriesByType('resource').length);
  expectWithinBudget(new URL(page.url()).pathname, count, budget, 'requests');
}

test('the landing page stays within its budget after a click', async ({ page }) => {
  const expectScripts = watchScripts(page);
  await page.goto('/en/');
  await page.getByRole('button', { name: 'Pull the plug on PMX1' }).click();
  await expect(page.locator('[data-node=PMX1]')).toHaveAttribute('data-power', 'off');
  await expectScripts('landing page after a click');
});

test('the tour stays within its budget until the game is touched', async ({ page }) => {
  const expectScripts = watchScripts(page);
  await page.goto('/tour/');
  for (const figure of await page.locator('.live-figure').all()) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator('astro-island:not([ssr])')).toHaveCount(1);
  }
  await expectScripts('tour, scrolled to its end');
  expect(page.workers()).toEqual([]);
});

test('a round of practice stays within its budget', async ({ page }) => {
  const expectScripts = watchScripts(page);
  // The first question requests what the others need.
  await openFully(page, '/practice/#?practice=start:1');
  await expect(page.locator('.picture-question')).toBeVisible();
  await expectScripts('practice round');
});

test('no family of picture questions downloads the simulator', async ({ page }) => {
  const entries = await (await page.request.get('/questions/pictures.json')).json();
  const examples = new Map(entries.map(({ family, example }) => [family, example]));
  const expectScripts = watchScripts(page);
  for (const example of examples.values()) {
    await page.goto(`/practice/#?practice=puzzle:${example}`);
    await expect(page.locator('.picture-question')).toBeVisible();
  }
  await expectScripts('all families of picture questions');
});

test('the terminal page stays within its budgets', async ({ page, network }) => {
  const expectScripts = watchScripts(page);
  await openFully(page, '/terminal/');
  await expectPrompt(page);
  await expect(page.locator('[data-node=PMX1]')).toBeVisible();
  await expectScripts('terminal before the first command');
  await expectRequests(page, REQUESTS.terminal);
  const release = await network.hold('**/*.js');
  await enter(page, 'pvecm status');
  await expect(log(page)).toContainText(/Total votes:\s+3/);
  release();
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  await expectScripts('terminal with xterm.js');
});

for (const { name, hasPrograms, budget } of [
  { name: 'on its own', hasPrograms: true, budget: WEB_INTERFACE_KB.own },
  {
    name: 'with what it shares with the programs',
    hasPrograms: false,
    budget: WEB_INTERFACE_KB.withSharedCode,
  },
]) {
  test(`the web interface loads on demand within its budget, ${name}`, async ({ page }) => {
    await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
    await openFully(page, '/sandbox/');
    await expectPrompt(page);
    const kilobytes = (await weighWebInterface(page, hasPrograms)) / 1000;
    // Less would mean that the page had loaded it before it was asked for.
    expect(kilobytes).toBeGreaterThan(budget / 2);
    expectWithinBudget(`web interface ${name}`, kilobytes, budget, 'kB');
  });
}

for (const lab of ['lab-02', 'lab-09', 'lab-10']) {
  test(`${lab} answers its first command within its budget`, async ({ page, network }) => {
    // Disable idle loading, which the first command does not need.
    await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }));
    const expectScripts = watchScripts(page);
    await openFully(page, `/labs/${lab}/`);
    await expectPrompt(page);
    await expectScripts('lab before the first command');
    await expectRequests(page, REQUESTS.lab);
    await network.hold('**/*.js');
    await enter(page, 'pvecm status');
    await expect(log(page)).toContainText('Total votes');
    await expect(page.locator('.guide h2')).toBeVisible();
  });
}

test('"Build a cluster" preloads all that its first step needs, within its budget', async ({
  page,
  network,
}) => {
  const expectScripts = watchScripts(page);
  const control = (name: string) => page.locator(`[data-control="${name}"]`);
  const html = await (await openFully(page, '/first-hour/'))?.text();
  await control('page:cluster').click();
  await control('button:cluster.create').click();
  await control('field:clustername').fill('demo');
  await expectScripts('first task of "Build a cluster"');
  await expectRequests(page, REQUESTS.buildACluster);
  const requested = await page.evaluate(() =>
    performance.getEntriesByType('resource').map(({ name }) => name),
  );
  expect(requested.filter((url) => !html?.includes(new URL(url).pathname))).toEqual([]);
  await network.hold('**/*.js');
  await control('submit').click();
  await expect(page.locator('.pve-task')).toContainText('TASK OK');
});

test('the demo opens and seeks without its programs, and replays if a download fails', async ({
  page,
  network,
}) => {
  // Keeps the programs from loading in the background.
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  );
  const expectScripts = watchScripts(page);
  // A seek loads the programs if its step is slow to arrive.
  await page.addInitScript(dropLongTimers);
  await page.goto('/en/demo/#live-demo?live-demo=step:arm');
  await expect(page.locator('astro-island:has(#live-demo)')).not.toHaveAttribute('ssr');
  await enterInDemo(page, 'pvecm status');
  await expect(log(page)).toContainText(/Total votes:\s+3/);
  await seekToStep(page, 'measure', async () => {
    await expect(page.getByRole('dialog')).toBeVisible();
    await agreeToDiscard(page);
  });
  await expect(shopPicture(page)).toHaveAccessibleName(/^PMX1, No power/);
  await expectScripts('demo at the failover');

  await network.fail('**/demo-steps/**');
  await seekToStep(page, 'qdevice');
  await expect(shopPicture(page)).toHaveAccessibleName(/^PMX1, 2.2.votes/);
});

for (const tool of ['plan-a-cluster', 'availability-calculator', 'vdev-builder', 'vdev-expansion'] as const) {
  test(`/tools/${tool}/ does not load the simulator or the shell`, async ({ page }) => {
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    const expectScripts = watchScripts(page);
    await openFully(page, `/tools/${tool}/`);
    await expect(page.locator('main astro-island').first()).not.toHaveAttribute('ssr');
    expect(requested.filter((url) => /\/(simulator|shell)\.|\/worker-/.test(url))).toEqual([]);
    await expectScripts(tool);
  });
}

test('a demo at the bottom edge of the window starts when the reader scrolls to it', async ({ page }) => {
  const expectScripts = watchScripts(page);
  await page.setViewportSize({ width: 1366, height: 768 });
  await openFully(page, '/live-demo/operation/');
  const networkIsQuiet = watchNetwork(page);
  await page.locator('#live-demo').evaluate((demo) => scrollBy(0, demo.getBoundingClientRect().top - 700));
  await expect(page.locator('#live-demo')).toBeInViewport();
  await networkIsQuiet();
  await expectScripts('lesson before any widget starts');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.demo')).toHaveAttribute('data-phase', 'ready');
});
