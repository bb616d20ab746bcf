import { expect, type Page } from '@playwright/test';
import { encodeRun } from '../../src/course/run/saved-run.ts';
import { startSimulation } from '../../src/shell/simulation.ts';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { openWidget, tabTo, waitForWidget } from './support/widgets.ts';
import { openMenu } from './support/workbench.ts';

const SCENARIO = 'pair-qdevice';
const PATIENT = { timeout: 30_000 };

/** Eight minutes in which a node loses its power and its guest starts on the other one. */
function lostNode(): string {
  const simulation = startSimulation(SCENARIO);
  const wait = (ms: number) => simulation.apply({ kind: 'advance', ms });
  for (const host of ['PMX1', 'PMX2', 'zeuge']) simulation.apply({ kind: 'shell.open', session: host, host });
  for (const text of ['qm create 100', 'ha-manager add vm:100']) {
    simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
    wait(5000);
  }
  wait(120_000);
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
  wait(360_000);
  return encodeRun({ scenario: SCENARIO, seed: 1, ...simulation.journal });
}

const RUN = lostNode();

const TEXT = {
  de: {
    back: 'VM 100 ist wieder erreichbar.',
    question: /QDevice-Host zeuge/,
    away: /VM 100: seit .* nicht erreichbar/,
    swap: 'Mit diesem Lauf weitermachen',
    close: 'Vergleich schließen',
    moment: 'Zurückspulen',
  },
  en: {
    back: 'VM 100 is reachable again.',
    question: /QDevice host zeuge/,
    away: /VM 100: down for .* so far/,
    swap: 'Continue with this run',
    close: 'Close the comparison',
    moment: 'Rewind',
  },
} as const;

async function openStory(page: Page, root: string) {
  await page.goto(`${root}terminal/#?terminal=run:${RUN}`);
  const timeline = page.locator('[data-pane="timeline"]');
  await timeline.locator('.tl-toggle').press('Enter');
  return timeline;
}

for (const { lang, root, colorScheme } of LANGUAGES) {
  test(`a what-if run shows the alternative outcome, by keyboard (${lang})`, async ({ page }) => {
    const text = TEXT[lang];
    const complaints = collectPageErrors(page);
    await page.emulateMedia({ colorScheme });
    const timeline = await openStory(page, root);
    await expect(timeline).toContainText(text.back, PATIENT);

    const moment = timeline.getByRole('slider', { name: text.moment });
    await moment.focus();
    await page.keyboard.press('Home');
    // After a rewind, the timeline still describes the whole run.
    await expect(timeline).toContainText(text.back);

    await tabTo(page, timeline.getByRole('button', { name: text.question }));
    await page.keyboard.press('Enter');
    const other = timeline.locator('.timeline-other');
    await expect(other).toContainText(text.away, PATIENT);
    await expectNoViolations(page, { bothThemes: false });
    await page.setViewportSize({ width: 320, height: 640 });
    await expectNoSidewaysScroll(page);

    await other.getByRole('button', { name: text.swap }).press('Enter');
    await expect(timeline.locator('.timeline > .timeline-outages')).toContainText(text.away, PATIENT);
    await other.getByRole('button', { name: text.close }).press('Enter');
    await expect(other).toHaveCount(0);
    expect(complaints).toEqual([]);
  });
}

test('the version chosen in one terminal applies on other pages', async ({ page }) => {
  await openMenu(await openWidget(page, '/terminal/', 'terminal'));
  const release = page.getByLabel(/^Version/);
  await expect(release).toHaveValue('9.2');
  await release.selectOption('7.3');
  await page.goto('/clustering/quorum/#quorum');
  await openMenu(await waitForWidget(page, 'quorum'));
  await expect(page.getByLabel(/^Version/).first()).toHaveValue('7.3', PATIENT);
});

test('a report of a difference goes to the clipboard', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openMenu(await openWidget(page, '/en/terminal/', 'terminal'));
  await page.locator('summary', { hasText: 'Report a difference' }).click();
  await page.getByLabel('What would the real command have shown?').fill('forty-two');
  await page.getByRole('button', { name: 'Copy the report' }).click();
  await expect(page.getByText('Report copied.')).toBeVisible(PATIENT);
  const report = await page.evaluate(() => navigator.clipboard.readText());
  expect(report).toContain('forty-two');
  expect(report).toMatch(/terminal=run/);
});

test('no timeline label is clipped at any tested width', async ({ page }) => {
  await page.goto('/en/sandbox/');
  await page.getByRole('button', { name: 'Cut power: PMX1' }).click();
  await page.getByLabel('Speed').selectOption('60');
  await expect(page.locator('.tl-strip')).toContainText('VM 100 up', PATIENT);
  await page.getByRole('button', { name: 'Pause' }).click();
  const cutLabels = () =>
    page.locator('.tl-strip li > span, .tl-head p').evaluateAll((labels) =>
      labels
        .filter((label) => {
          const [own, box] = [label, label.parentElement ?? label].map((one) => one.getBoundingClientRect());
          const isOutside = !own || !box || own.right > box.right + 1 || own.bottom > box.bottom + 1;
          return isOutside || label.scrollWidth > label.clientWidth;
        })
        .map((label) => label.textContent),
    );
  for (const width of [1366, 900, 600, 390, 320]) {
    await page.setViewportSize({ width, height: 768 });
    await expect.poll(cutLabels, { message: `at ${width} px` }).toEqual([]);
  }
});
