import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

const CREATE = 'qm create 100 --name web1 --net0 virtio,bridge=vmbr0 --scsi0 local-zfs:1';

/** Parses the output of `qm config`. */
function settings(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(text.split('\n').map((line) => line.split(/: (.*)/).slice(0, 2)));
}

describe('qm clone', () => {
  it('copies the disks of a VM, and gives the copy a name, an address and ids of its own', () => {
    const { run, text } = vmLab();
    run(CREATE);
    const lines = text('qm clone 100 101').split('\n');
    expect(lines[0]).toBe('create full clone of drive scsi0 (local-zfs:vm-100-disk-0)');
    expect(lines.at(-2)).toBe('transferred 1.0 GiB of 1.0 GiB (100.00%)');
    const [original, copy] = ['100', '101'].map((vmid) => settings(text(`qm config ${vmid}`)));
    expect(copy).toMatchObject({ name: 'Copy-of-VM-web1', scsi0: 'local-zfs:vm-101-disk-0,size=1G' });
    for (const key of ['net0', 'smbios1', 'vmgenid']) expect(copy?.[key]).not.toBe(original?.[key]);
    expect(text('qm start 101; qm status 101')).toBe('status: running\n');
  });

  it('creates a linked clone of a template, which cannot be destroyed while it has clones', () => {
    const { run, text } = vmLab();
    run(CREATE);
    expect(text('qm clone 100 101 --full 0')).toBe(
      "Linked clone feature is not supported for drive 'scsi0'\n",
    );
    expect(text('qm template 100; qm template 100; qm start 100')).toBe(
      "you can't convert a template to a template\nyou can't start a vm if it's a template\n",
    );
    expect(text('qm clone 100 101 --name copy')).toBe(
      'create linked clone of drive scsi0 (local-zfs:base-100-disk-0)\n',
    );
    expect(settings(text('qm config 101'))).toMatchObject({
      name: 'copy',
      scsi0: 'local-zfs:base-100-disk-0/vm-101-disk-0,size=1G',
    });
    expect(text('qm destroy 100')).toBe(
      "base volume 'local-zfs:base-100-disk-0' is still in use by linked cloned\n",
    );
    expect(text('qm destroy 101; qm destroy 100; qm list')).toBe('');
  });

  it('creates linked clones that cannot be migrated', () => {
    const { lab, run, text } = vmLab();
    lab.run('PMX2', 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
    run(`${CREATE}; qm template 100; qm clone 100 101`);
    expect(text('qm migrate 101 PMX2')).toContain(
      "can't migrate 'local-zfs:base-100-disk-0/vm-101-disk-0' as it's a clone of 'base-100-disk-0'\n",
    );
  });

  it('rejects a VMID that is in use, and a missing source VM', () => {
    const { run, text } = vmLab();
    run(CREATE);
    expect(text('qm clone 100 100; qm clone 200 201')).toBe(
      "unable to create VM 100 - VM 100 already exists on node 'PMX1'\nConfiguration file 'nodes/PMX1/qemu-server/200.conf' does not exist\n",
    );
  });
});
