/** The web interface in a whole workbench: from a click to the command, the task and the changed page. */
import { fireEvent } from '@testing-library/preact/pure';
import { afterEach, expect, it } from 'vitest';
import { named } from '../../../support/dom.ts';
import {
  click,
  closePage,
  enter,
  fieldOf,
  fill,
  find,
  openWorkbench,
  speedUp,
  textsOf,
  until,
  untilText,
  useControl,
  waitAndPress,
} from '../page.tsx';

afterEach(closePage);

const DIALOG = '[role=dialog]';
const PAGE = '.pve-page';

const control = (name: string) => find(`[data-control="${name}"]`);
const openWeb = () => openWorkbench({ mode: 'click' });
const pressInDialog = (name: string) => waitAndPress(name, `${DIALOG} button`);

const tick = (name: string) => waitAndPress(name, `${DIALOG} :is(label, [type=checkbox])`);

async function pressKey(key: string): Promise<void> {
  const before = document.activeElement;
  fireEvent.keyDown(before, { key });
  await until(() => expect(document.activeElement).not.toBe(before));
}

async function typeInShell(line: string): Promise<void> {
  await useControl('tree:node/PMX1');
  await waitAndPress('Shell', '.pve-title button');
  await enter(line);
}

it('HA is disarmed from a menu and armed again, and the arrow keys lead there', async () => {
  await openWeb();
  await speedUp();
  await useControl('page:ha');
  await untilText(PAGE, 'armed (CRM watchdog active)');
  named('Disarm HA').focus();
  await pressKey('ArrowDown');
  expect(document.activeElement).toBe(named('Freeze', '[role=menuitem]'));
  await waitAndPress('Freeze', '[role=menuitem]');
  await untilText(DIALOG, 'HA does not protect your services');
  await pressInDialog('Yes');
  await untilText(PAGE, 'disarmed, resource mode: freeze');

  await pressKey('ArrowLeft');
  expect(document.activeElement).toBe(named('Arm HA'));
  await waitAndPress('Arm HA');
  await pressInDialog('Yes');
  await untilText(PAGE, 'armed (CRM watchdog active)');
});

it("a powered-off node's tab stops responding, and the other tab shows the error", async () => {
  await openWeb();
  await speedUp();
  await typeInShell('poweroff');
  await untilText('.pve [role=alert]', 'https://pmx1:8006 is not responding');
  await until(() => expect(document.activeElement).toBe(find('.pve-silent')));
  await click('.pve-silent button');
  expect(control('tab:PMX2').getAttribute('aria-pressed')).toBe('true');
  await untilText('[data-control="tree:node/PMX1"]', 'Offline');
  await useControl('tree:node/PMX1');
  await until(() => expect(textsOf(PAGE)).toEqual(['No route to host (595)']));
});

it("a quick second click does not reach the previous resource's panel", async () => {
  const clickWithMouse = (element: Element) => {
    fireEvent.pointerDown(element);
    fireEvent.click(element, { detail: 1 });
  };
  await openWeb();
  await useControl('tree:qemu/100');
  await untilText('.pve-title', '100 (web)');
  const shutdown = named('Shutdown', '.pve-title button');
  clickWithMouse(control('tree:node/PMX1'));
  expect(control('tree:node/PMX1').hasAttribute('data-pressed')).toBe(true);
  expect(textsOf('.pve-title').join()).toContain('100 (web)');
  clickWithMouse(shutdown);
  fireEvent.keyDown(document.body, { key: 'Shift' });
  await untilText('.pve-title', "Node 'PMX1'");
  expect(find(DIALOG)).toBeNull();
});

async function openEmptyNodes(): Promise<void> {
  await openWeb();
  await fill(fieldOf('Cluster'), 'apart');
  await fill(fieldOf('Pool on each node'), 'none');
  await waitAndPress('Build this cluster');
  await untilText('.begin [role=status]', 'The new cluster is running.');
  await speedUp();
}

