/** Tests the pages' JavaScript budgets and the recovery from failed downloads. */
import { expect, type Page, type Response } from '@playwright/test';
import { weightOf } from '#tools/bench/page-weights.ts';
import { weighWebInterface } from '#tools/bench/web-interface-speed.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { enterInDemo, seekToStep, shopPicture } from './support/demo.ts';
import { openFully, watchNetwork } from './support/quiet-network.ts';
import { test } from './support/test.ts';
import { agreeToDiscard, chooseInMenu } from './support/workbench.ts';

test.use({ sharesContext: false });

/** Budgets are there to catch accidents, so each is a tenth above what was measured. */
const budgets = (measured: Record<string, number>): Record<string, number> =>
  Object.fromEntries(Object.entries(measured).map(([name, value]) => [name, Math.ceil(value * 1.1)]));

/** Gzipped kilobytes. docs/code/performance.md has today's sizes. */
const BUDGET_KB = budgets({
  landing: 298,
  firstCommand: 417,
  withFullTerminal: 502,
  lesson: 37,
  tour: 135,
  lab: 469,
  buildACluster: 577,
  demo: 497,
  'plan-a-cluster': 98,
  'availability-calculator': 67,
  'vdev-builder': 107,
  'vdev-expansion': 108,
  webInterface: 70,
  webInterfaceWithShared: 88,
});
const WEB_INTERFACE_KB = [
  { name: 'on its own', hasPrograms: true, budget: BUDGET_KB.webInterface },
  {
    name: 'with what it shares with the programs',
    hasPrograms: false,
    budget: BUDGET_KB.webInterfaceWithShared,
  },
];
/** The maximum number of requests (pages, style sheets and scripts) before the first command. */
const REQUESTS = budgets({ terminal: 33, lab: 46, buildACluster: 58 });

const field = (page: Page) => page.locator('.term-entry input');
const log = (page: Page) => page.locator('.term-panel');
const noticeButton = (page: Page, name: string) =>
  page.locator('.download-notice').getByRole('button', { name });

/** Returns a function that gives the gzipped kilobytes of JavaScript downloaded so far. */
function watchScripts(page: Page): () => Promise<number> {
  const responses: Promise<Response | null>[] = [];
  page.on('request', (request) => responses.push(request.response().catch(() => null)));
  return async () => {
    const arrived = (await Promise.all(responses)).filter((response) => response !== null);
    const kilobytes = (await weightOf(page.url(), arrived)).jsBytes / 1000;
    test.info().annotations.push({ type: 'kB', description: String(kilobytes) });
    return kilobytes;
  };
}

const requestCount = (page: Page) => page.evaluate(() => 1 + performance.getEntriesByType('resource').length);

/** Runs in the page: truncates the prepared World, as an interrupted download would. */
function cutPreparedWorld(): void {
  document.addEventListener('readystatechange', () => {
    const element = document.querySelector('script[data-prepared-start]');
    if (element) element.textContent = element.textContent.slice(0, 1000);
  });
}

async function enter(page: Page, line: string): Promise<void> {
  await expect(log(page)).toContainText('Debian GNU/Linux');
  await field(page).fill(line);
  await field(page).press('Enter');
}

test('the landing page stays within its budget after a click', async ({ page }) => {
  const kilobytes = watchScripts(page);
  await page.goto('/en/');
  await page.getByRole('button', { name: 'Pull the plug on PMX1' }).click();
  await expect(page.locator('[data-node=PMX1]')).toHaveAttribute('data-power', 'off');
  expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.landing);
});

test('the tour stays within its budget until the game is touched', async ({ page }) => {
  const kilobytes = watchScripts(page);
  await page.goto('/tour/');
  for (const figure of await page.locator('.live-figure').all()) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator('astro-island:not([ssr])')).toHaveCount(1);
  }
  expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.tour);
  expect(page.workers()).toEqual([]);
});

