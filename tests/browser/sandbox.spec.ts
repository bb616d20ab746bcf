import { expect, type Locator, type Page } from '@playwright/test';
import { fingerprintOf } from '../../src/course/base/fingerprint.ts';
import { outcomeOf } from '../../src/course/run/outcome.ts';
import { checkEntries } from '../../src/course/run/replay.ts';
import { decodeRun, encodeRun } from '../../src/course/run/saved-run.ts';
import { startSimulation } from '../../src/shell/simulation.ts';
import { explorationRun } from '../unit/course/run/long-runs.ts';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import type { Network } from './support/network.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { openWidget, tabTo, waitForWidget } from './support/widgets.ts';
import { chooseInMenu, expectPictureReady, paneTab } from './support/workbench.ts';

/** A size threshold: the simulator and the full terminal are above it, and the scripts needed for hydration below. */
const HEAVY_BYTES = 150_000;

const TEXT = {
  de: {
    cut: 'Strom trennen',
    restore: 'Einschalten',
    off: 'PMX2 ist stromlos.',
    noticed: 'PMX1 hat das Quorum: 2 von 3',
    build: 'Diesen Cluster aufbauen',
    discard: 'Verwerfen und neu beginnen',
    built: 'Der neue Cluster läuft.',
    machines: 'Hosts',
    returns: /Ohne Eingriff ist VM 100 in .* auf PMX2 wieder erreichbar/,
    blocked: 'PMX1 hat kein Quorum: 1 von 3 Stimmen',
    resets: /setzt der Watchdog PMX1 in .* zurück/,
  },
  en: {
    cut: 'Cut power',
    restore: 'Turn on',
    off: 'PMX2 has no power.',
    noticed: 'PMX1 has quorum: 2 of 3',
    build: 'Build this cluster',
    discard: 'Discard and start again',
    built: 'The new cluster is running.',
    machines: 'Hosts',
  },
} as const;

const nodeIn = (panel: Locator, name: string) => panel.locator(`[data-node="${name}"]`);
const powerButton = (panel: Locator, action: string, host: string) =>
  panel.getByRole('button', { name: new RegExp(`^${action}: .*${host}$`) });

/** Opens the text description and switches to real time, so that no state passes before it is checked. */
async function describeCluster(page: Page): Promise<Locator> {
  const workbench = await waitForWidget(page, 'sandbox');
  await chooseInMenu(workbench, /^(Cluster als Text beschreiben|Describe the cluster in words)$/);
  await expect(workbench.locator('.pic-description li').first()).toBeVisible();
  await workbench.locator('.wb-controls select').selectOption('1');
  return workbench;
}

async function openSandbox(page: Page, address: string): Promise<Locator> {
  await page.goto(address);
  return describeCluster(page);
}

/** Builds another cluster by keyboard. With `hasWork`, the page asks first. */
async function build(
  page: Page,
  lang: 'de' | 'en',
  choose: (form: Locator) => Promise<void>,
  hasWork = false,
): Promise<void> {
  const text = TEXT[lang];
  const form = page.locator('.begin');
  const summary = form.locator('summary');
  if ((await form.getAttribute('open')) === null) await summary.press('Enter');
  await choose(form);
  await form.getByRole('button', { name: text.build }).press('Enter');
  if (hasWork) await page.getByRole('button', { name: text.discard }).press('Enter');
  await expect(form.getByRole('status')).toHaveText(text.built);
}

