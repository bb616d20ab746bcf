import { describe, expect, it } from 'vitest';
import { corosyncConf, importOrThrow } from './support.ts';

const run = (command: string, output = '') => `root@elm:~# ${command}\n${output}\n`;
const STORAGES = run(
  'cat /etc/pve/storage.cfg',
  'dir: local\n content iso\n\nzfspool: fast\n pool tank\n\nnfs: filer\n server 10.9.0.5\n content iso,images',
);
const read = (text: string) =>
  importOrThrow(`${corosyncConf(['elm', 'oak', 'ash'])}${STORAGES}${text}`).inventory;
const BASE = 'memory: 512\nscsi0: fast:vm-100-disk-0';
const guest = (lines: string) => read(run('qm config 100', `${BASE}\n${lines}`)).guests[0];
const REPLICATED = '\nlocal: 100-0\n source elm\n target oak';

describe('local resources of a guest', () => {
  it.each([
    ['hostpci0: 0000:01:00,pcie=1', 'pci'],
    ['hostpci0: mapping=gpu', 'mapping'],
    ['usb0: host=1-2', 'usb'],
    ['usb0: mapping=dongle', 'mapping'],
    ['usb0: spice,usb3=1', ''],
    ['serial0: socket', ''],
    ['serial0: /dev/ttyS0', 'device'],
    ['parallel0: /dev/parport0', 'device'],
    ['virtiofs0: share', 'mapping'],
    ['dev0: /dev/dri/card0,gid=44', 'device'],
    ['dev0: /dev/net/tun', ''],
    ['mp0: /srv/media,mp=/media', 'path'],
    ['mp0: mp=/media,volume=/srv/media,shared=1', ''],
    ['scsi1: /dev/disk/by-id/ata-X,size=4T', 'path'],
    ['ide2: cdrom,media=cdrom', 'device'],
    ['ide2: none,media=cdrom', ''],
    ['ide2: local:iso/a.iso,media=cdrom', 'iso'],
    ['ide2: filer:iso/a.iso,media=cdrom', ''],
    ['hookscript: local:snippets/a.sh', 'snippet'],
    ['cicustom: user=filer:snippets/a.yml,vendor=local:snippets/b.yml', 'snippet'],
    ['lxc.mount.entry: /dev/net/tun dev/net/tun none bind\nlxc.cgroup2.devices.allow: c 10:200 rwm', ''],
    ['lxc.cgroup2.devices.allow: c 226:0 rwm\nlxc.mount.entry = /dev/dri dev/dri none bind', 'device'],
    ['lxc.mount.entry: /srv/a a none bind\nlxc.mount.entry: /srv/b b none bind', 'path path'],
    ['scsi1: fast:vm-100-disk-1,replicate=0', ''],
    [`scsi1: fast:vm-100-disk-1,replicate=0${REPLICATED}`, 'unreplicated'],
    [`scsi1: filer:100/vm-100-disk-1.raw,replicate=0${REPLICATED}`, ''],
    ['unused0: local:100/vm-100-disk-9.raw', ''],
    ['[before]\nhostpci0: 01:00', ''],
    ['[PENDING]\nhostpci0: 01:00', 'pci'],
    ['usb0: host=1-2\n[PENDING]\ndelete: usb0', ''],
  ])('finds in %j: %s', (lines, kinds) => {
    const { ties = [], isConfigRead } = guest(lines) ?? {};
    expect([ties.map(({ kind }) => kind).join(' '), isConfigRead]).toEqual([kinds, true]);
  });

  it('lists firmware disks, shared files, bridges and the lock', () => {
    const lines =
      'efidisk0: local:100/vm-100-disk-1.raw\nide2: filer:iso/a.iso,media=cdrom\nlock: backup\nnet0: virtio=02:00:00:00:00:01,bridge=vmbr1';
    expect(guest(lines)).toMatchObject({
      storages: ['fast', 'local'],
      fileStorages: ['filer'],
      bridges: ['vmbr1'],
      lock: 'backup',
    });
    expect(guest('ide0: filer:100/vm-100-cloudinit.qcow2,media=cdrom')?.storages).toEqual(['fast', 'filer']);
    expect(guest('ide0: local:100/vm-100-cloudinit.qcow2,media=cdrom')?.storages).toEqual(['fast']);
  });
});

describe('a complete configuration', () => {
  const grep = (command: string) =>
    run(command, BASE.replace(/^/gm, '/etc/pve/nodes/oak/qemu-server/100.conf:'));

  it.each([
    [run('cat /etc/pve/qemu-server/100.conf', BASE), true],
    [grep('grep -H . /etc/pve/nodes/*/*/*.conf'), true],
    [grep("grep -r '' /etc/pve/nodes/oak/qemu-server/"), true],
    [grep("grep -E 'scsi|memory' /etc/pve/nodes/*/*/*.conf"), undefined],
    [run('cat /etc/pve/qemu-server/100.conf /etc/pve/qemu-server/101.conf', BASE), undefined],
    [run('qm config 100 | head -3', BASE), undefined],
    [run('qm config 100', `${BASE}\n[...]`), undefined],
    [run('qm config 100', 'boot: order=scsi0\nmemory: 512'), undefined],
    [run('pct config 100', 'memory: 512'), undefined],
    [run('', `name: web\n${BASE}`), undefined],
  ])('is distinguished from an excerpt: %j', (text, isConfigRead) => {
    expect(read(text).guests).toMatchObject([{ id: 100, isConfigRead }]);
  });

  it.each([
    ['args: -object secret,data=hunter2', 'args'],
    ['scsi1: iscsi://u:hunter2@san/iqn/1', 'scsi1'],
    ['scsi1 fast:vm-100-disk-1', 'scsi1'],
    ['floppy0: fast:vm-100-disk-1', 'floppy0'],
    ['scsi1: gone:vm-100-disk-1', 'gone'],
  ])('is not read with %j', (line, text) => {
    const { guests, flaws } = read(run('qm config 100', `${BASE}\n${line}`));
    expect(guests[0]?.isConfigRead).toBeUndefined();
    expect(flaws).toMatchObject([{ kind: 'unclear', guest: 100, text }]);
  });

  it('can have no disk, but a disk on an unknown storage does not count as none', () => {
    const [diskless] = read(run('qm config 100', 'boot: order=net0\nmemory: 512')).guests;
    expect(diskless).toMatchObject({ isConfigRead: true, storages: [] });
    expect(importOrThrow(run('qm config 100', BASE)).inventory.guests).toMatchObject([
      { isConfigRead: undefined, storages: [] },
    ]);
  });

  it.each([
    [run('qm list') + run('pct list'), ['elm']],
    [run('qm list'), []],
    [grep('grep -H . /etc/pve/nodes/*/{qemu-server,lxc}/*.conf'), ['elm', 'oak', 'ash']],
    [grep('grep -H . /etc/pve/nodes/*/qemu-server/*.conf'), []],
  ])('determines which nodes have all their guests listed by %j', (text, names) => {
    const listed = read(text).nodes.filter((node) => node.read?.includes('guests'));
    expect(listed.map(({ name }) => name)).toEqual(names);
  });
});
