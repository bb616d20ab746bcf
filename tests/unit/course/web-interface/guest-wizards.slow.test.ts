import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseSolution } from '#course/script/script.ts';
import { fillForm } from '#course/web-interface/action.ts';
import { createCt } from '#course/web-interface/actions/guests/create-ct.ts';
import { createVm } from '#course/web-interface/actions/guests/create-vm.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { guestConfig } from '#simulator/guests/config.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { expectRoundTrip, openClicker } from './clicker.ts';

const STORAGE = `
PMX1# zpool create tank nvme0n1
PMX2# zpool create tank nvme0n1
PMX1# pvesm add zfspool vmdata --pool tank`;
const ISO = 'local:iso/debian-13.1.0-amd64-netinst.iso';
const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';
const HEADER = { host: 'PMX1', resource: 'datacenter' };

describe('the guest wizards', () => {
  test.each(['7.3', '8.4', '9.2'] as const)(
    'create running guests with their defaults on %s',
    async (release) => {
      const clicker = await openClicker({ cluster: 'pair', release }, STORAGE);
      clicker.click({ ...HEADER, action: createVm.id, values: { cdimage: ISO, start: '1' } });
      expect(clicker.error()).toBeUndefined();
      const values = { password: 'secret', confirmpw: 'secret', ostemplate: TEMPLATE, start: '1' };
      clicker.click({ ...HEADER, action: createCt.id, values });
      expect(clicker.error()).toBeUndefined();

      const { world } = clicker.stage;
      expect(guestConfig(world, 'PMX1', 'qemu', '100')).toMatchObject({
        memory: '2048',
        ostype: 'l26',
        cpu: release === '7.3' ? 'kvm64' : 'x86-64-v2-AES',
        // The first storage by name, not the ZFS pool.
        scsi0: expect.stringMatching(/^local:.*iothread=1,size=32G$/),
        ide2: expect.stringContaining(ISO),
      });
      expect(guestConfig(world, 'PMX1', 'lxc', '101')).toMatchObject({
        unprivileged: '1',
        features: 'nesting=1',
        rootfs: expect.stringMatching(/^local:.*size=8G$/),
      });
      for (const vmid of ['100', '101']) expect(runningGuest(world, 'PMX1', vmid)).toBeDefined();
    },
  );

  test('build the guests of the demo, on the node of the command', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, STORAGE);
    clicker.clickThrough(`
PMX1# qm create 100 --name W2016-BCST --memory 4096 --cores 2 --ostype win10 --scsihw virtio-scsi-single --scsi0 vmdata:32,discard=on,iothread=1 --net0 virtio,bridge=vmbr0
PMX1# pct create 101 ${TEMPLATE} --hostname test --rootfs vmdata:8 --memory 512 --unprivileged 1 --features nesting=1 --net0 name=eth0,bridge=vmbr0,ip=dhcp
PMX2# qm create 102 --name web1`);
    const { world } = clicker.stage;
    expect(guestConfig(world, 'PMX1', 'qemu', '100')).toMatchObject({
      name: 'W2016-BCST',
      ostype: 'win10',
      scsi0: 'vmdata:vm-100-disk-0,discard=on,iothread=1,size=32G',
      ide2: 'none,media=cdrom',
      net0: expect.stringMatching(/^virtio=/),
    });
    expect(guestConfig(world, 'PMX1', 'lxc', '101')).toMatchObject({
      rootfs: 'vmdata:subvol-101-disk-0,size=8G',
      net0: expect.stringContaining('ip=dhcp'),
    });
    const bare = guestConfig(world, 'PMX2', 'qemu', '102');
    expect(bare.name).toBe('web1');
    expect(Object.keys(bare).filter((key) => /^(scsi|net)\d/.test(key))).toEqual([]);
  });

  test('mark invalid input at its field', async () => {
    const clicker = await openClicker(
      { cluster: 'pair' },
      'PMX1# qm create 100\n@ fault power-off PMX2\n@ advance 1m',
    );
    const problems = (action, entered) => fillForm(action, clicker.context(HEADER), entered).problems;
    expect(problems(createVm, { vmid: '100', name: 'a b' })).toEqual({
      vmid: 'This VM ID is already in use',
      name: 'This is not a valid hostname',
      cdimage: 'This field is required',
    });
    expect(problems(createVm, { nodename: 'PMX2' }).nodename).toBe('Node PMX2 seems to be offline!');
    expect(problems(createCt, {}).password).toBe('This field is required');
    expect(problems(createCt, { password: 'abc', confirmpw: 'abd', ip: '10.0.0.1' })).toMatchObject({
      password: 'The minimum length for this field is 5',
      confirmpw: 'Passwords do not match!',
      ip: 'Example: 192.168.1.1/24',
    });
  });

  test('preset Windows 11 with UEFI and a TPM, and older Windows with IDE', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, STORAGE);
    const windows = { mediaType: 'none', osbase: 'Microsoft Windows' };
    const storages = { efiStorage: 'vmdata', tpmStorage: 'vmdata' };
    clicker.click({ ...HEADER, action: createVm.id, values: { ...windows, ...storages } });
    expect(guestConfig(clicker.stage.world, 'PMX1', 'qemu', '100')).toMatchObject({
      bios: 'ovmf',
      memory: '4096',
      efidisk0: expect.stringMatching(/^vmdata:/),
      tpmstate0: expect.stringMatching(/^vmdata:/),
    });
    const { values } = fillForm(createVm, clicker.context(HEADER), { ...windows, ostype: 'win10' });
    expect(values).toMatchObject({ bios: 'seabios', bus: 'ide', model: 'e1000' });
  });

  test('leave a command to the Shell if they lack one of its options', async () => {
    const { stage } = await openClicker({ cluster: 'pair' });
    const lines = [
      'qm create 100 --scsi0 vmdata:4 --scsi1 vmdata:4',
      'qm create 100 --scsi0 vmdata:4,cache=writeback',
      'qm create 100 --net0 virtio,bridge=vmbr0,tag=5',
      'qm create 100 --cpu EPYC',
      `pct create 101 ${TEMPLATE} --rootfs vmdata:8 --features keyctl=1 --net0 name=eth0`,
    ];
    const moves = clickPath(parseSolution(lines.map((line) => `PMX1# ${line}`).join('\n')), stage.world);
    expect(moves.map(({ kind }) => kind)).toEqual(lines.map(() => 'shell'));
  });

  test('round-trip a VM through its command', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, STORAGE);
    const storage = fc.constant('vmdata');
    await expectRoundTrip(clicker, {
      ...HEADER,
      action: createVm,
      values: { cdimage: fc.constant(ISO), efiStorage: storage, tpmStorage: storage },
    });
  });

  test('round-trip a container through its command', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, STORAGE);
    const password = fc.constant("it's $(secret)");
    await expectRoundTrip(clicker, {
      ...HEADER,
      action: createCt,
      values: {
        password,
        confirmpw: password,
        ostemplate: fc.constant(TEMPLATE),
        ip: fc.constantFrom('', '10.0.0.5/24'),
        gw: fc.constantFrom('', '10.0.0.1'),
      },
    });
  });
});
