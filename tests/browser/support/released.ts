/**
 * Browser test helpers that open samples of links, files and stored data from earlier releases, and check that they
 * still work.
 */
import { expect, type Page } from '@playwright/test';
import { formatRecord } from '../../../src/course/record/format.ts';
import { EMPTY_RECORD } from '../../../src/course/record/record.ts';
import { withSummary } from '../../../src/course/record/summary.ts';
import { listedHosts, type Sample } from '../../released/samples.ts';
import { LONG_TIMEOUT } from './admin.ts';
import { typeCommand } from './maker.ts';
import { dropFiles } from './results.ts';
import { waitForWidget } from './widgets.ts';
import { expectPictureReady } from './workbench.ts';

const IMPORT_PAGES = {
  record: '/en/progress/',
  deck: '/en/presenter/builder/',
  exercise: '/en/exercise/',
  assignment: '/en/assignment/',
  'exercise-draft': '/en/trainer/exercise/',
  'assignment-draft': '/en/trainer/assignment/',
};

async function importFile(page: Page, { of, name, text }: NonNullable<Sample['file']>) {
  await page.goto(IMPORT_PAGES[of]);
  await expect(page.locator('astro-island[ssr]:has([type=file])')).toHaveCount(0);
  if (of === 'deck') await page.getByText('Logo and file').click();
  await page
    .locator(of === 'deck' ? '[type=file][accept*=json]' : '[type=file]')
    .setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) });
  if (of === 'record') await page.getByRole('button', { name: 'Merge with my progress' }).click();
  if (of === 'record' || of === 'deck')
    await expect(page.getByRole('status').filter({ hasText: /imported/i })).toBeVisible();
}

/** Runs in the page. Unlike Playwright's clock, this can be removed, so the next test can share the context. */
function shiftDate(shiftMs: number): void {
  const { now } = Date;
  Date.now = () => now() + shiftMs;
  window.Date = new Proxy(Date, {
    construct: (target, args, kind) => Reflect.construct(target, args.length > 0 ? args : [Date.now()], kind),
  });
}

/** Restores the sample's storage, files and clock in the browser, then opens the sample's page. */
export async function openSample(page: Page, sample: Sample) {
  const {
    link,
    page: path = link,
    drops,
    asks,
    session = {},
    file,
    suspendData,
    clock,
    presses = [],
  } = sample;
  const local = { ...sample.local };
  if (asks || !sample.local) local['quorate-terminal'] = 'plain';
  if (asks) local['quorate-input-mode'] = 'type';
  if (suspendData) local['quorate.record /'] = formatRecord(withSummary(EMPTY_RECORD, suspendData));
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
  if (file) await importFile(page, file);
  if (path) await page.goto(link ?? path);
  if (drops) await dropFiles(page, drops);
  for (const name of presses.map((pattern) => new RegExp(pattern, 'i')))
    await page
      .getByRole('button', { name })
      .or(page.locator('label', { has: page.getByRole('radio', { name }) }))
      .click();
}

/** Types the sample's read-only lines, so that the terminal shows the state of the cluster. */
export async function runStatusCommands(page: Page, { asks = {} }: Sample) {
  for (const [host, line] of Object.entries(asks)) {
    // A saved demo replays all its earlier steps first.
    await expectPictureReady(page, LONG_TIMEOUT);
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
