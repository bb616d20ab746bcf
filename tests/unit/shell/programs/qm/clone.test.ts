import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

const CREATE = 'qm create 100 --name web1 --net0 virtio,bridge=vmbr0 --scsi0 local-zfs:1';

/** Parses the output of `qm config`. */
function settings(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(text.split('\n').map((line) => line.split(/: (.*)/).slice(0, 2)));
}

describe('qm clone', () => {
  it('copies the disks of a VM, and gives the copy a name, an address and ids of its own', () => {
    const lab = vmLab();
    lab.run('PMX1', CREATE);
    const lines = lab.run('PMX1', 'qm clone 100 101').text.split('\n');
    expect(lines[0]).toBe('create full clone of drive scsi0 (local-zfs:vm-100-disk-0)');
    expect(lines.at(-2)).toBe('transferred 1.0 GiB of 1.0 GiB (100.00%)');
    const [original, copy] = ['100', '101'].map((vmid) =>
      settings(lab.run('PMX1', `qm config ${vmid}`).text),
    );
    expect(copy).toMatchObject({ name: 'Copy-of-VM-web1', scsi0: 'local-zfs:vm-101-disk-0,size=1G' });
    for (const key of ['net0', 'smbios1', 'vmgenid']) expect(copy?.[key]).not.toBe(original?.[key]);
    expect(lab.run('PMX1', 'qm start 101; qm status 101').text).toBe('status: running\n');
  });

  it('creates a linked clone of a template, which cannot be destroyed while it has clones', () => {
    const lab = vmLab();
    lab.run('PMX1', CREATE);
    expect(lab.run('PMX1', 'qm clone 100 101 --full 0').text).toBe(
      "Linked clone feature is not supported for drive 'scsi0'\n",
    );
    expect(lab.run('PMX1', 'qm template 100; qm template 100; qm start 100').text).toBe(
      "you can't convert a template to a template\nyou can't start a vm if it's a template\n",
    );
    expect(lab.run('PMX1', 'qm clone 100 101 --name copy').text).toBe(
      'create linked clone of drive scsi0 (local-zfs:base-100-disk-0)\n',
    );
    expect(settings(lab.run('PMX1', 'qm config 101').text)).toMatchObject({
      name: 'copy',
      scsi0: 'local-zfs:base-100-disk-0/vm-101-disk-0,size=1G',
    });
    expect(lab.run('PMX1', 'qm destroy 100').text).toBe(
      "base volume 'local-zfs:base-100-disk-0' is still in use by linked cloned\n",
    );
    expect(lab.run('PMX1', 'qm destroy 101; qm destroy 100; qm list').text).toBe('');
  });

  it('creates linked clones that cannot be migrated', () => {
    const lab = vmLab();
    lab.run('PMX2', 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
    lab.run('PMX1', `${CREATE}; qm template 100; qm clone 100 101`);
    expect(lab.run('PMX1', 'qm migrate 101 PMX2').text).toContain(
      "can't migrate 'local-zfs:base-100-disk-0/vm-101-disk-0' as it's a clone of 'base-100-disk-0'\n",
    );
  });

  it('rejects a VMID that is in use, and a missing source VM', () => {
    const lab = vmLab();
    lab.run('PMX1', CREATE);
    expect(lab.run('PMX1', 'qm clone 100 100; qm clone 200 201').text).toBe(
      "unable to create VM 100 - VM 100 already exists on node 'PMX1'\nConfiguration file 'nodes/PMX1/qemu-server/200.conf' does not exist\n",
    );
  });
});