test('a round of practice stays within 150 kB', async ({ page }) => {
  const kilobytes = watchScripts(page);
  // The first question requests what the others need.
  await openFully(page, '/practice/#?practice=start:1');
  await expect(page.locator('.picture-question')).toBeVisible();
  expect(await kilobytes()).toBeLessThanOrEqual(150);
});

test('no family of picture questions downloads the simulator', async ({ page }) => {
  const entries = await (await page.request.get('/questions/pictures.json')).json();
  const examples = new Map(entries.map(({ family, example }) => [family, example]));
  const kilobytes = watchScripts(page);
  for (const example of examples.values()) {
    await page.goto(`/practice/#?practice=puzzle:${example}`);
    await expect(page.locator('.picture-question')).toBeVisible();
  }
  // All twelve together are smaller than the page with the simulator would be.
  expect(await kilobytes()).toBeLessThanOrEqual(200);
});

test('the terminal page stays within its budgets', async ({ page, network }) => {
  const kilobytes = watchScripts(page);
  await openFully(page, '/terminal/');
  await expect(page.locator('[data-node=PMX1]')).toBeVisible();
  expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.firstCommand);
  expect(await requestCount(page)).toBeLessThanOrEqual(REQUESTS.terminal);
  const release = await network.hold('**/*.js');
  await enter(page, 'pvecm status');
  await expect(log(page)).toContainText(/Total votes:\s+3/);
  release();
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.withFullTerminal);
});

for (const { name, hasPrograms, budget } of WEB_INTERFACE_KB) {
  test(`the web interface loads on demand within its budget, ${name}`, async ({ page }) => {
    const kilobytes = (await weighWebInterface(page, '', hasPrograms)) / 1000;
    test.info().annotations.push({ type: 'kB', description: String(kilobytes) });
    // Less would mean that the page had loaded it before it was asked for.
    expect(kilobytes).toBeGreaterThan(budget / 2);
    expect(kilobytes).toBeLessThanOrEqual(budget);
  });
}

for (const lab of ['lab-02', 'lab-09', 'lab-10']) {
  test(`${lab} answers its first command within its budget`, async ({ page, network }) => {
    // Disable idle loading, which the first command does not need.
    await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }));
    const kilobytes = watchScripts(page);
    await openFully(page, `/labs/${lab}/`);
    expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.lab);
    expect(await requestCount(page)).toBeLessThanOrEqual(REQUESTS.lab);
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
  const kilobytes = watchScripts(page);
  const control = (name: string) => page.locator(`[data-control="${name}"]`);
  const html = await (await openFully(page, '/first-hour/'))?.text();
  await control('page:cluster').click();
  await control('button:cluster.create').click();
  await control('field:clustername').fill('demo');
  expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.buildACluster);
  expect(await requestCount(page)).toBeLessThanOrEqual(REQUESTS.buildACluster);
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
  const kilobytes = watchScripts(page);
  await page.clock.install();
  await page.goto('/en/demo/#live-demo?live-demo=step:arm');
  await expect(page.locator('astro-island:has(#live-demo)')).not.toHaveAttribute('ssr');
  await enterInDemo(page, 'pvecm status');
  await expect(log(page)).toContainText(/Total votes:\s+3/);
  await seekToStep(page, 'measure', async () => {
    await expect(page.getByRole('dialog')).toBeVisible();
    // A seek loads the programs if its step is slow to arrive, so no time passes during this one.
    await page.clock.pauseAt(Date.now() + 60_000);
    await agreeToDiscard(page);
  });
  await page.clock.resume();
  await expect(shopPicture(page)).toHaveAccessibleName(/^PMX1, No power/);
  expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.demo);

  await network.fail('**/demo-steps/**');
  await seekToStep(page, 'qdevice');
  await expect(shopPicture(page)).toHaveAccessibleName(/^PMX1, 2.2.votes/);
});

for (const tool of ['plan-a-cluster', 'availability-calculator', 'vdev-builder', 'vdev-expansion'] as const) {
  test(`/tools/${tool}/ does not load the simulator or the shell`, async ({ page }) => {
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    const kilobytes = watchScripts(page);
    await openFully(page, `/tools/${tool}/`);
    await expect(page.locator('main astro-island').first()).not.toHaveAttribute('ssr');
    expect(requested.filter((url) => /\/(simulator|shell)\.|\/worker-/.test(url))).toEqual([]);
    expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB[tool]);
  });
}

