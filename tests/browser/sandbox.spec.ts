import { expect, type Locator, type Page } from '@playwright/test';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { outcomeOf } from '#course/run/outcome.ts';
import { checkEntries } from '#course/run/replay.ts';
import { decodeRun, encodeRun } from '#course/run/saved-run.ts';
import { startSimulation } from '#shell/simulation.ts';
import { explorationRun } from '../unit/course/run/long-runs.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { press } from './support/buttons.ts';
import { resumePageClock, stopPageClock } from './support/clock.ts';
import type { Network } from './support/network.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { openWidget, tabTo, waitForWidget } from './support/widgets.ts';
import { chooseInMenu, expectPictureReady, paneTab } from './support/workbench.ts';

/** A size threshold: the simulator and the full terminal are above it, and the scripts needed for hydration below. */
const HEAVY_BYTES = 150_000;

const nodeIn = (panel: Locator, name: string) => panel.locator(`[data-node="${name}"]`);
const powerButton = (panel: Locator, action: string, host: string) =>
  panel.getByRole('button', { name: new RegExp(`^${action}: .*${host}$`) });

/** Opens the text description and switches to real time, so that no state passes before it is checked. */
async function describeCluster(page: Page): Promise<Locator> {
  const workbench = await waitForWidget(page, 'sandbox');
  await chooseInMenu(workbench, /^(Zustand des Clusters als Text zeigen|Describe the cluster in words)$/);
  await expect(workbench.locator('.pic-description li').first()).toBeVisible();
  await workbench.locator('.wb-controls select').selectOption('1');
  return workbench;
}

async function openSandbox(page: Page, address: string): Promise<Locator> {
  await page.goto(address);
  return describeCluster(page);
}

/** Builds the cluster that the form describes, by keyboard. With `hasWork`, the page asks first. */
async function build(page: Page, { nodes = '', hasWork = false } = {}): Promise<void> {
  const form = page.locator('.begin');
  await form.locator('summary').press('Enter');
  if (nodes) await form.getByLabel('Nodes').selectOption(nodes);
  await press(form, 'Build this cluster');
  if (hasWork) await press(page, 'Discard and start again');
  await expect(form.getByRole('status')).toHaveText('The new cluster is running.');
}

async function copyLink(panel: Locator): Promise<string> {
  await panel.page().context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await chooseInMenu(panel, 'Link kopieren');
  await expect(panel.getByText('Link kopiert.')).toBeVisible();
  return panel.page().evaluate(() => navigator.clipboard.readText());
}

/** Holds back the scripts of the simulator and the full terminal until the returned function is called. */
function holdHeavyParts(network: Network): Promise<() => void> {
  return network.hold('**/*.js', ({ body }) => body.length > HEAVY_BYTES);
}

/** Each card beside the workbench shows its host and command with the button on their right, and then its click path. */
async function expectCommandsFirst(page: Page): Promise<void> {
  const cards = page.locator('.wb-prose .command:has(.command-path):visible');
  await expect(cards.first().locator('.command-run')).toBeVisible();
  const orders = await cards.evaluateAll((all) =>
    all.map((card) => {
      const [host, line, run, path] = ['host', 'line', 'run', 'path'].map((part) =>
        card.querySelector(`.command-${part}`).getBoundingClientRect(),
      );
      return [
        host.bottom <= line.top + 1,
        line.right <= run.left,
        Math.max(line.bottom, run.bottom) <= path.top,
      ];
    }),
  );
  for (const order of orders) expect(order).toEqual([true, true, true]);
}

test('a cluster is broken, repaired and replaced by keyboard, and the new one survives a reload', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  const panel = await openSandbox(page, '/en/sandbox/');
  const description = panel.locator('.pic-description');
  const fault = 'PMX2 has no power.';

  await expectPictureReady(panel);
  await expectCommandsFirst(page);
  await panel.locator('.wb-controls select').selectOption('10');
  // Start at the tabs, because the terminal captures Tab.
  await paneTab(page, 'Cluster').focus();
  await tabTo(page, panel.locator('[data-node="PMX1"] .pic-node-name'));
  await tabTo(page, powerButton(panel, 'Cut power', 'PMX2'), 'ArrowRight');
  await stopPageClock(page, '.pic-readout [aria-live]', fault);
  await page.keyboard.press('Enter');
  await expect(description).toContainText(fault);
  await expect(panel.locator('.pic-readout [aria-live]')).toContainText(fault);
  await resumePageClock(page);
  await expect(description).toContainText('PMX1 has quorum: 2 of 3');
  await expect(powerButton(panel, 'Turn on', 'PMX2')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(description).not.toContainText(fault);

  const taskPane = panel.locator('[data-for-cluster]:visible');
  await expect(taskPane).toHaveAttribute('data-for-cluster', 'page');
  await build(page, { nodes: '3', hasWork: true });
  await expect(taskPane).toHaveAttribute('data-for-cluster', 'other');
  await powerButton(panel, 'Cut power', 'PMX3').press('Enter');
  await expect(description).toContainText('PMX3 has no power.');
  await expectNoViolations(page);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  expect(await description.evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);

  await page.reload();
  await expect(nodeIn(panel, 'PMX3')).toHaveAttribute('data-power', 'off');
  await expect(page.locator('.begin').getByLabel('Nodes')).toHaveValue('3');
  expect(complaints).toEqual([]);
});

