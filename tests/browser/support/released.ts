/**
 * Browser test helpers that open samples of links and stored data from earlier releases, and check that they
 * still work.
 */
import { expect, type Page } from '@playwright/test';
import { listedHosts, type Sample } from '../../released/samples.ts';
import { takeOver } from './demo.ts';
import { typeCommand } from './make-exercise.ts';
import { waitForWidget } from './widgets.ts';
import { expectPictureReady } from './workbench.ts';

/** Runs in the page. Unlike Playwright's clock, this can be removed, so the next test can share the context. */
function shiftDate(shiftMs: number): void {
  const { now } = Date;
  Date.now = () => now() + shiftMs;
  window.Date = new Proxy(Date, {
    construct: (target, args, kind) => Reflect.construct(target, args.length > 0 ? args : [Date.now()], kind),
  });
}

/** Restores the sample's storage and clock in the browser, then opens the sample's page. */
export async function openSample(page: Page, sample: Sample) {
  const { link, page: path = link, asks, session = {}, clock, presses = [] } = sample;
  const local = { ...sample.local };
  if (asks || !sample.local) local['quorate-terminal'] = 'plain';
  if (asks) local['quorate-input-mode'] = 'type';
  if (clock) await page.addInitScript(shiftDate, Date.parse(clock) - Date.now());
  // Open the favicon to get access to the site's storage without running any script.
  await page.goto('/favicon.svg');
  await page.evaluate(
    (stored) => {
      for (const [key, value] of Object.entries(stored.local)) localStorage.setItem(key, value);
      for (const [key, value] of Object.entries(stored.session)) sessionStorage.setItem(key, value);
    },
    { local, session },
  );
  await page.goto(link ?? path);
  for (const name of presses.map((pattern) => new RegExp(pattern, 'i')))
    await page
      .getByRole('button', { name })
      .or(page.locator('label', { has: page.getByRole('radio', { name }) }))
      .click();
}

/** Types the sample's read-only lines, so that the terminal shows the state of the cluster. */
export async function runStatusCommands(page: Page, { asks = {} }: Sample) {
  for (const [host, line] of Object.entries(asks)) {
    // A saved demo replays all its earlier steps first, and shows the terminal's tabs only under manual control.
    await page.locator('.wb-view, .demo:not([data-phase="loading"])').first().waitFor();
    if (await page.locator('.demo-take-over').isVisible()) await takeOver(page);
    await expectPictureReady(page);
    await page.locator('.term-tabs').getByRole('tab', { name: host }).click();
    await typeCommand(page, line);
  }
}

export async function expectRun(page: Page, sample: Sample) {
  const { id = '', expected } = sample;
  const { typed = {}, hosts, step } = expected.kept;
  const bench = page.locator(`[data-workbench][id^="${id}"]`);
  await waitForWidget(page, (await bench.getAttribute('id')) ?? id);
  for (const [host, lines] of Object.entries(typed)) {
    await bench.getByRole('tab', { name: host, exact: true }).click();
    for (const line of lines) await expect(bench.locator('[data-pane="terminal"]')).toContainText(line);
  }
  const tabs = bench.locator('.term-tabs').getByRole('tab');
  const readHosts = async () =>
    listedHosts(
      (await tabs.allInnerTexts()).map((tab) => tab.match(/[\w-]+/)?.[0] ?? ''),
      sample,
    );
  if (hosts) await expect.poll(readHosts).toEqual(hosts);
  if (step) await expect(bench).toContainText(new RegExp(`(Schritt|Step) ${step} (von|of)`));
  await expect(bench.locator('.scene-notice')).toBeEmpty();
}
