/**
 * Measures the download size of the simulated Proxmox VE web interface, and its click latency while the sandbox's
 * clock runs.
 */
import type { Page, Response } from '@playwright/test';
import { openBarePage } from './bare-page.ts';
import { openPage, UNTIL_IDLE, withBrowser } from './browser.ts';
import { CLOCK, clickOn, type InteractionSpeed, timeRounds } from './click-latency.ts';
import { scaled, variants } from './effort.ts';
import { weightOf } from './page-weights.ts';

/** The guest counts to measure. `few` is the number that the sandbox starts with. */
const GUESTS = { few: 2, many: scaled(200, 3) };
/** `many` takes every action of `few`. */
const CASES = scaled<readonly (keyof typeof GUESTS)[]>(['few', 'many'], ['many']);
const FIRST_ID = 1000;

/**
 * The controls to click in each round. They cover page changes, a long grid, a drop-down, a wizard and an API
 * request.
 */
const CLICKS = [
  'tree:qemu/100',
  'page:hardware',
  'page:replication',
  'row:100-0',
  'button:replication.schedule',
  'page:summary',
  'menu:more',
  'tree:datacenter',
  'page:search',
  'page:ha',
  'page:summary',
  'tree:node/PMX1',
  'page:network',
  'page:summary',
  'button:guest.create-vm',
  'close',
];

const control = (page: Page, name: string) => page.locator(`[data-control="${name}"]`).first();

async function openSandbox(page: Page, url: string): Promise<void> {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto(url, UNTIL_IDLE);
  await page.locator('astro-island:not([ssr]) .term-panel', { hasText: 'Debian GNU/Linux' }).waitFor();
}

async function enter(page: Page, line: string, lastOutput: string): Promise<void> {
  const field = page.locator('.term-entry input');
  await field.fill(line);
  await field.press('Enter');
  await page.locator('.term-panel', { hasText: lastOutput }).waitFor({ timeout: 600_000 });
}

async function openInterface(page: Page): Promise<void> {
  await control(page, 'tab:PMX1').click();
  await page.getByRole('tree').waitFor();
}

/**
 * Returns the gzipped bytes that opening the first node's web interface downloads in the open sandbox. The
 * interface shares code with the terminal's programs. With `preloadsPrograms`, those are loaded first, as in an idle
 * lab, so the shared code is not counted.
 */
export async function weighWebInterface(page: Page, preloadsPrograms: boolean): Promise<number> {
  if (preloadsPrograms) await enter(page, 'help --all > /dev/null; echo "loaded $?"', 'loaded 0');
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  await openInterface(page);
  const { jsBytes, cssBytes } = await weightOf(page.url(), responses);
  return jsBytes + cssBytes;
}

/** Creates guests and starts them, because a running guest has figures that change with the clock. */
async function addGuests(page: Page, count: number): Promise<void> {
  const ids = `$(seq ${FIRST_ID} ${FIRST_ID + count - 1})`;
  const loop = `for id in ${ids}; do qm create $id --memory 16 && qm start $id; done`;
  await page.getByLabel('Speed', { exact: true }).selectOption('60');
  await enter(page, `${loop}; echo $(qm list | grep -c ' VM ') added`, `${count} added`);
}

async function clickThroughInterface(page: Page): Promise<void> {
  for (const name of CLICKS) await clickOn(page, control(page, name));
}

async function timeClicks(page: Page, base: string, guests: number) {
  await openSandbox(page, `${base}/en/sandbox/`);
  if (guests > GUESTS.few) await addGuests(page, guests - GUESTS.few);
  await openInterface(page);
  await page.getByLabel('Speed', { exact: true }).selectOption('10');
  await page.locator(CLOCK).waitFor({ state: 'attached' });
  return { guests, ...(await timeRounds(page, CLICKS.length, clickThroughInterface)) };
}

/** Times clicks on a minimal page, as the baseline for the web interface. */
async function timeBarePage(page: Page): Promise<InteractionSpeed> {
  await openBarePage(page);
  return timeRounds(page, CLICKS.length, async () => {
    for (const _ of CLICKS) await clickOn(page, page.locator('button'));
  });
}

/** Measures the site served at `base`. `only` selects `few` or `many` guests. */
export function measureWebInterface(base: string, only = '') {
  return withBrowser(async (browser) => {
    const inNewPage = async <T>(measure: (page: Page) => Promise<T>): Promise<T> => {
      const page = await openPage(browser);
      return measure(page).finally(() => page.close());
    };
    const weigh = (preloadsPrograms: boolean) =>
      inNewPage(async (page) => {
        await openSandbox(page, `${base}/sandbox/`);
        return weighWebInterface(page, preloadsPrograms);
      });
    const barePage = await inNewPage(timeBarePage);
    const clicks: object[] = [];
    for (const name of CASES) {
      if (!name.includes(only)) continue;
      const speed = await inNewPage((page) => timeClicks(page, base, GUESTS[name]));
      clicks.push({ ...speed, p95Ratio: speed.p95Ms / barePage.p95Ms });
    }
    const bytes: number[] = [];
    for (const preloadsPrograms of variants([true, false])) bytes.push(await weigh(preloadsPrograms));
    const [ownBytes, withSharedBytes] = bytes;
    return { ownBytes, withSharedBytes, barePage, clicks };
  });
}
