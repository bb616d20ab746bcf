import { expect } from '@playwright/test';
import { Admin } from './support/admin.ts';
import { button } from './support/buttons.ts';
import { keyboard } from './support/input-device.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { waitForWidget } from './support/widgets.ts';

const DATACENTER = /^Datacenter/;
const VM = /^102 \(web1\)/;

test.use({ viewport: { width: 1366, height: 768 } });

async function openWebInterface(admin: Admin) {
  await admin.page.goto('/en/sandbox/');
  await waitForWidget(admin.page, 'sandbox');
  await admin.openTab(/pmx1:8006/);
}

async function createVm(admin: Admin) {
  await admin.pressInToolbar('Header', 'Create VM');
  await admin.choose('Node', 'PMX1');
  await admin.fill('Name', 'web1');
  await admin.submit('Next');
  await admin.input.press(admin.field('radio', 'Do not use any media'));
  await admin.submit('Next');
  await admin.submit('Next');
  await admin.choose('Storage', 'vmdata');
  await admin.fill(/^Disk size/, '4');
  await admin.scanDialog();
  for (const _ of ['Disks', 'CPU', 'Memory', 'Network']) await admin.submit('Next');
  await admin.tick('Start after created');
  await admin.submit('Finish');
  await expect(admin.tree.getByRole('treeitem', { name: '102 (web1) Running' })).toBeVisible();
}

async function replicate(admin: Admin) {
  await admin.open(VM, 'Replication');
  await admin.pressInToolbar('Replication', 'Add');
  await admin.fill('Schedule', '*/5');
  await admin.submit('Create');
  await admin.input.choose(admin.page.getByRole('combobox', { name: 'Speed' }), '60×');
  const job = admin.row('Replication', /PMX2/);
  await expect(job).toHaveAccessibleName(/ OK \d{4}-\d\d-\d\d /);
}

async function addToHa(admin: Admin) {
  await admin.open(DATACENTER, 'HA');
  await admin.pressInToolbar('Resources', 'Add');
  await admin.choose('VM', '102 (web1)');
  await admin.submit('Add');
  await admin.expectCommand('PMX1# ha-manager add vm:102 --state started');
  await expect(admin.row('Resources', /^vm:102 started PMX1/)).toBeVisible();
  await admin.input.press(admin.row('Resources', /^vm:102 /));
  await admin.scan('grids with a selected row');
  await admin.open(DATACENTER, 'Affinity Rules');
  await admin.pressInToolbar('HA Node Affinity Rules', 'Add');
  await admin.input.press(admin.field('button', /^HA Resources/));
  await admin.tick('102 (web1)');
  await admin.scanDialog();
  await admin.page.keyboard.press('Escape');
  await admin.fill('Priority: PMX1', '2');
  await admin.fill('Priority: PMX2', '1');
  await admin.submit('Add');
  await expect(admin.row('HA Node Affinity Rules', /vm:102 PMX1:2,PMX2:1/)).toBeVisible();
}

async function watchFailover(admin: Admin) {
  const { page, input, tree } = admin;
  const silence = page.getByRole('alert').filter({ hasText: 'https://pmx1:8006 is not responding' });
  await input.press(page.getByRole('button', { name: /^Cut power: .*PMX1$/ }));
  await expect(silence).toBeVisible();
  await admin.scan('a node that does not answer');
  await admin.openTab(/pmx2:8006/);
  await expect(tree.getByRole('treeitem', { name: 'PMX1 Offline' })).toBeVisible();
  const start = admin.row('Tasks', /PMX2 root@pam VM 102 - Start OK/);
  await expect(start).toBeVisible();
  await input.press(button(page, 'Pause'));
  await expect(start).toBeInViewport();
  await expect(tree).toHaveText(/PMX1 Offline.*PMX2 Online.*102 \(web1\) Running/);
  await admin.scan('after the failover');
  await admin.openTab(/pmx1:8006/);
  await expect(silence).toBeVisible();
}

test('a VM is created, replicated and protected by keyboard alone, and fails over', async ({ page }) => {
  const admin = new Admin(page, keyboard(page));
  const complaints = collectPageErrors(page);
  for (const part of [openWebInterface, createVm, replicate, addToHa, watchFailover])
    await test.step(part.name, () => part(admin));
  expect(complaints).toEqual([]);
});