test('a hidden picture is not redrawn, and catches up when it is shown', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/en/sandbox/');
  const panes = page.locator('.wb-pane-tabs');
  const node = page.locator('[data-node=PMX1]');
  await panes.getByRole('button', { name: 'Terminal' }).click();
  await enter(page, 'poweroff');
  await expect(page.locator('.term-state').first()).toHaveAttribute('data-tone', 'failed', {
    timeout: 60_000,
  });
  await expect(node).toHaveAttribute('data-tone', 'healthy');
  await panes.getByRole('button', { name: 'Cluster' }).click();
  await expect(node).toHaveAttribute('data-power', 'off');
});

test('a lab gives the same run with its prepared World and with a damaged one', async ({ browser }) => {
  const linkOfStart = async (isDamaged: boolean) => {
    const page = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'] });
    await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
    if (isDamaged) await page.addInitScript(cutPreparedWorld);
    await page.goto('/en/labs/lab-09/');
    await expect(page.locator('.guide h2')).toBeVisible({ timeout: 60_000 });
    await chooseInMenu(page, 'Copy link');
    await expect(page.getByText('Link copied')).toBeVisible();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.close();
    return link;
  };
  // A link holds the fingerprint of the whole World.
  expect(await linkOfStart(true)).toBe(await linkOfStart(false));
});

test('without speculation rules, a lesson prefetches its lab when the reader comes to its link', async ({
  page,
}) => {
  await page.addInitScript(() => Object.assign(HTMLScriptElement, { supports: () => false }));
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(new URL(request.url()).pathname));
  await openFully(page, '/en/clustering/what-a-cluster-is/');
  expect(fetched).not.toContain('/en/labs/lab-01/');
  await page.locator('a[data-lab]').scrollIntoViewIfNeeded();
  await expect.poll(() => fetched).toContain('/en/labs/lab-01/');
  await expect.poll(() => fetched.some((path) => /task-pane-parts\..*\.en\.js$/.test(path))).toBe(true);
});

test('a lesson loads the styles of its folded terminal only when the section opens', async ({ page }) => {
  const rules = () =>
    page.evaluate(() =>
      [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText)).join(),
    );
  const late = ['.pve-task', '.xterm-viewport', '.wb-pane-tabs'];
  await openFully(page, '/en/clustering/quorum/');
  const early = await rules();
  expect([...late, 'KaTeX_Main'].filter((name) => early.includes(name))).toEqual([]);
  await page.locator('details:has([data-terminal]) > summary').click();
  await expect(page.locator('[data-terminal]')).toHaveCSS('opacity', '1');
  const all = await rules();
  expect(late.filter((name) => all.includes(name))).toEqual(late);
});

test('a demo at the bottom edge of the window starts when the reader scrolls to it', async ({ page }) => {
  const kilobytes = watchScripts(page);
  await page.setViewportSize({ width: 1366, height: 768 });
  await openFully(page, '/live-demo/operation/');
  const networkIsQuiet = watchNetwork(page);
  await page.locator('#live-demo').evaluate((demo) => scrollBy(0, demo.getBoundingClientRect().top - 700));
  await expect(page.locator('#live-demo')).toBeInViewport();
  await networkIsQuiet();
  expect(await kilobytes()).toBeLessThanOrEqual(BUDGET_KB.lesson);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.demo')).toHaveAttribute('data-phase', 'ready', { timeout: 60_000 });
});