it('a pool is created from the chosen disks, with its storage', async () => {
  await openEmptyNodes();
  await useControl('tree:node/PMX1');
  await waitAndPress('ZFS', '[role=tab]');
  await waitAndPress('Create: ZFS');
  await fill(await until(() => fieldOf(/^Name/)), 'tank');
  await fill(fieldOf(/^RAID Level/), 'mirror');
  for (const disk of ['/dev/nvme0n1', '/dev/nvme1n1']) await tick(disk);
  await pressInDialog('Create');
  await untilText(`${DIALOG} [role=log]`, 'TASK OK');
  await pressInDialog('Close');
  await untilText(PAGE, /tank.*ONLINE/);
  await until(() => expect(control('tree:storage/PMX1/tank')).not.toBeNull());
});

it('the dialog for a pool takes the focus, offers each control to the keyboard, and closes on Escape', async () => {
  await openEmptyNodes();
  await useControl('tree:node/PMX1');
  await waitAndPress('ZFS', '[role=tab]');
  await waitAndPress('Create: ZFS');
  await until(() => expect(document.activeElement).toBe(fieldOf(/^Name/)));
  const disk = named('/dev/nvme0n1', `${DIALOG} :is(label, [type=checkbox])`);
  const create = named('Create', `${DIALOG} button`);
  for (const one of [fieldOf(/^Add Storage/), fieldOf(/^RAID Level/), disk.control ?? disk, create])
    expect(one.matches(':is(input, select, button):not([tabindex="-1"], :disabled)'), one.outerHTML).toBe(
      true,
    );
  await pressKey('Escape');
  expect(find(DIALOG)).toBeNull();
  await until(() => expect(document.activeElement).toBe(named('Create: ZFS')));
});

it("a stopped service is started on the node's System page", async () => {
  await openWeb();
  await speedUp();
  await typeInShell('systemctl stop ssh');
  await waitAndPress('System', '[role=tab]');
  await untilText('[data-control="row:sshd"]', 'dead');
  await useControl('row:sshd');
  await waitAndPress('Start', `${PAGE} button`);
  await untilText('[data-control="row:sshd"]', 'running');
});

it('standalone nodes form a cluster with two links', async () => {
  await openEmptyNodes();
  await useControl('page:cluster');
  await useControl('button:cluster.create');
  await fill(await until(() => fieldOf(/^Cluster Name/)), 'demo');
  await fill(fieldOf(/^Link 0/), '10.10.10.11');
  await pressInDialog('Add: Link 1');
  await fill(fieldOf(/^Link 1/), '10.10.20.11');
  await pressInDialog('Create');
  await untilText(`${DIALOG} [role=log]`, 'TASK OK');
  await untilText('.pve-command', 'PMX1# pvecm create demo --link0 10.10.10.11 --link1 10.10.20.11');
  await pressInDialog('Close');
  await waitAndPress('Join Information');
  await pressInDialog('Copy Information');
  await untilText(DIALOG, 'Copied');
});

it('a job fails while its storage is limited to one node, and only its log says why', async () => {
  const STORAGE = '[data-control="tree:storage/PMX2/vmdata"]';
  const openJob = async () => {
    for (const name of ['tree:qemu/100', 'page:replication', 'row:100-0']) await useControl(name);
    await waitAndPress('Schedule now');
  };
  await openWeb();
  await speedUp();
  await typeInShell('pvesm set vmdata --nodes PMX1');
  await until(() => expect(find(STORAGE)).toBeNull());
  await openJob();
  await untilText('[data-control="row:100-0"]', 'failed: exit code 255');
  await waitAndPress('Log', `${PAGE} button`);
  await untilText(`${DIALOG} [role=log]`, "storage 'vmdata' is not available on node 'PMX2'");
  await pressInDialog('Close');

  for (const name of ['tree:datacenter', 'page:storage', 'row:vmdata']) await useControl(name);
  await waitAndPress('Edit');
  await useControl('field:nodes');
  await tick('PMX2');
  await pressInDialog('OK');
  await untilText('.pve-command', 'PMX1# pvesm set vmdata --nodes PMX1,PMX2');
  await until(() => expect(find(STORAGE)).not.toBeNull());
  await openJob();
  await untilText('[data-control="row:100-0"]', /OK\s*\d{4}-\d\d-\d\d /);
});
