/** One reader's path through a guide that asks: answers, the verdict, ticks, the final check and the plan. */
import { expect, type Page } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { test } from './support/test.ts';

const NODE_DOWN = '/en/how-to/node-down/';
const WAIT = [/^Nothing answers/, /^No: red cross/, /^It is off/, /^OK or Quorate/, /on the failed node$/];

/** A search by role would take ten times as long on these large pages. */
const firstVisibleButton = (page: Page, name: string | RegExp) =>
  page
    .locator('button:visible')
    .filter({ hasText: name })
    .or(page.getByLabel(name).and(page.locator('button:visible')))
    .first();
const verdict = (page: Page) => page.locator('.guide-verdict > .guide-title:visible');
const steps = (page: Page) => page.locator('.guide-step h3:visible');

async function answer(page: Page, names: readonly RegExp[]): Promise<void> {
  for (const name of names) await firstVisibleButton(page, name).click();
}

test.use({ viewport: { width: 390, height: 844 }, reducedMotion: 'reduce' });

test('on a phone, the menu leads to a verdict that is seen and heard, and to the steps of that case', async ({
  page,
}) => {
  await page.goto('/en/');
  await firstVisibleButton(page, 'Menu').click();
  await page.locator('#site-menu').getByRole('link', { name: 'Is a node down?' }).click();
  await expect(page.locator('.guide-check').first()).toHaveAttribute('data-state', 'open');
  await expect(verdict(page)).toHaveCount(0);
  await answer(page, WAIT);
  await expect(verdict(page)).toHaveText(/^Wait four minutes/);
  await expect(page.locator('.guide-verdict:not([hidden])')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.names-status')).toHaveText(
    /^What to do now: Wait four minutes.* These steps remain: Wait for HA; Keep the failed node off\.$/,
  );
  await expect(steps(page)).toHaveText(['Wait for HA', 'Keep the failed node off']);
  await expectNoViolations(page);

  await firstVisibleButton(page, 'Show all cases').click();
  await expect(steps(page)).toHaveCount(await page.locator('.guide-step').count());
  await firstVisibleButton(page, 'Show only my case').click();
  await expect(steps(page)).toHaveCount(2);
  await page.goto(`${NODE_DOWN}#2-restore-quorum`);
  await expect(page.getByRole('heading', { name: 'Override the quorum' })).toBeInViewport();
});

test('by keyboard, an answer that stops the guide shows its way on, and can be changed', async ({ page }) => {
  await page.goto(NODE_DOWN);
  await firstVisibleButton(page, 'The node answers').press('Enter');
  await expect(verdict(page)).toHaveText(/^The node is running/);
  await expect(steps(page)).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'What not to do' })).toBeVisible();
  await expect(firstVisibleButton(page, 'Change: Does anything')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(firstVisibleButton(page, 'Nothing answers')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(page.locator('.names-status')).toHaveText('Next: Is the node still in the cluster?');
  await firstVisibleButton(page, /^Yes: green tick/).press('Enter');
  await expect(verdict(page)).toHaveText(/^Repair the node’s LAN/);
  await expect(page.locator('.guide-check:visible')).toHaveCount(2);
});

