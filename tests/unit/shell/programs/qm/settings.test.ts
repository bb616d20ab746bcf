import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

const VM_FILE = '/etc/pve/qemu-server/200.conf';
const ARCHIVE = '/var/lib/vz/dump/vzdump-*-200-*.zst';
const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

it('leaves a disk with replicate=No and backup=off out of replication and backups', () => {
  const { text } = vmLab();
  text('zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B', 'PMX2');
  text('qm create 200 --scsi0 local-zfs:1 --scsi1 local-zfs:1,replicate=No,backup=off');
  expect(text('vzdump 200')).toContain("exclude disk 'scsi1'");
  text('pvesr create-local-job 200-0 PMX2; sleep 120');
  expect(text('zfs list -H -o name -t volume', 'PMX2')).toBe('tank/vm-200-disk-0\n');
  expect(text('qm set 200 --scsi2 local-zfs:1,replicate=banana')).toContain(
    "scsi2.replicate: type check ('boolean') failed - got 'banana'",
  );
});

it("warns of an invalid line in a VM's file, and drops it at the next change", () => {
  const { text } = vmLab();
  text(`qm create 200; echo memory: 4G >> ${VM_FILE}`);
  expect(text('qm set 200 --cores 2')).toContain(
    "vm 200 - unable to parse value of 'memory' - format error\ncurrent: type check ('integer') failed - got '4G'\n",
  );
  expect(text(`cat ${VM_FILE}`)).not.toContain('memory');
});

it('warns of invalid lines in files of the cluster', () => {
  const { text } = vmLab();
  text(
    "sed -i 's/sparse 1/sparse yes/' /etc/pve/storage.cfg; echo max_workers: x >> /etc/pve/datacenter.cfg",
  );
  expect(text('pvesm status')).toMatch(
    /^file \/etc\/pve\/storage.cfg line \d+ \(section 'local-zfs'\) - unable to parse/,
  );
  expect(text('pvesh get /cluster/options')).toContain(
    "parse error in '/etc/pve/datacenter.cfg' - 'max_workers'",
  );
});

it("checks a storage's property strings", () => {
  const { text } = vmLab();
  expect(text('pvesm set local --prune-backups keep-all=Yes,keep-last=1')).toContain(
    'keep-all cannot be set',
  );
  expect(text('pvesm set local --bwlimit 100')).toContain('value without key');
});

it('notes a setting without simulated effect in any spelling', () => {
  const { text } = vmLab();
  text('qm create 200');
  expect(text(`echo net0: virtio,link_down=Yes >> ${VM_FILE}`)).toContain("'link_down=1'");
});

describe.each([
  {
    tool: 'qm',
    file: VM_FILE,
    create: 'qm create 200 --scsi0 local-zfs:1 --scsi1 local-zfs:1; qm set 200 --delete scsi1',
    restore: `qmrestore ${ARCHIVE} 200 --force`,
    changes: ['set 200 --delete scsi0', 'disk unlink 200 --idlist scsi0 --force'],
  },
  {
    tool: 'pct',
    file: '/etc/pve/lxc/200.conf',
    create: `pct create 200 ${TEMPLATE} --rootfs local-zfs:1 --mp0 local-zfs:1,mp=/a --mp1 local-zfs:1,mp=/b; pct set 200 --delete mp1`,
    restore: `pct restore 200 ${ARCHIVE} --force`,
    changes: ['set 200 --delete mp0', 'set 200 --mp0 local-zfs:1,mp=/c'],
  },
])('$tool', ({ tool, file, create, restore, changes }) => {
  function backedUpGuest() {
    const { text } = vmLab();
    text(`${create}; vzdump 200 --compress zstd`);
    return { text, state: () => text(`cat ${file}; zfs list -o name,guid`) };
  }

  it('keeps a guest with "protection: yes" and its disks', () => {
    const { text, state } = backedUpGuest();
    text(`echo protection: yes >> ${file}`);
    const before = state();
    const lines = ['destroy 200 --purge', 'set 200 --delete unused0', ...changes].map(
      (line) => `${tool} ${line}`,
    );
    for (const line of [...lines, `${restore} --storage local-zfs`])
      expect(text(line), line).toContain(' - protection mode enabled\n');
    expect(state()).toBe(before);
    text(`${tool} set 200 --protection No; ${tool} destroy 200`);
    expect(state()).not.toContain('-200-disk');
  });

  it('deletes nothing if a restore names an unusable storage', () => {
    const { text, state } = backedUpGuest();
    const before = state();
    expect(text(`${restore} --storage typo`)).toContain("storage 'typo' does not exist");
    text('pvesm set local --content backup');
    expect(text(`${restore} --storage local`)).toContain("storage 'local'");
    expect(state()).toBe(before);
  });
});
