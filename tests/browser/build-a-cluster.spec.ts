/** The first chapters, clicked. `lab-layout.spec.ts` goes through all steps with help, and the sweeps click each one. */
import { expect } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { Admin } from './support/admin.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { button } from './support/buttons.ts';
import { keyboard, mouse } from './support/input-device.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { goToNextStep } from './support/task-pane.ts';
import { test } from './support/test.ts';
import { speedUp } from './support/workbench.ts';

const DATACENTER = /^Datacenter/;
const VM = /^100 \(web\)/;

test.use({ viewport: { width: 1366, height: 768 } });

async function goOnTo({ page }: Admin, title: string) {
  await goToNextStep(page);
  await expect(page.locator('.guide h2')).toHaveText(title);
}

async function answer({ page, input }: Admin, option: RegExp) {
  const radio = page.locator('.lab').getByRole('radio', { name: option });
  await expect(radio).toBeVisible();
  await input.press(radio);
  await input.press(page.locator('.guide [type=submit]'));
}

async function createCluster(admin: Admin) {
  await admin.open(DATACENTER, 'Cluster');
  await admin.pressInToolbar('Cluster Information', 'Create Cluster');
  await admin.fill('Cluster Name', 'demo');
  await admin.submit('Create');
  await admin.closeTask('Create Cluster');
}

async function joinCluster(admin: Admin) {
  await goOnTo(admin, 'Add the second node');
  await admin.pressInToolbar('Cluster Information', 'Join Information');
  await admin.submit('Copy Information');
  await admin.submit('Close');
  await admin.input.press(button(admin.page.locator('.lab'), 'Open the web interface of PMX2'));
  await admin.open(DATACENTER, 'Cluster');
  await admin.pressInToolbar('Cluster Information', 'Join Cluster');
  await admin.input.enter(admin.field('textbox', 'Information'));
  await admin.page.keyboard.press('ControlOrMeta+v');
  await admin.fill('Password', 'proxmox');
  await admin.choose('Link 0', '10.10.10.12 (eno2)');
  await admin.scanDialog();
  await admin.submit("Join 'demo'");
  await admin.closeTask('Join Cluster');
}

async function startVm(admin: Admin) {
  await admin.input.press(admin.tree.getByRole('treeitem', { name: VM }));
  await admin.input.press(button(admin.page.getByRole('toolbar'), 'Start'));
}

async function loseQuorum(admin: Admin) {
  await goOnTo(admin, 'Cut the power to PMX2');
  await expect(admin.page.locator('.lab input:invalid')).toHaveCount(0);
  await admin.input.press(admin.page.locator('.guide [type=submit]'));
  await expect(admin.page.locator('.lab input:invalid').first()).toBeFocused();
  await answer(admin, /loses quorum/);
  await admin.input.press(button(admin.page.locator('.lab'), 'Cut power to PMX2'));
  await expect(admin.page.getByText('Predicted correctly')).toBeInViewport();
  await goOnTo(admin, 'Try to start the VM');
  await startVm(admin);
  await expect(admin.page.getByRole('alertdialog').or(admin.dialog)).toContainText('no quorum');
  await admin.page.keyboard.press('Escape');
  await answer(admin, /no quorum/);
}

test('a newcomer builds the cluster by clicking, and sees it lose quorum', async ({ page, context }) => {
  const complaints = collectPageErrors(page);
  const admin = new Admin(page, mouse());
  const spoken = await recordAnnouncements(page);
  const keys = new Admin(page, keyboard(page));
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/');
  await page.getByRole('link', { name: 'Build a cluster' }).click();
  await expect(page.locator('.guide h2')).toHaveText('Create a cluster');
  await expect(page.locator('.lab-where')).toContainText('demo');
  await expect(admin.tree).toBeVisible();
  await expectNoViolations(page, { bothThemes: false });
  await speedUp(page);

  await createCluster(keys);
  await expect.poll(() => spoken.join().match(/Done\. PMX1.*?Ctrl\+comma/g)).toHaveLength(1);
  await joinCluster(keys);
  await loseQuorum(admin);
  expect(await page.evaluate(() => localStorage.getItem('quorate-input-mode'))).toBe('click');
  expect(complaints).toEqual([]);
});
