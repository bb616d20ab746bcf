/** What the web interface downloads, and how soon it answers a click while the sandbox's clock runs. */
import type { Browser, Page, Response } from '@playwright/test';
import { LAPTOP, withBrowser } from './browser.ts';
import { clickOn, PATIENT, timeRounds } from './interaction-speed.ts';
import { weightOf } from './page-weights.ts';

/** The sandbox has two guests. */
const GUESTS = { few: 2, many: 200 };
const FIRST_ID = 1000;

/** Pages, a long grid, a drop-down, a wizard and a request. */
const CLICKS = [
  ...['tree:qemu/100', 'page:hardware', 'page:replication', 'row:100-0', 'button:replication.schedule'],
  ...['page:summary', 'menu:more', 'tree:node/PMX1', 'page:network', 'page:summary'],
  ...['tree:datacenter', 'page:search', 'page:ha', 'page:summary', 'button:guest.create-vm', 'close'],
];

const control = (page: Page, name: string) => page.locator(`[data-control="${name}"]`).first();

/** Opens the first node's tab. Returns the gzipped bytes of the scripts and styles that this downloads. */
export async function weighWebInterface(page: Page): Promise<number> {
  const responses: Response[] = [];
  const collect = (response: Response) => responses.push(response);
  page.on('response', collect);
  await control(page, 'tab:PMX1').click();
  await page.getByRole('tree').waitFor(PATIENT);
  page.off('response', collect);
  const { jsBytes, cssBytes } = await weightOf(page.url(), responses);
  return jsBytes + cssBytes;
}

/** They run, because a running guest has figures that change with the clock. */
async function addGuests(page: Page, count: number): Promise<void> {
  const field = page.locator('.term-entry input');
  const ids = `$(seq ${FIRST_ID} ${FIRST_ID + count - 1})`;
  await page.getByLabel('Speed', { exact: true }).selectOption('60');
  await field.fill(
    `for id in ${ids}; do qm create $id --memory 16 && qm start $id; done; echo $(qm list | grep -c running) guests`,
  );
  await field.press('Enter');
  await page.locator('.term-panel', { hasText: `${count + 1} guests` }).waitFor({ timeout: 600_000 });
}

async function useInterface(page: Page): Promise<void> {
  for (const name of CLICKS) await clickOn(page, control(page, name));
}

async function measure(browser: Browser, base: string, guests: number) {
  const page = await browser.newPage(LAPTOP);
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto(`${base}/en/sandbox/`, { waitUntil: 'networkidle' });
  if (guests > GUESTS.few) await addGuests(page, guests - GUESTS.few);
  const bytes = await weighWebInterface(page);
  await page.getByLabel('Speed', { exact: true }).selectOption('10');
  const speed = await timeRounds(page, CLICKS.length, useInterface);
  await page.close();
  return { bytes, speed: { guests, ...speed } };
}

/** Served at `base`. */
export function measureWebInterface(base: string) {
  return withBrowser(async (browser) => {
    const few = await measure(browser, base, GUESTS.few);
    const many = await measure(browser, base, GUESTS.many);
    return { bytes: few.bytes, clicks: [few.speed, many.speed] };
  });
}