test('a link to a lesson’s demo starts no figure above it, and the demo stays in place', async ({
  page,
  network,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const release = await network.hold('**/*.js');
  await page.goto('/live-demo/failure/#live-demo', { waitUntil: 'commit' });
  const demo = page.locator('#live-demo');
  await expect(demo).toBeInViewport({ ratio: 0.9 });
  const top = async () => (await demo.boundingBox())?.y ?? Number.NaN;
  const firstTop = await top();
  release();
  const figures = page.locator('.live-figure');
  await expect(figures.last()).toHaveCSS('content-visibility', 'visible', { timeout: 60_000 });
  await expect(page.locator('.demo')).toHaveAttribute('data-phase', 'ready');
  await expect(figures.first().locator('astro-island')).toHaveAttribute('ssr');
  expect(Math.abs((await top()) - firstTop)).toBeLessThan(2);
});

test('a click on a demo that is still loading takes effect afterwards', async ({ page, network }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openFully(page, '/live-demo/operation/');
  const release = await network.hold('**/*.js');
  await page.locator('.demo-opening button').click();
  release();
  await expect(page.locator('.demo-player')).toHaveAttribute('data-state', 'playing', { timeout: 60_000 });
});

test('failed downloads of the simulator and of programs keep the run and the typed line', async ({
  page,
  network,
}) => {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  let restore = await network.fail('**/simulator.*.js');
  await page.goto('/en/terminal/');
  await expect(noticeButton(page, 'Try again')).toBeVisible();
  restore();
  await noticeButton(page, 'Try again').click();
  await enter(page, 'x=kept');

  restore = await network.fail('**/*.js');
  await enter(page, 'zpool list; echo "[$x]"');
  await expect(page.locator('.term-status')).toContainText('zpool list');
  await expect(noticeButton(page, 'Try again')).toBeInViewport();
  await expectNoViolations(page, { within: '.download-notice' });
  restore();
  await noticeButton(page, 'Try again').click();
  await expect(log(page)).toContainText(/no pools available\s*\[kept\]/);
  await expect(field(page)).toBeFocused();

  restore = await network.fail('**/*.js');
  await enter(page, 'qm list');
  await noticeButton(page, 'Try again').click();
  await expect(noticeButton(page, 'Reload page')).toBeVisible();
  restore();
  await Promise.all([page.waitForEvent('load'), noticeButton(page, 'Reload page').click()]);
  await expect(log(page)).toContainText('[kept]');
  await expect(field(page)).toHaveValue('qm list');
});

for (const action of ['Try again', 'Reload page']) {
  test(`a widget whose script failed keeps its input after "${action}"`, async ({ page, network }) => {
    const restore = await network.fail(/\/Calculator\./);
    await page.goto('/en/availability/formula/#calculator');
    const calculator = page.locator('#calculator');
    await calculator.getByLabel('Time between failures (MTBF)', { exact: true }).fill('5');
    await noticeButton(page, 'Try again').click();
    await expect(noticeButton(page, 'Reload page')).toBeVisible();
    restore();
    await noticeButton(page, action).click();
    await expect(calculator.locator('.widget-happened')).toContainText('MTBF 5');
    await expect(page.locator('.download-notice')).toHaveCount(0);
  });
}

test('a job continues after a failed download of the worker', async ({ page, network }) => {
  const restore = await network.fail('**/worker-*.js');
  await page.goto('/en/stages/same-faults/');
  await page.locator('.in-depth > summary').click();
  await page.getByRole('button', { name: 'Simulate 1,000 years' }).click();
  await expect(noticeButton(page, 'Try again')).toBeVisible();
  restore();
  await noticeButton(page, 'Try again').click();
  await expect(page.locator('.job-bar progress')).toHaveAttribute('value', /^0\.\d/, { timeout: 60_000 });
});

test('a worker that stays missing leads to a reload, which keeps the report', async ({ page, network }) => {
  const restore = await network.fail('**/worker-*.js');
  await page.goto('/en/my-cluster/');
  await page
    .locator('astro-island:not([ssr]) #my-cluster')
    .getByRole('button', { name: /example/i })
    .click();
  await noticeButton(page, 'Try again').click();
  await expect(noticeButton(page, 'Reload page')).toBeVisible();
  restore();
  await noticeButton(page, 'Reload page').click();
  await expect(page.getByText('Simulation finished')).toBeAttached({ timeout: 60_000 });
});
