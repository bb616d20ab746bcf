import { expect } from '@playwright/test';
import { Admin, LONG_TIMEOUT } from './support/admin.ts';
import { keyboard } from './support/input-device.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { waitForWidget } from './support/widgets.ts';

const DATACENTER = /^Datacenter/;
const VM = /^100 \(web1\)/;
const YES = [/\[Y\/n\]/, 'y'] as const;

test.use({
  actionTimeout: 15_000,
  viewport: { width: 1366, height: 768 },
  permissions: ['clipboard-read', 'clipboard-write'],
});

async function startWithEmptyNodes({ page, input }: Admin) {
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/en/sandbox/');
  await waitForWidget(page, 'sandbox');
  await input.press(page.locator('summary', { hasText: 'Build another cluster' }));
  await input.choose(page.getByRole('combobox', { name: 'Cluster', exact: true }), 'standalone nodes');
  await input.choose(page.getByRole('combobox', { name: 'Pool on each node' }), 'none');
  await input.press(page.getByRole('button', { name: 'Build this cluster' }));
  await expect(page.getByText('The new cluster is running.')).toBeVisible();
}

async function createCluster(admin: Admin) {
  await admin.openTab(/pmx1:8006/);
  await admin.open(DATACENTER, 'Cluster');
  await expect(admin.page.getByRole('tab', { name: 'HA', exact: true })).toBeInViewport({ ratio: 0.99 });
  await admin.press('Cluster Information', 'Create Cluster');
  await admin.fill('Cluster Name', 'demo');
  await admin.choose('Link 0', '10.10.10.11 (eno2)');
  await admin.input.press(admin.field('button', 'Add: Link 1'));
  await admin.choose('Link 1', '10.10.20.11 (eno3)');
  await admin.submit('Create');
  await admin.closeTask('Create Cluster');
}

async function joinCluster(admin: Admin) {
  await admin.press('Cluster Information', 'Join Information');
  await admin.submit('Copy Information');
  await expect(admin.dialog.getByText('Copied')).toBeVisible();
  await admin.submit('Close');
  await admin.openTab(/pmx2:8006/);
  await admin.open(DATACENTER, 'Cluster');
  await admin.press('Cluster Information', 'Join Cluster');
  await admin.input.enter(admin.field('textbox', 'Information'));
  await admin.page.keyboard.press('ControlOrMeta+v');
  await admin.fill('Password', 'proxmox');
  await admin.choose('Link 0', '10.10.10.12 (eno2)');
  await admin.choose('Link 1', '10.10.20.12 (eno3)');
  await admin.submit("Join 'demo'");
  await admin.closeTask('Join Cluster');
  await expect(admin.tree.getByRole('treeitem', { name: /^PMX\d Online/ })).toHaveCount(2, LONG_TIMEOUT);
}

/** Uses the shell, because the web interface cannot add a QDevice and the third host has no web interface. */
async function addQdevice(admin: Admin) {
  const { page, input } = admin;
  await admin.openTab(/^Terminal/);
  await input.press(page.getByRole('tab', { name: 'zeuge' }));
  await admin.type('zeuge', 'apt install corosync-qnetd', [YES]);
  await admin.openTab(/pmx1:8006/);
  for (const node of ['PMX2', 'PMX1']) {
    await admin.open(new RegExp(`^${node}`), 'Shell');
    await admin.type(node, 'apt install corosync-qdevice', [YES]);
  }
  await admin.type('PMX1', 'pvecm qdevice setup 192.0.2.20', [
    [/yes\/no/, 'yes'],
    [/password/, 'proxmox'],
  ]);
}

async function createPool(admin: Admin, node: string, { addsStorage }: { addsStorage: boolean }) {
  await admin.open(new RegExp(`^${node}`), 'ZFS');
  await admin.press('ZFS', 'Create: ZFS');
  await admin.fill('Name', 'tank');
  if (!addsStorage) await admin.tick('Add Storage');
  await admin.choose('RAID Level', 'Mirror');
  await admin.tick('/dev/nvme0n1');
  await admin.tick('/dev/nvme1n1');
  await admin.submit('Create');
  await admin.closeTask('ZFS Storage tank - Create');
  await expect(admin.row('ZFS', /^tank .*ONLINE/)).toBeVisible();
}

async function createVm(admin: Admin) {
  await admin.press('Header', 'Create VM');
  await admin.choose('Node', 'PMX1');
  await admin.fill('Name', 'web1');
  await admin.submit('Next');
  await admin.input.press(admin.field('radio', 'Do not use any media'));
  await admin.submit('Next');
  await admin.submit('Next');
  await admin.choose('Storage', 'tank');
  await admin.fill(/^Disk size/, '4');
  for (const _ of ['Disks', 'CPU', 'Memory', 'Network']) await admin.submit('Next');
  await admin.tick('Start after created');
  await admin.submit('Finish');
  await expect(admin.tree.getByRole('treeitem', { name: '100 (web1) Running' })).toBeVisible(LONG_TIMEOUT);
}