test('one incident leads from a dead node to the rescue on the next day, in new tabs', async ({
  page,
  context,
}) => {
  const open = (tab: Page) => tab.locator('.guide-check[data-state=open]:not(.guide-verify *):visible > h3');
  await page.goto(NODE_DOWN);
  await answer(page, [...WAIT.slice(0, 3), /^No quorum or/, /^Without a QDevice/, /on the failed node$/]);
  await firstVisibleButton(page, /^Done: Cut the node/).press('Enter');
  await expect(firstVisibleButton(page, /^Reopen: Cut the node/)).toBeFocused();
  await page.getByRole('main').getByRole('link', { name: 'Start guests without quorum' }).first().click();
  await expect(open(page)).toHaveText([
    'Does a missing node answer a ping?',
    'Is every missing node off, and will it stay off?',
  ]);
  await expect(open(page).first()).toBeInViewport();
  await expect(verdict(page)).toHaveCount(0);
  await answer(page, [/^None answers/, /^Yes, that is confirmed/]);
  await expect(verdict(page)).toHaveText(/^Lower the expected votes/);
  await page.goto('/en/how-to/after-failover/');
  await answer(page, [
    /^Yes, or I do not/,
    /^Not yet/,
    /^On another node/,
    /^Done: Disable/,
    /^Done: Rename/,
  ]);

  const tomorrow = await context.newPage();
  const notice = tomorrow.locator('.guide-earlier');
  await tomorrow.clock.setFixedTime(Date.now() + 24 * 3_600_000);
  await tomorrow.goto('/how-to/after-failover/');
  await expect(notice).toContainText('Sie behalten die letzten Daten');
  await expect(verdict(tomorrow)).toHaveCount(0);
  await expectNoViolations(tomorrow, { within: '.guide-earlier' });
  await firstVisibleButton(tomorrow, 'Weitermachen').click();
  await expect(open(tomorrow).first()).toHaveText('Ist der ausgefallene Node zurück?');
  await expect(tomorrow.locator('.guide-step[data-state=done]')).toHaveCount(2);

  await firstVisibleButton(tomorrow, 'Neu beginnen').click();
  await expect(notice).toBeHidden();
  await expect(page.getByRole('alert').filter({ hasText: 'in another tab' })).toBeVisible();
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('incident');
  await answer(page, [/^Yes, or I do not/, /^Yes: green tick/, /the guest is back on the failed node$/]);
  await expect(verdict(page)).toHaveText(/^The old disks are safe/);
  await expect(steps(page).first()).toHaveText('Hand the guest back to HA');
});

test('the short way after a failover has three steps, and the final check passes only as a whole', async ({
  page,
}) => {
  const result = page.locator('.guide-verify').locator(verdict(page));
  await page.goto('/en/how-to/after-failover/');
  await answer(page, [/^No, for none/, /^Not yet/, /^On another node/]);
  await expect(steps(page)).toHaveText([
    'Switch the failed node on',
    'Check the replication',
    'Migrate the guest back',
  ]);
  await answer(page, [/^The numbers are equal/, /^All are connected/, /^All answer/, /old timestamp$/]);
  await expect(result).toHaveText('That node can take over no guest.');
  await answer(page, [
    /^Open: Is every replica/,
    /^Every job is enabled/,
    /^Open: Can every/,
    /^Nothing stands/,
  ]);
  await expect(result).toHaveText('That node can take over no guest.');
  await answer(page, [/^Change: Is HA ready/, /^Yes, all of this/]);
  await expect(result).toHaveText('The cluster is ready for the next failover.');
  await expectNoViolations(page, { within: '.guide-verify' });
});

test('the plan refuses what cannot work, is printed, and reaches a new tab only on request', async ({
  page,
  context,
}) => {
  const BUILD = '/en/how-to/build-cluster/';
  const field = (name: string, tab = page) => tab.locator(`.guide-plan [name=${name}]`);
  await page.goto(BUILD);
  await field('first0').fill('172.16.2.1');
  await field('second0').fill('172.16.1.2');
  await expect(field('second0')).toHaveAccessibleDescription(/is in another subnet/);
  await expect(page.locator('var', { hasText: '172.16' })).toHaveCount(0);
  await field('second0').fill('172.16.2.2');
  await field('first').fill('cellar');

  const other = await context.newPage();
  await other.goto(BUILD);
  await expect(field('first0', other)).toHaveValue('');
  await page.getByRole('checkbox', { name: /^Remember the plan/ }).check();
  await expect(field('first0', other)).toHaveValue('172.16.2.1');
  await firstVisibleButton(other, 'Start again').click();
  await other.reload();
  await expect(field('first', other)).toHaveValue('cellar');
  await other.emulateMedia({ media: 'print' });
  await expect(other.locator('.guide-plan')).toContainText(/address on link 0 172\.16\.2\.2/, {
    useInnerText: true,
  });

  await page.getByRole('checkbox', { name: /^Remember the plan/ }).uncheck();
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('plan');
  await expect(field('first0')).toHaveValue('172.16.2.1');
});
