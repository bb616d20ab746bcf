/** The same work in two tabs, on plain http. */
import { expect, type Page, test } from '@playwright/test';
import { packFile } from '#course/files/packed.ts';
import { INTRANET_HOST, SHARED_PROCESS_FLAGS } from '#tools/browser/chromium.ts';
import { SHARED_PAPER_LAB } from '../unit/course/exercise/shared-files.ts';

test.use({
  baseURL: ({ baseURL }, use) => use(baseURL?.replace('localhost', INTRANET_HOST)),
  // The hand-over depends on timing, so each tab gets its own process, as it does for a learner.
  launchOptions: ({ launchOptions }, use) =>
    use({
      ...launchOptions,
      args: launchOptions.args.filter((flag) => !SHARED_PROCESS_FLAGS.includes(flag)),
    }),
});

const offer = (page: Page) => page.getByRole('button', { name: 'Continue here' });
const record = (page: Page) => page.evaluate(() => localStorage.getItem('quorate.record /'));
const expectOutput = (page: Page, word: string) =>
  expect(page.locator('.term-log')).toContainText(`${word}-42`);

async function enter(page: Page, word: string): Promise<void> {
  await expect(page.locator('.term-status')).toContainText(/Ready|exit code/);
  await page.locator('.term-entry input').fill(`echo ${word}-$((6*7))`);
  await page.keyboard.press('Enter');
  await expectOutput(page, word);
  await page.waitForFunction((text) => Object.values(localStorage).join().includes(text), `echo ${word}`);
}

/** One page that saves its run itself, and one activity with a store of its own. */
const PLACES = { 'the sandbox': '/en/sandbox/', 'a drill': '/en/drills/ticket/#drill?drill=case:128766' };

for (const [place, address] of Object.entries(PLACES)) {
  test(`two tabs lose nothing in ${place}`, async ({ page, context }) => {
    await context.addInitScript(() => {
      localStorage.setItem('quorate-terminal', 'plain');
      localStorage.setItem('quorate-input-mode', 'type');
    });
    await page.goto(address);
    await enter(page, 'first');
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    const other = await context.newPage();
    await other.goto(page.url());
    await expectOutput(other, 'first');
    await enter(other, 'second');
    await expect(page.locator('.term-entry')).toHaveCount(0);
    await offer(page).press('Enter');
    await expectOutput(page, 'second');
    await expect(offer(other)).toBeVisible();
    await enter(page, 'third');
    await other.goto('/en/about/');
    expect(await other.evaluate(() => Object.values(localStorage).join())).toContain('echo third');
    await expect(offer(page)).toHaveCount(0);
    expect((await record(page)) ?? '').not.toMatch(/solutions\W+[1-9]/);
  });
}

test('two tabs lose nothing in a paper lab', async ({ page, context }) => {
  await page.goto(`/en/exercise/#?exercise=file:${packFile(SHARED_PAPER_LAB)}`);
  await expect(page.getByRole('textbox')).toBeVisible();
  const other = await context.newPage();
  await other.goto(page.url());
  await offer(page).press('Enter');
  await page.getByRole('textbox').fill('3');
  await page.keyboard.press('Enter');
  await expect(other.getByText('Your saved work was changed')).toBeVisible();
  await offer(other).press('Enter');
  await expect(other.locator('.lab-paper')).toBeVisible();
  await expect(other.getByRole('textbox')).toHaveCount(0);
});
