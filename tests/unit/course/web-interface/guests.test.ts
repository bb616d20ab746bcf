import { describe, expect, test } from 'vitest';
import { fillForm, isEnabled } from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import { guestConfigFile, locateGuest } from '#simulator/guests/config.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { GUESTS_AREA } from '#widgets/workbench/web-interface/panels/guests/index.ts';
import { type Clicker, openClicker } from './clicker.ts';

const ISO = 'local:iso/debian-13.1.0-amd64-netinst.iso';
const GUESTS = `
PMX1# zpool create tank nvme0n1
PMX2# zpool create tank nvme0n1
PMX1# pvesm add zfspool vmdata --pool tank
PMX1# qm create 100 --name web1 --scsi0 vmdata:4 --ide2 none,media=cdrom --net0 virtio,bridge=vmbr0
PMX1# pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:2`;
const RUNNING = `${GUESTS}\nPMX1# qm start 100; pct start 101\n@ advance 1m`;
const VM = { resource: 'qemu/100' };

const open = (setup: string) => openClicker({ cluster: 'pair' }, setup);
const file = ({ stage }: Clicker) => guestConfigFile(stage.world, 'PMX1', 'qemu', '100');
const dialog = (clicker: Clicker, id: string, entered = {}) =>
  fillForm(findAction(id), clicker.context(VM), entered);
const rows = (clicker: Clicker, page: string) => GUESTS_AREA.pages.qemu[page](clicker.context(VM))[0].rows;

describe('power buttons', () => {
  test('start, pause, shut down and remove a guest from the tab of another node', async () => {
    const clicker = await open(GUESTS);
    const process = () => runningGuest(clicker.stage.world, 'PMX1', '100');
    clicker.clickThrough('PMX2# qm start 100\n@ advance 1m\nPMX2# qm suspend 100');
    expect(process().isPaused).toBe(true);
    expect(isEnabled(findAction('guest.remove'), clicker.context(VM))).toBe(false);
    expect(dialog(clicker, 'guest.shutdown').form.question).toBe('VM 100 (web1) - Shutdown');
    clicker.clickThrough('PMX2# qm resume 100; qm shutdown 100');
    expect(process()).toBeUndefined();
    expect(dialog(clicker, 'guest.remove', { confirm: '101' }).isValid).toBe(false);
    clicker.clickThrough('PMX2# qm destroy 100 --purge');
    expect(file(clicker)).toBeUndefined();
  });

  test('offer Stop, but neither Start nor Resume, for a VM whose summary shows io-error', async () => {
    const clicker = await open(`${GUESTS}
PMX1# zfs set refreservation=none tank/vm-100-disk-0; qm start 100
@ fill-pool PMX1 tank
@ advance 1m`);
    const offered = ['start', 'resume', 'stop'].filter((verb) =>
      isEnabled(findAction(`guest.${verb}`), clicker.context(VM)),
    );
    expect(offered).toEqual(['stop']);
    expect(rows(clicker, 'summary')[0].cells[1]).toEqual({ text: 'io-error', mark: 'warning' });
  });

  test('overrule a shutdown that hangs', async () => {
    const clicker = await open(`${GUESTS}\nPMX1# qm start 100`);
    expect(dialog(clicker, 'guest.stop').values).toEqual({ 'overrule-shutdown': '0' });
    clicker.stage.apply({ kind: 'shell.request', host: 'PMX1', line: 'qm shutdown 100' });
    clicker.clickThrough('@ advance 2s\nPMX1# qm stop 100');
    expect(clicker.request()).toMatchObject({ line: 'qm stop 100 --overrule-shutdown 1', exitCode: 0 });
  });
});

test('Include RAM is ticked, and the dialog says that the simulator omits it', async () => {
  const { form } = dialog(await open(RUNNING), 'snapshot.take');
  expect(form.fields[1]).toMatchObject({ label: 'Include RAM', initial: '1', isNotSimulated: true });
  expect(form.notes[0].text).toMatch(/saves only the disks/);
});

