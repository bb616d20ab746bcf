/** Tests which volumes a migration copies, and how (`PVE::QemuMigrate`, `PVE::LXC::Migrate`). */
import { describe, expect, it } from 'vitest';
import { MINUTE_MS, pairWithVm } from '../pair-terminal.ts';

const LIVE = 'qm migrate 100 PMX2 --online --with-local-disks';
const SCAN_FAILED = "ERROR: Problem found while scanning volumes - can't migrate VM - check log";
const DONE = 'migration finished successfully';

describe('a running VM', () => {
  it('has its cloud-init drive and TPM state copied beforehand, and its EFI disk mirrored', () => {
    const { outputOf, datasets } = pairWithVm();
    outputOf('qm set 100 --efidisk0 vmdata:1 --ide2 vmdata:cloudinit --tpmstate0 vmdata:1; qm start 100');
    const [before = '', during = ''] = outputOf(LIVE).split('starting VM 100 on remote node');
    for (const name of ['cloudinit', 'disk-2']) {
      expect(before).toContain(`found generated disk 'vmdata:vm-100-${name}' (in current VM config)`);
      expect(before).toContain(`successfully imported 'vmdata:vm-100-${name}'`);
    }
    expect(during.match(/\w+(?=: start migration to nbd)/g)).toEqual(['scsi0', 'efidisk0']);
    expect(during).toContain(DONE);
    expect(datasets('PMX1')).toEqual([]);
    expect(datasets('PMX2')).toHaveLength(4);
  });

  it('needs no option for an unused disk', () => {
    const { outputOf, datasets } = pairWithVm();
    outputOf('qm set 100 --delete scsi0; qm start 100');
    const log = outputOf('qm migrate 100 PMX2 --online');
    expect(log).toContain("found local disk 'vmdata:vm-100-disk-0' (unused)");
    expect(log).not.toContain('nbd');
    expect(log).toContain(DONE);
    expect(datasets('PMX2')).toEqual(['tank/vm-100-disk-0']);
  });

  it('migrates despite a manual ZFS snapshot, which is not copied', () => {
    const { outputOf } = pairWithVm();
    outputOf('zfs snapshot tank/vm-100-disk-0@own; qm start 100');
    expect(outputOf(LIVE)).toContain(DONE);
    expect(outputOf('zfs list -t snapshot', 'PMX2')).toBe('no datasets available\n');
  });
});

describe('the volume scan', () => {
  it.each([
    [
      'qm snapshot 100 before',
      "can't migrate local disk 'vmdata:vm-100-disk-0': online storage migration not possible if non-replicated snapshot exists",
    ],
    [
      'pvesm alloc vmdata 113 vm-113-disk-0 1G; qm set 100 --scsi1 vmdata:vm-113-disk-0',
      "can't migrate local disk 'vmdata:vm-113-disk-0': owned by other VM (owner = VM 113)",
    ],
    ['qm set 100 --ide2 cdrom,media=cdrom', "can't migrate local cdrom drive"],
    [
      'qm set 100 --ide2 cdrom,media=cdrom; qm snapshot 100 old; qm set 100 --delete ide2',
      "can't migrate local cdrom drive (referenced in snapshot - old)",
    ],
    [
      "echo 'scsi1: /dev/sdb' >> /etc/pve/qemu-server/100.conf",
      "can't migrate local disk '/dev/sdb': local file/device",
    ],
  ])('refuses after %s', (line, problem) => {
    const { outputOf } = pairWithVm();
    outputOf(`${line}; qm start 100`);
    const [found, end] = outputOf(LIVE).split(`\n${problem}\n`);
    expect(found).toContain("found local disk 'vmdata:vm-100-disk-0' (attached)");
    expect(end).toMatch(new RegExp(`^${SCAN_FAILED}\naborting phase 1`));
    expect(outputOf('qm config 100')).not.toContain('lock');
  });

  it('reports a volume that is missing in ZFS', () => {
    const { outputOf } = pairWithVm();
    expect(outputOf('zfs destroy tank/vm-100-disk-0; qm migrate 100 PMX2')).toContain(
      "can't migrate local disk 'vmdata:vm-100-disk-0': zfs error: cannot open 'tank/vm-100-disk-0': dataset does not exist",
    );
  });

  it('includes a volume that only a snapshot refers to', () => {
    const { outputOf, datasets } = pairWithVm();
    outputOf(
      'qm snapshot 100 old; qm set 100 --delete scsi0; sed -i /^unused0/d /etc/pve/qemu-server/100.conf',
    );
    expect(outputOf('qm migrate 100 PMX2')).toContain("'vmdata:vm-100-disk-0' (referenced by snapshot(s))");
    expect(datasets('PMX2')).toEqual(['tank/vm-100-disk-0']);
  });

  it("accepts a container's bind mount only if it is marked as shared", () => {
    const { outputOf, addContainer } = pairWithVm();
    addContainer();
    outputOf('mkdir /srv/data; pct set 101 --mp0 /srv/data,mp=/data');
    expect(outputOf('pct migrate 101 PMX2')).toMatch(
      /^ERROR: migration aborted .*: cannot migrate local bind mount point 'mp0'/,
    );
    outputOf('pct set 101 --mp0 /srv/data,mp=/data,shared=1');
    expect(outputOf('pct migrate 101 PMX2')).toContain(DONE);
  });
});

