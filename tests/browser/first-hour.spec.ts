import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { Admin, LONG_TIMEOUT } from './support/admin.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { goToNextStep } from './support/guide.ts';
import { keyboard, mouse } from './support/input-device.ts';
import { firstHourCheck } from './support/lab-layout.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { changeLanguage, speedUp } from './support/workbench.ts';

const DESKTOP = { width: 1366, height: 768 };
const DATACENTER = /^Datacenter/;
const VM = /^100 \(web\)/;

test.use({ actionTimeout: 30_000, viewport: DESKTOP });

const button = ({ page }: Admin, name: string) =>
  page.locator('.lab').getByRole('button', { name, exact: true });

let expectFits: ReturnType<typeof firstHourCheck>;

async function leaveResult(page: Page, next: string) {
  await expect(page.locator('.lab-next')).toBeVisible(LONG_TIMEOUT);
  await expectFits(`the result before ${next}`);
  await goToNextStep(page);
}

async function goOnTo({ page }: Admin, title: string) {
  await leaveResult(page, title);
  await expect(page.locator('.guide h2')).toHaveText(title, LONG_TIMEOUT);
  await expect(page.locator('.guide h2')).toBeInViewport();
  await expectFits(title);
}

async function answer({ page, input }: Admin, option: RegExp) {
  const radio = page.locator('.lab').getByRole('radio', { name: option });
  await expect(radio).toBeVisible(LONG_TIMEOUT);
  await expectFits(`before the answer ${option}`);
  await input.press(radio);
  await input.press(page.locator('.guide [type=submit]'));
  await expectFits(`after the answer ${option}`);
}

async function expectAccessible({ page }: Admin, state: string) {
  await expectNoViolations(page, { state });
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await page.setViewportSize(DESKTOP);
}

async function createCluster(admin: Admin) {
  await admin.open(DATACENTER, 'Cluster');
  await admin.press('Cluster Information', 'Create Cluster');
  await admin.fill('Cluster Name', 'demo');
  await admin.submit('Create');
  await admin.closeTask('Create Cluster');
}

async function joinCluster(admin: Admin) {
  await goOnTo(admin, 'Add the second node');
  await admin.press('Cluster Information', 'Join Information');
  await admin.submit('Copy Information');
  await admin.submit('Close');
  await admin.input.press(button(admin, 'Open the web interface of PMX2'));
  await admin.open(DATACENTER, 'Cluster');
  await admin.press('Cluster Information', 'Join Cluster');
  await admin.input.enter(admin.field('textbox', 'Information'));
  await admin.page.keyboard.press('ControlOrMeta+v');
  await admin.fill('Password', 'proxmox');
  await admin.choose('Link 0', '10.10.10.12 (eno2)');
  await admin.submit("Join 'demo'");
  await admin.closeTask('Join Cluster');
}

async function startVm(admin: Admin) {
  await admin.input.press(admin.tree.getByRole('treeitem', { name: VM }));
  await admin.input.press(
    admin.page.getByRole('toolbar').getByRole('button', { name: 'Start', exact: true }),
  );
}

async function loseQuorum(admin: Admin) {
  await goOnTo(admin, 'Cut the power to PMX2');
  await expect(admin.page.locator('.lab input:invalid')).toHaveCount(0);
  await admin.input.press(admin.page.locator('.guide [type=submit]'));
  await expect(admin.page.locator('.lab input:invalid').first()).toBeFocused();
  await answer(admin, /loses quorum/);
  await admin.input.press(button(admin, 'Cut power to PMX2'));
  await expect(admin.page.getByText('Predicted correctly')).toBeInViewport(LONG_TIMEOUT);
  await goOnTo(admin, 'Try to start the VM');
  await startVm(admin);
  await expect(admin.page.getByRole('alertdialog').or(admin.dialog)).toContainText('no quorum');
  await admin.page.keyboard.press('Escape');
  await answer(admin, /no quorum/);
  await goOnTo(admin, 'Bring PMX2 back');
  await admin.input.press(button(admin, 'Power on PMX2'));
  await goOnTo(admin, 'Start the VM');
  await startVm(admin);
}

async function addThirdVote(admin: Admin) {
  const type = async (host: string, line: string, answers: Parameters<Admin['type']>[2] = []) => {
    await expect(admin.page.locator('.lab-where')).toContainText(line);
    if (host === 'PMX2') await admin.input.press(button(admin, `Open the terminal of ${host}`));
    // After a power cut, Enter logs in again.
    await admin.page.getByLabel(`Command line on ${host}`).press('Enter');
    await admin.type(host, line, answers);
  };
  await goOnTo(admin, 'Prepare the witness');
  await type('zeuge', 'apt install -y corosync-qnetd');
  await goOnTo(admin, 'Prepare both nodes');
  for (const node of ['PMX1', 'PMX2']) await type(node, 'apt install -y corosync-qdevice');
  await goOnTo(admin, 'Add the third vote');
  await type('PMX1', 'pvecm qdevice setup 192.0.2.20', [
    [/yes\/no/, 'yes'],
    [/password/, 'proxmox'],
  ]);
  await goOnTo(admin, 'Cut the power again');
  await answer(admin, /keeps quorum/);
  await admin.input.press(button(admin, 'Cut power to PMX2'));
  await goOnTo(admin, 'Bring PMX2 back again');
  await admin.input.press(button(admin, 'Power on PMX2'));
}