/** "Add Storage" has limited the storage to PMX1, so the job fails. Only its log says why. */
async function meetStorageTrap(admin: Admin) {
  await admin.open(VM, 'Replication');
  await admin.press('Replication', 'Add');
  await admin.fill('Schedule', '*/5');
  await admin.submit('Create');
  const job = admin.row('Replication', /PMX2/);
  await expect(job).toContainText('failed: exit code 255', LONG_TIMEOUT);
  await expect(admin.tree.getByRole('treeitem', { name: /^tank \(PMX2\)/ })).toBeHidden();
  await admin.input.press(job);
  await admin.press('Replication', 'Log');
  await expect(admin.dialog.getByRole('log')).toContainText("storage 'tank' is not available on node 'PMX2'");
  await admin.submit('Close');
}

async function repairStorage(admin: Admin) {
  await admin.open(DATACENTER, 'Storage');
  await admin.input.press(admin.row('Storage', /^tank /));
  await admin.press('Storage', 'Edit');
  await admin.input.press(admin.field('button', 'Nodes PMX1'));
  await admin.tick('PMX2');
  await admin.submit('OK');
  await admin.expectCommand('PMX1# pvesm set tank --nodes PMX1,PMX2');
  await expect(admin.tree.getByRole('treeitem', { name: /^tank \(PMX2\)/ })).toBeVisible();
  await admin.open(VM, 'Replication');
  const job = admin.row('Replication', /PMX2/);
  await admin.input.press(job);
  await admin.press('Replication', 'Schedule now');
  await expect(job).toHaveAccessibleName(/ OK \d{4}-\d\d-\d\d /, LONG_TIMEOUT);
}

async function addToHa(admin: Admin) {
  await admin.open(DATACENTER, 'HA');
  await admin.press('Resources', 'Add');
  await admin.choose('VM', '100 (web1)');
  await admin.submit('Add');
  await admin.expectCommand('PMX1# ha-manager add vm:100 --state started');
  await expect(admin.row('Resources', /^vm:100 started PMX1/)).toBeVisible(LONG_TIMEOUT);
  await admin.open(DATACENTER, 'Affinity Rules');
  await admin.press('HA Node Affinity Rules', 'Add');
  await admin.input.press(admin.field('button', /^HA Resources/));
  await admin.tick('100 (web1)');
  await admin.page.keyboard.press('Escape');
  await admin.fill('Priority: PMX1', '2');
  await admin.fill('Priority: PMX2', '1');
  await admin.submit('Add');
  await expect(admin.row('HA Node Affinity Rules', /vm:100 PMX1:2,PMX2:1/)).toBeVisible();
}

async function watchFailover(admin: Admin) {
  const { page, input, tree } = admin;
  const silence = page.getByRole('alert').filter({ hasText: 'https://pmx1:8006 is not responding' });
  await input.press(page.getByRole('button', { name: /^Cut power: .*PMX1$/ }));
  await expect(silence).toBeVisible();
  await admin.scan('a node that does not answer', '#sandbox');
  await admin.openTab(/pmx2:8006/);
  await expect(tree.getByRole('treeitem', { name: 'PMX1 Offline' })).toBeVisible(LONG_TIMEOUT);
  await input.choose(page.getByRole('combobox', { name: 'Speed' }), '60×');
  const start = admin.row('Tasks', /PMX2 root@pam VM 100 - Start OK/);
  await expect(start).toBeVisible(LONG_TIMEOUT);
  await input.press(page.getByRole('button', { name: 'Pause', exact: true }));
  await expect(start).toBeInViewport();
  await expect(tree).toHaveText(/PMX1 Offline.*PMX2 Online.*100 \(web1\) Running/);
  await admin.scan('after the failover', '#sandbox');
  await admin.openTab(/pmx1:8006/);
  await expect(silence).toBeVisible();
}

test('the dual node is built by keyboard alone and fails over, and axe finds nothing on the way', async ({
  page,
}) => {
  const admin = new Admin(page, keyboard(page), { runsAxe: true });
  test.setTimeout(600_000);
  const complaints = collectPageErrors(admin.page);
  await test.step('two empty nodes', () => startWithEmptyNodes(admin));
  await test.step('create the cluster', () => createCluster(admin));
  await test.step('join it', () => joinCluster(admin));
  await test.step('add the QDevice', () => addQdevice(admin));
  await test.step('first pool', () => createPool(admin, 'PMX1', { addsStorage: true }));
  await test.step('second pool', () => createPool(admin, 'PMX2', { addsStorage: false }));
  await test.step('create a VM', () => createVm(admin));
  await test.step('replication fails because the storage is limited to PMX1', () => meetStorageTrap(admin));
  await test.step('repair the storage', () => repairStorage(admin));
  await test.step('add the VM to HA', () => addToHa(admin));
  await test.step('watch the failover', () => watchFailover(admin));
  expect(complaints).toEqual([]);
});