describe('a name that is taken on the target', () => {
  it("gives a VM's disk the next free one, in its snapshots too", () => {
    const { outputOf } = pairWithVm();
    outputOf('qm snapshot 100 old');
    outputOf('zfs create -s -V 1G tank/vm-100-disk-0', 'PMX2');
    expect(outputOf('qm migrate 100 PMX2')).toContain(
      "volume 'tank/vm-100-disk-0' already exists - importing with a different name",
    );
    expect(outputOf('grep -o "vm-100-disk-." /etc/pve/qemu-server/100.conf', 'PMX2')).toBe(
      'vm-100-disk-1\n'.repeat(2),
    );
    expect(outputOf('qm rollback 100 old; echo $?', 'PMX2')).toBe('0\n');
  });

  it("gives a container's volume the next free one", () => {
    const { outputOf, addContainer } = pairWithVm();
    addContainer();
    outputOf('zfs create tank/subvol-101-disk-0', 'PMX2');
    expect(outputOf('pct migrate 101 PMX2')).toContain(DONE);
    expect(outputOf('pct config 101', 'PMX2')).toContain('rootfs: vmdata:subvol-101-disk-1');
  });

  it('turns a cloud-init drive into a CD image before Proxmox VE 9.1', () => {
    const { outputOf } = pairWithVm('pair', '8.4');
    outputOf('qm set 100 --ide2 vmdata:cloudinit');
    outputOf('zfs create -V 4M tank/vm-100-cloudinit', 'PMX2');
    expect(outputOf('qm migrate 100 PMX2')).toContain(DONE);
    expect(outputOf('qm migrate 100 PMX1', 'PMX2')).toMatch(/'vmdata:vm-100-disk-\d': local cdrom image/);
  });

  it("blocks HA's failback of a VM with a cloud-init drive until the old drive is removed", () => {
    const { outputOf, advance, fault, world } = pairWithVm('pair-qdevice');
    outputOf('qm set 100 --ide2 vmdata:cloudinit; pvesr create-local-job 100-0 PMX2; ha-manager add vm:100');
    outputOf('ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1');
    advance(2 * MINUTE_MS);
    fault({ kind: 'power-off', host: 'PMX1' });
    advance(5 * MINUTE_MS);
    fault({ kind: 'power-on', host: 'PMX1' });
    advance(3 * MINUTE_MS);
    const logs = outputOf('cat /var/log/pve/tasks/*/*qmigrate*', 'PMX2');
    expect(logs.match(/^volume 'tank\/vm-100-cloudinit' already exists$/gm)?.length).toBeGreaterThan(2);
    expect(logs).toContain(
      "aborting phase 1 - cleanup resources\nscsi0: removing block-dirty-bitmap 'repl_scsi0'",
    );
    expect(world.guests.running.PMX2).toHaveProperty('100');
    outputOf('zfs destroy tank/vm-100-cloudinit');
    advance(MINUTE_MS);
    expect(world.guests.running.PMX1).toHaveProperty('100');
  });
});

it('a passed-through disk is not simulated', () => {
  expect(pairWithVm().outputOf('qm set 100 --scsi1 /dev/sdb')).toContain(
    'qm --scsi1 /dev/sdb: not simulated yet',
  );
});