/** Checks that the terminal has a tab for each of these hosts. */
async function expectMachines(page: Page, lang: 'de' | 'en', names: readonly string[]): Promise<void> {
  await waitForWidget(page, 'sandbox');
  await expect(page.getByRole('tablist', { name: TEXT[lang].machines }).getByRole('tab')).toHaveText([
    ...names,
  ]);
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

test('the description predicts when a lost guest will be back', async ({ page }) => {
  const text = TEXT.de;
  const panel = await openSandbox(page, '/sandbox/');
  await expect(nodeIn(panel, 'PMX1')).toContainText('VM 100');
  await powerButton(panel, text.cut, 'PMX1').click();
  await expect(panel.locator('.pic-description')).toContainText(text.returns);
  await expectNoViolations(page, { state: 'a guest is away' });
});

test('the description predicts the watchdog reset of a node without quorum', async ({ page }) => {
  const text = TEXT.de;
  const panel = await openSandbox(page, '/sandbox/');
  for (const host of ['PMX2', 'zeuge']) {
    await powerButton(panel, text.cut, host).click();
  }
  await panel.locator('.wb-controls select').selectOption('10');
  await expect(panel.locator('.pic-description')).toContainText(text.blocked);
  await expect(panel.locator('.pic-description')).toContainText(text.resets);
  await expectNoViolations(page, { state: 'no quorum' });
});

test('the web interface, the timeline, a link and a reload all have the chosen cluster and its fault', async ({
  page,
  context,
}) => {
  const text = TEXT.de;
  const panel = await openSandbox(page, '/sandbox/');
  await build(page, 'de', (form) => form.getByLabel('Nodes').selectOption('3').then());
  await powerButton(panel, text.cut, 'PMX3').click();
  const terminal = await waitForWidget(page, 'sandbox');
  await terminal.getByRole('button', { name: 'https://pmx1:8006' }).click();
  await expect(terminal.getByRole('treeitem', { name: /^PMX3/ })).toBeVisible();
  await expect(nodeIn(panel, 'PMX3')).toHaveAttribute('data-power', 'off');
  await expectNoViolations(page, { state: 'the web interface' });
  await paneTab(terminal, 'Cluster').click();
  const timeline = page.locator('[data-pane="timeline"]');
  await expect(timeline).toContainText('PMX3');
  await expectNoViolations(page);

  const fault = 'PMX3 ist stromlos.';
  await expect(panel).toContainText(fault);
  await page.reload();
  await expect(await describeCluster(page)).toContainText(fault);
  await page.locator('.begin').scrollIntoViewIfNeeded();
  await expect(page.locator('.begin').getByLabel('Nodes')).toHaveValue('3');
  const link = await copyLink(panel);
  await chooseInMenu(panel, 'Zurücksetzen');
  await page.getByRole('dialog').getByRole('button', { name: 'Abbrechen' }).click();
  await expect(panel).toContainText(fault);
  await chooseInMenu(panel, 'Zurücksetzen');
  await page.getByRole('button', { name: text.discard }).click();
  await expect(panel).not.toContainText(fault);
  await page.reload();
  await expect(nodeIn(await describeCluster(page), 'PMX3')).toBeVisible();
  await expect(panel).not.toContainText(fault);

  const other = await context.newPage();
  await expect(await openSandbox(other, link)).toContainText(fault);
  await expectMachines(other, 'de', ['PMX1', 'PMX2', 'PMX3']);
});

for (const { lang, root, colorScheme } of LANGUAGES) {
  test(`a cluster is broken, repaired and replaced by keyboard (${lang})`, async ({ page }) => {
    const text = TEXT[lang];
    const complaints = collectPageErrors(page);
    await page.emulateMedia({ colorScheme });
    const panel = await openSandbox(page, `${root}sandbox/`);
    const description = panel.locator('.pic-description');

    await expectPictureReady(panel);
    // Start at the tabs, because the terminal captures Tab.
    await paneTab(page, 'Cluster').focus();
    await tabTo(page, panel.locator('[data-node="PMX1"] .pic-node-name'));
    await tabTo(page, powerButton(panel, text.cut, 'PMX2'), 'ArrowRight');
    await page.keyboard.press('Enter');
    await expect(description).toContainText(text.off);
    await expect(panel.locator('.pic-readout [aria-live]')).toContainText(text.off);
    await expect(description).toContainText(text.noticed);
    await expectNoViolations(page, { bothThemes: false });
    await expect(powerButton(panel, text.restore, 'PMX2')).toBeFocused();
    await page.keyboard.press('Space');
    await expect(description).not.toContainText(text.off);

    const guide = panel.locator('[data-for-cluster]:visible');
    await expect(guide).toHaveAttribute('data-for-cluster', 'page');
    await build(page, lang, (form) => form.getByLabel('Nodes').selectOption('3').then(), true);
    await expect(nodeIn(panel, 'PMX3')).toBeVisible();
    await expect(guide).toHaveAttribute('data-for-cluster', 'other');
    await expectMachines(page, lang, ['PMX1', 'PMX2', 'PMX3']);
    await expectNoViolations(page, { bothThemes: false });

    await page.setViewportSize({ width: 320, height: 640 });
    await expectNoSidewaysScroll(page);
    expect(await description.evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);
    expect(complaints).toEqual([]);
  });
}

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
  await build(page, 'en', async () => undefined);
  await expect(page.locator('[data-node="PMX3"]')).toBeVisible();
});

test('a web interface tab selected before hydration opens', async ({ page, network }) => {
  const release = await network.hold('**/_astro/FreeWorkbench.*.js');
  await page.goto('/en/sandbox/', { waitUntil: 'domcontentloaded' });
  const terminal = page.locator('#sandbox');
  await terminal.getByRole('button', { name: 'https://pmx2:8006' }).click();
  release();
  await expect(terminal.getByRole('treeitem').first()).toBeVisible({ timeout: 60_000 });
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
  context,
}) => {
  const { scenario, entries } = explorationRun();
  const simulation = startSimulation(scenario);
  const journal = { entries, endMs: (entries.at(-1)?.atMs ?? 0) + 5_000 };
  simulation.replay(journal);
  const linkTo = (outcome: string) =>
    `/sandbox/#sandbox?sandbox=run:${encodeRun({ scenario, seed: 1, ...journal, outcome })}`;

  const panel = await openSandbox(page, linkTo(outcomeOf(simulation.world)));
  await expect(panel.locator('.pic-description')).toContainText('PMX');
  await expect(page.locator('.scene-notice')).toBeEmpty();
  const link = await copyLink(panel);
  const saved = decodeRun(link.split('run:')[1] ?? '');
  if (!saved.ok) throw new Error(saved.detail);
  expect(saved.run.entries).toHaveLength(entries.length);
  simulation.replay(checkEntries(simulation, saved.run));
  expect(fingerprintOf(simulation.world)).toBe(saved.run.world);

  const other = await context.newPage();
  await openWidget(other, linkTo('other'), 'sandbox');
  await expect(other.locator('.scene-notice')).toContainText('Der Simulator hat sich geändert');
});