describe('migration', () => {
  test('takes the conntrack state of a running VM along, from Proxmox VE 9 on', async () => {
    const option = 'with-conntrack-state';
    const clicker = await open(RUNNING);
    expect(dialog(clicker, 'guest.migrate', { [option]: '0' }).form.notes.at(-1).text).toMatch(
      /might get dropped/,
    );
    clicker.clickThrough('PMX1# qm migrate 100 PMX2 --online');
    expect(clicker.request()).toMatchObject({ line: expect.stringContaining(`--${option} 1`), exitCode: 0 });
    for (const other of [await open(GUESTS), await openClicker({ cluster: 'pair', release: '8.4' }, RUNNING)])
      expect(dialog(other, 'guest.migrate').values).not.toHaveProperty(option);
  });

  test('moves a VM live and restarts a container', async () => {
    const clicker = await open(RUNNING);
    expect(dialog(clicker, 'guest.migrate').form.notes).toEqual([
      { mark: 'warning', text: 'Migration with local disk might take long: vmdata:vm-100-disk-0 (4.00 GiB)' },
    ]);
    for (const line of [
      'qm migrate 100 PMX2 --online --with-local-disks',
      'pct migrate 101 PMX2 --restart',
    ]) {
      clicker.clickThrough(`PMX1# ${line}`);
      expect(clicker.tab().task).toBe(clicker.request().upid);
    }
    for (const vmid of ['100', '101']) expect(runningGuest(clicker.stage.world, 'PMX2', vmid)).toBeDefined();
  });

  test('is blocked by a local ISO image until it is ejected', async () => {
    const clicker = await open(`${RUNNING}\nPMX1# qm set 100 --cdrom ${ISO}`);
    const { isValid, form } = dialog(clicker, 'guest.migrate');
    expect(isValid).toBe(false);
    expect(form.notes[0]).toEqual({ mark: 'error', text: 'Cannot migrate VM with local CD/DVD' });
    clicker.clickThrough('PMX1# qm set 100 --ide2 none,media=cdrom; qm migrate 100 PMX2 --online');
    expect(runningGuest(clicker.stage.world, 'PMX2', '100')).toBeDefined();
  });

  test('is blocked by a device of the host until it is removed', async () => {
    const clicker = await open(`${GUESTS}\nPMX1# echo 'usb0: host=1-2' >> /etc/pve/qemu-server/100.conf`);
    expect(dialog(clicker, 'guest.migrate').form.notes[0].text).toMatch(/local resources: usb0$/);
    expect(dialog(clicker, 'guest.migrate', { force: '1' }).isValid).toBe(true);
    clicker.clickThrough('PMX1# qm set 100 --delete usb0');
    expect(dialog(clicker, 'guest.migrate').isValid).toBe(true);
  });

  test('needs the storage on the target, or a running VM and a target storage', async () => {
    const clicker = await open(`${GUESTS}
PMX1# pvesm set vmdata --nodes PMX1
PMX1# pvesm add zfspool other --pool tank --nodes PMX2`);
    const { isValid, form } = dialog(clicker, 'guest.migrate');
    expect(isValid).toBe(false);
    expect(form.notes[0].text).toMatch(/\(vmdata\) not available on selected target/);
    clicker.clickThrough('PMX1# qm start 100; qm migrate 100 PMX2 --online --targetstorage other');
    expect(guestConfigFile(clicker.stage.world, 'PMX2', 'qemu', '100').config.scsi0).toMatch(/^other:/);
  });

  test('refuses a target that is offline', async () => {
    const clicker = await open(`${GUESTS}\n@ fault power-off PMX2\n@ advance 1m`);
    expect(dialog(clicker, 'guest.migrate').problems).toEqual({ target: 'Node PMX2 seems to be offline!' });
  });

  test('warns of resources that move along, and is blocked by one that must stay apart', async () => {
    const clicker = await open(`${GUESTS}
PMX2# qm create 102
PMX1# ha-manager add vm:100; ha-manager add ct:101; ha-manager add vm:102
@ advance 2m
PMX1# ha-manager rules add resource-affinity pair --resources vm:100,ct:101 --affinity positive
PMX1# ha-manager rules add resource-affinity apart --resources vm:100,vm:102 --affinity negative`);
    expect(dialog(clicker, 'guest.migrate').form.notes.slice(1)).toEqual([
      { mark: 'error', text: expect.stringContaining('vm:102 with negative affinity') },
      { mark: 'warning', text: expect.stringContaining('ct:101 with positive affinity') },
    ]);
  });

  test('is blocked by a node affinity rule until failback is off', async () => {
    const clicker = await open(`${GUESTS}
PMX1# ha-manager add vm:100; ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1
@ advance 1m`);
    expect(dialog(clicker, 'guest.migrate').form.notes.slice(1)).toEqual([
      {
        mark: 'error',
        text: 'Cannot migrate VM, because HA resource vm:100 is not allowed on the selected target node.',
      },
    ]);
    clicker.clickThrough('PMX1# ha-manager set vm:100 --failback 0');
    expect(dialog(clicker, 'guest.migrate').form.notes.slice(1)).toEqual([]);
  });

  test('hands an HA resource to the HA manager', async () => {
    const clicker = await open(`${RUNNING}\nPMX1# ha-manager add ct:101\n@ advance 2m`);
    clicker.clickThrough('PMX2# ha-manager crm-command migrate ct:101 PMX2\n@ advance 3m');
    expect(clicker.request().upid).toContain(':hamigrate:101:');
    expect(locateGuest(clicker.stage.world, '101').node).toBe('PMX2');
  });
});