async function replicate(admin: Admin) {
  await goOnTo(admin, 'Create a pool on PMX2');
  await admin.open(/^PMX2/, 'ZFS');
  await admin.press('ZFS', 'Create: ZFS');
  await admin.fill('Name', 'tank');
  await admin.tick('Add Storage');
  await admin.choose('RAID Level', 'Mirror');
  await admin.tick('/dev/nvme0n1');
  await admin.tick('/dev/nvme1n1');
  await admin.submit('Create');
  await admin.closeTask('ZFS Storage tank - Create');
  await goOnTo(admin, 'Allow the storage on both nodes');
  await admin.open(DATACENTER, 'Storage');
  await admin.input.press(admin.row('Storage', /^tank /));
  await admin.press('Storage', 'Edit');
  await admin.input.press(admin.field('button', 'Nodes PMX1'));
  await admin.tick('PMX2');
  await admin.submit('OK');
  await goOnTo(admin, 'Replicate the VM');
  await admin.open(VM, 'Replication');
  await admin.press('Replication', 'Add');
  await admin.choose('Target', 'PMX2');
  await admin.fill('Schedule', '*/5');
  await admin.submit('Create');
}

async function pullPlug(admin: Admin) {
  await goOnTo(admin, 'Turn on high availability');
  await admin.open(DATACENTER, 'HA');
  await admin.press('Resources', 'Add');
  await admin.choose('VM', '100 (web)');
  await admin.submit('Add');
  await goOnTo(admin, 'Pull the plug on PMX1');
  await answer(admin, /^One to six/);
  await admin.input.press(button(admin, 'Cut power to PMX1'));
  await expect(admin.page.locator('[data-pane=timeline]')).toBeInViewport();
  await goOnTo(admin, 'Bring PMX1 back');
  await admin.input.press(button(admin, 'Power on PMX1'));
}

async function solveIncident(admin: Admin) {
  const job = admin.row('Replication', /PMX1/);
  await goOnTo(admin, 'Find out what is wrong');
  await admin.open(/^PMX2/, 'Replication');
  await admin.input.press(job);
  await admin.press('Replication', 'Log');
  await expect(admin.dialog.getByRole('log')).toContainText('port 22: Connection refused');
  await admin.submit('Close');
  await answer(admin, /SSH/);
  await goOnTo(admin, 'Repair the replication');
  await admin.open(/^PMX1/, 'System');
  await admin.input.press(admin.page.getByRole('row', { name: /^sshd/ }));
  await admin.input.press(
    admin.page.getByRole('tabpanel').getByRole('button', { name: 'Start', exact: true }),
  );
  await admin.submit('Close');
  await admin.openTab(/pmx2:8006/);
  await admin.open(/^PMX2/, 'Replication');
  await admin.input.press(job);
  await admin.press('Replication', 'Schedule now');
}

test('a newcomer clicks through the first hour, which fits the screen, and keeps the result', async ({
  page,
  context,
}) => {
  test.setTimeout(600_000);
  const complaints = collectPageErrors(page);
  const admin = new Admin(page, mouse(), { runsAxe: false });
  const spoken = await recordAnnouncements(page);
  const keys = new Admin(page, keyboard(page), { runsAxe: false });
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/');
  await page.getByRole('link', { name: 'Build it Quick start' }).click();
  await expect(page.locator('.guide h2')).toHaveText('Create a cluster', LONG_TIMEOUT);
  await expect(page.locator('.lab-where')).toContainText('demo');
  await expect(admin.tree).toBeVisible(LONG_TIMEOUT);
  expectFits = firstHourCheck(page);
  await expectFits('the start');
  await expectAccessible(admin, 'start');
  await speedUp(page);

  await createCluster(keys);
  await expect.poll(() => spoken.join().match(/Done\. PMX1.*?Ctrl\+comma/g)).toHaveLength(1);
  for (const chapter of [joinCluster, loseQuorum, addThirdVote, replicate, pullPlug, solveIncident])
    await test.step(chapter.name, () => chapter(admin));

  await leaveResult(page, 'the end');
  const figures = page.locator('.tour-figure');
  await expect(figures).toHaveText([/^[2-5]\smin/, /\d\s(s|min)/], LONG_TIMEOUT);
  const measured = await figures.allInnerTexts();
  await expectFits('the end');
  await expectAccessible(admin, 'end');
  await changeLanguage(page, 'Deutsch');
  await expect(page.locator('.tour-end')).toContainText('Ihre Ausfallzeit', LONG_TIMEOUT);
  await expect(figures).toHaveText(measured);
  await page.getByRole('link', { name: 'Den Kurzkurs beginnen' }).press('Enter');
  await expect(page).toHaveURL(/\/clustering\/what-a-cluster-is\//);
  await page.goto('/en/labs/lab-01/');
  await expect(admin.tree).toBeVisible(LONG_TIMEOUT);
  expect(complaints).toEqual([]);
});

test('on a phone, a fault button brings the picture to the front', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/en/labs/lab-02/');
  await page.getByRole('button', { name: 'Skip', exact: true }).click(LONG_TIMEOUT);
  await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  await expect(page.locator('[data-picture]')).toBeHidden();
  await page.getByRole('button', { name: 'Power off PMX2' }).click();
  await expect(page.locator('[data-picture]')).toBeInViewport();
});