test('a cluster selected just as the simulator loads stays selected', async ({ network, page }) => {
  const release = await holdHeavyParts(network);
  await openWidget(page, '/en/sandbox/', 'sandbox');
  const nodes = page.locator('.begin').getByLabel('Nodes');
  await expect(nodes).toBeEnabled();
  const chosen = nodes.evaluate(async (select: HTMLSelectElement) => {
    // The clock starts once the simulator has loaded. Poll in every task, to act before the next frame.
    const isRunning = () => document.querySelector('.wb-play:not(.is-primary)') !== null;
    const { port1, port2 } = new MessageChannel();
    await new Promise<void>((resolve) => {
      port2.onmessage = () => (isRunning() ? resolve() : port1.postMessage(undefined));
      port1.postMessage(undefined);
    });
    select.value = '3';
    select.dispatchEvent(new Event('change', { bubbles: true }));
  });
  release();
  await chosen;
  await build(page);
  await expect(page.locator('[data-node="PMX3"]')).toBeVisible();
});

test('a web interface tab selected before hydration opens', async ({ page, network }) => {
  const release = await network.hold('**/_astro/FreeWorkbench.*.js');
  await page.goto('/en/sandbox/', { waitUntil: 'domcontentloaded' });
  const terminal = page.locator('#sandbox');
  await terminal.getByRole('button', { name: 'https://pmx2:8006' }).click();
  release();
  await expect(terminal.getByRole('treeitem').first()).toBeVisible();
  await expect(terminal.getByRole('button', { name: 'https://pmx2:8006', pressed: true })).toBeVisible();
});

test('typing appears before the simulator has loaded, and carries over to the full terminal', async ({
  network,
  page,
}) => {
  const said = await recordAnnouncements(page);
  const release = await holdHeavyParts(network);
  await page.goto('/sandbox/');
  const field = page.locator('.term-entry input');
  await waitForWidget(page, 'sandbox');
  // The full terminal loads after the first command.
  await field.fill('true');
  await field.press('Enter');
  await field.pressSequentially('pvecm st');
  await expect(field).toHaveValue('pvecm st');
  release();
  await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
  await page.keyboard.type('atus');
  await page.keyboard.press('Enter');
  await expect.poll(() => said.join()).toMatch(/Total votes:\s+3/);
});

test("a link copied before the simulator has loaded equals the page's URL", async ({ network, page }) => {
  await holdHeavyParts(network);
  const panel = await openWidget(page, '/sandbox/#sandbox?sandbox=run:coming', 'sandbox');
  expect(await copyLink(panel)).toBe(page.url());
});

test('a link with 200 inputs leads to the same World in the browser as in Node, and back', async ({
  page,
}) => {
  const { scenario, entries } = explorationRun();
  const simulation = startSimulation(scenario);
  const journal = { entries, endMs: (entries.at(-1)?.atMs ?? 0) + 5_000 };
  simulation.replay(journal);
  const run = encodeRun({ scenario, seed: 1, ...journal, outcome: outcomeOf(simulation.world) });

  await page.goto(`/sandbox/#sandbox?sandbox=run:${run}`);
  const panel = await describeCluster(page);
  await expect(panel.locator('.pic-description')).toContainText('PMX');
  await expect(page.locator('.scene-notice')).toBeEmpty();
  const link = await copyLink(panel);
  const saved = decodeRun(/run:([^,]+)/.exec(link)?.[1] ?? '');
  if (!saved.ok) throw new Error(saved.detail);
  expect(saved.run.entries).toHaveLength(entries.length);
  simulation.replay(checkEntries(simulation, saved.run));
  expect(fingerprintOf(simulation.world)).toBe(saved.run.world);
});
