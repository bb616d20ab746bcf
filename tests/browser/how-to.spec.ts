import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { button, press } from './support/buttons.ts';
import { CONTENT, CONTROLS } from './support/how-to.ts';
import { test } from './support/test.ts';

const UNLOCK = '/en/how-to/unlock-guest/';

const rowOf = (page: Page, hasText: string): Locator =>
  page.locator('.guide-command, .own-command', { hasText }).first();
const fieldOf = (page: Page, name: string): Locator => page.locator(`main [name=${name}]:visible`).first();
const answer = (page: Page, name: string): Promise<void> => button(page, name).click();
const clipboardOf = (page: Page): Promise<string> => page.evaluate(() => navigator.clipboard.readText());

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('the keyboard leads from the index to a guide, its exercise and back', async ({ page }) => {
  const follow = (name: string) =>
    page.getByRole('main').getByRole('link', { name, exact: true }).press('Enter');
  await page.goto('/en/how-to/');
  await expect(page.locator('.lab-index a').first()).toHaveText(/^A node is down/);
  await follow('A disk of rpool has failed, from which the node boots');
  await page.waitForURL(/replace-boot-disk/);
  await expect(page.locator('.guide-deciding').first()).toContainText('FAULTED');
  await press(page, 'No, they are different or missing');
  await expect(page.getByRole('link', { name: 'admin guide’s steps' })).toHaveAttribute('href', /pve-docs/);
  await expectNoViolations(page, { within: '.guide-verdict:not([hidden])' });
  await follow('Practise this');
  await expect(page.locator('.guide-task')).toContainText('rpool');
  await follow('How-to guide');
  await expect(page).toHaveURL(/\/en\/how-to\/replace-boot-disk\/$/);
});

test('Copy asks for missing names at the command, and copies only valid ones', async ({ page }) => {
  await page.goto(UNLOCK);
  await page.evaluate(() => navigator.clipboard.writeText('untouched'));
  const row = rowOf(page, 'delsnapshot');
  const copy = row.getByRole('button', { name: /^Cop(y|ied)$/ });
  const guest = row.locator('[name=guest]');
  await copy.press('Enter');
  await expect(row).toContainText('Nothing was copied. First enter or correct: Guest type, Guest ID, ');
  await expect(row.getByRole('combobox')).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(guest).toBeFocused();
  expect(await clipboardOf(page)).toBe('untouched');
  await page.keyboard.type(' CT 105\nold\n');
  await expect(copy).toBeFocused();
  await page.keyboard.press('Enter');
  await expect.poll(() => clipboardOf(page)).toMatch(/^pct delsnapshot 105 old( --force)?$/);
  await expect(row.locator('.command-path')).toContainText('105 → Snapshots');

  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('\n-105\n');
  await expect(guest).toBeFocused();
  await expect(guest).toHaveAccessibleDescription(/leading hyphen/);
  await expect(page.locator('var', { hasText: '105' })).toHaveCount(0);
  await expectNoViolations(page, { within: ':is(.guide-command, .own-command):has(:focus)' });
  await page.keyboard.press('Escape');
  await expect(copy).toBeFocused();
});

test('names survive a reload, Back and the other language, and stay out of the cheat sheet', async ({
  page,
}) => {
  const command = rowOf(page, ' unlock ').locator('.command-line');
  await page.goto(UNLOCK);
  await fieldOf(page, 'guest').fill('105');
  await fieldOf(page, 'type').selectOption('ct');
  await page.reload();
  await expect(command).toHaveText('pct unlock 105');
  await expect(page).toHaveURL(UNLOCK);
  await page.goto('/en/cheat-sheet/');
  await expect(fieldOf(page, 'guest')).toHaveValue('');
  await page.goBack();
  await expect(command).toHaveText('pct unlock 105');
  await page.goto('/how-to/unlock-guest/');
  await expect(command).toHaveText('pct unlock 105');
  await page.getByRole('button', { name: 'Neu beginnen' }).first().click();
  await page.reload();
  await expect(command).toHaveText('qm unlock {GUEST}');
});

test('names and answers carry over to the next guide, and hide other branches except on paper', async ({
  page,
}) => {
  const removal = rowOf(page, 'pvecm qdevice remove');
  await page.goto('/en/how-to/start-from-replica/');
  await fieldOf(page, 'failed').fill('cellar');
  await fieldOf(page, 'guest').fill('VM 105');
  await answer(page, 'Only disks that it can do without are missing');
  await fieldOf(page, 'spare').fill('mp0');
  await expect(fieldOf(page, 'spare')).toHaveAccessibleDescription(/you have chosen a VM/);
  await page.goto(UNLOCK);
  await expect(rowOf(page, ' unlock ')).toContainText('qm unlock 105');
  await expect(fieldOf(page, 'guest')).toHaveAccessibleDescription(/from another guide/);
  await fieldOf(page, 'guest').fill('CT 106');
  await expect(fieldOf(page, 'guest')).not.toHaveAccessibleDescription(/from another guide/);

  await page.goto('/en/how-to/add-node/');
  await answer(page, 'Without a QDevice');
  await expect(removal).toBeHidden();
  await expect(page.locator('.guide-confirm:visible').first()).toContainText('must not contain device');
  await page.goto('/how-to/remove-dead-node/');
  await expect(rowOf(page, 'delnode')).toContainText('pvecm delnode cellar');
  await expect(page.locator('#check-qdevice')).toContainText(/kein QDevice\.\s+Aus einer anderen Anleitung/, {
    useInnerText: true,
  });
  await expect(removal).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(removal).toBeVisible();
});