describe('snapshots', () => {
  test('form a tree, and are rolled back and removed', async () => {
    const clicker = await open(GUESTS);
    clicker.clickThrough('PMX1# qm snapshot 100 first; qm set 100 --memory 1024; qm snapshot 100 second');
    const tree = () => rows(clicker, 'snapshots').map(({ id, level }) => `${level} ${id}`);
    expect(tree()).toEqual(['0 first', '1 second', '2 current']);
    clicker.clickThrough('PMX1# qm delsnapshot 100 second; qm rollback 100 first');
    expect(tree()).toEqual(['0 first', '1 current']);
    expect(file(clicker).config.memory).toBeUndefined();
  });
});

describe('settings', () => {
  test('show a pending change', async () => {
    const clicker = await open(RUNNING);
    clicker.clickThrough('PMX1# qm set 100 --memory 1024 --onboot 1');
    expect(rows(clicker, 'hardware')[0].cells[1].text).toBe('512.00 MiB (pending: 1.00 GiB)');
    expect(rows(clicker, 'options').find(({ id }) => id === 'onboot').cells).toEqual([
      'Start at boot',
      'Yes',
    ]);
  });

  test('move and detach a disk', async () => {
    const clicker = await open(`${GUESTS}\nPMX1# zfs create tank/b; pvesm add zfspool other --pool tank/b`);
    clicker.clickThrough('PMX1# qm disk move 100 scsi0 other --delete; qm set 100 --delete scsi0');
    expect(rows(clicker, 'hardware').at(-1).cells).toEqual(['Unused Disk 0', 'other:vm-100-disk-0']);
  });

  test('offer Detach for a disk and Remove for another device', async () => {
    const clicker = await open(GUESTS);
    const [{ rowTools }] = GUESTS_AREA.pages.qemu.hardware(clicker.context(VM));
    const buttons = (row: string) => rowTools(clicker.context({ ...VM, row })).flatMap(({ id }) => id ?? []);
    expect(buttons('scsi0')).toEqual(['guest.detach', 'guest.move-disk']);
    expect(buttons('ide2')).toEqual(['guest.remove-device', 'guest.edit', 'guest.move-disk']);
  });

  test('name the row in the title or question of its dialog', async () => {
    const clicker = await open(GUESTS);
    const form = (id: string, resource: string, row: string) =>
      findAction(id).form(clicker.context({ resource, row }), {});
    expect(form('guest.edit', 'qemu/100', 'cores').title).toBe('Edit: Processors');
    expect(form('guest.edit', 'lxc/101', 'cores').title).toBe('Edit: CPU');
    expect(form('guest.detach', 'qemu/100', 'scsi0').question).toMatch(/entry 'Hard Disk \(scsi0\)'$/);
  });

  test('keep notes as text', async () => {
    const clicker = await open(GUESTS);
    const description = "it's $(reboot)\n!! second line";
    clicker.click({ ...VM, host: 'PMX1', action: 'guest.notes', values: { description } });
    expect(file(clicker).config.description.trim()).toBe(description);
  });

  test('are refused in the dialog without quorum', async () => {
    const clicker = await open(`${GUESTS}\n@ fault power-off PMX2\n@ advance 1m`);
    clicker.clickThrough('PMX1# qm set 100 --description test');
    expect(clicker.tab().dialog.refusals['']).toMatch(/Permission denied/);
  });
});