test('the update guide hides the checks for other clusters, and leads on to the next node', async ({
  page,
}) => {
  const stopHa = rowOf(page, 'stop pve-ha-lrm');
  await page.goto('/en/how-to/update-node/');
  for (const name of ['2 of 2: two nodes', 'All are OK, or there are none', 'There is no Ceph'])
    await answer(page, name);
  await expect(page.locator('.names-status')).toContainText('stop HA on the other node before you reboot');
  await expect(stopHa).toBeVisible();
  await answer(page, 'Change: Which votes does the cluster have?');
  await answer(page, '3 of 3: two nodes and a QDevice');
  await expect(stopHa).toBeHidden();
  await expect(page.locator('.guide-check[data-state=open]:not(.guide-verify *):visible')).toHaveCount(0);
  await page.emulateMedia({ media: 'print' });
  await expect(stopHa).toBeVisible();
  await expect(page.locator('.guide-next')).toBeHidden();
  await expect(page.locator('[data-verdict]:not(.guide-verify *):visible')).toHaveText(
    /bring them back.*Go to step 1\./s,
  );
  await page.emulateMedia({ media: null });
  await page.locator('.command-host var:visible').first().press('Enter');
  await fieldOf(page, 'node').fill('hv01');

  await fieldOf(page, 'ct').fill('105');
  await page.locator('[name=replica]:visible').first().fill('hv02');
  await press(page, 'Now update hv02');
  await expect(page.getByRole('heading', { name: 'Checks' })).toBeFocused();
  await expect(page.getByRole('heading', { name: 'Checks' })).toBeInViewport();
  await expect(rowOf(page, 'pct migrate')).toContainText('Shell: hv02 pct migrate {CT} hv01');
  await expect(page.locator('[aria-invalid=true]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Now update the next node' }).click();
  await expect(rowOf(page, 'pct migrate')).toContainText('Shell: Node to update pct migrate {CT} hv02');
});

test('a block for the nested lab refuses one id twice, and is the same copied or selected', async ({
  page,
}) => {
  await page.goto('/en/nested-lab/');
  const row = rowOf(page, 'qm rollback');
  await fieldOf(page, 'pmx1').fill('701');
  await fieldOf(page, 'pmx2').fill('701');
  await row.getByRole('button', { name: 'Copy' }).click();
  await expect(row).toContainText('The two must differ.');
  await row.getByRole('textbox', { name: 'PMX2' }).fill('702');
  await row.getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => clipboardOf(page)).toMatch(/^\(\n {2}set -e\n {2}for id in 701 702;.*\)$/s);
  await row.locator('.command-line').selectText();
  expect(await page.evaluate(() => String(getSelection()))).toBe(await clipboardOf(page));
});

test('the cheat sheet copies without the Clipboard API, and selects the command if that fails too', async ({
  page,
}) => {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await page.goto('/en/cheat-sheet/');
  const row = rowOf(page, 'zpool scrub');
  await fieldOf(page, 'pool').fill('my pool');
  await row.getByRole('button', { name: 'Copy' }).click();
  await fieldOf(page, 'job').press('ControlOrMeta+v');
  await expect(fieldOf(page, 'job')).toHaveValue("zpool scrub 'my pool'");
  await page.evaluate(() => Reflect.set(document, 'execCommand', () => false));
  await row.getByRole('button', { name: 'Copy' }).click();
  await expect(row).toContainText('The browser refused');
  expect(await page.evaluate(() => String(getSelection()))).toBe("zpool scrub 'my pool'");
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('a guide has placeholders, their legend, every branch and no controls', async ({ page }) => {
    await page.goto(UNLOCK);
    await expect(rowOf(page, ' unlock ')).toContainText('qm unlock {GUEST}');
    await expect(page.locator('main')).toContainText(/pct instead of qm.*\{GUEST\} Guest ID/s, {
      useInnerText: true,
    });
    for (const path of [UNLOCK, '/en/how-to/rejoin-node/']) {
      await page.goto(path);
      await expect(page.locator(`${CONTENT}:not(:visible)`)).toHaveCount(0);
      await expect(page.locator(CONTROLS)).toHaveCount(0);
    }
  });
});
