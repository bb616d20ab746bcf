import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

const VM_FILE = '/etc/pve/qemu-server/200.conf';
const ARCHIVE = '/var/lib/vz/dump/vzdump-*-200-*.zst';
const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

it('leaves a disk with replicate=No and backup=off out of replication and backups', () => {
  const lab = vmLab();
  lab.run('PMX2', 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
  lab.run('PMX1', 'qm create 200 --scsi0 local-zfs:1 --scsi1 local-zfs:1,replicate=No,backup=off');
  expect(lab.run('PMX1', 'vzdump 200').text).toContain("exclude disk 'scsi1'");
  lab.run('PMX1', 'pvesr create-local-job 200-0 PMX2; sleep 120');
  expect(lab.run('PMX2', 'zfs list -H -o name -t volume').text).toBe('tank/vm-200-disk-0\n');
  expect(lab.run('PMX1', 'qm set 200 --scsi2 local-zfs:1,replicate=banana').text).toContain(
    "scsi2.replicate: type check ('boolean') failed - got 'banana'",
  );
});

it("warns of an invalid line in a VM's file, and drops it at the next change", () => {
  const lab = vmLab();
  lab.run('PMX1', `qm create 200; echo memory: 4G >> ${VM_FILE}`);
  expect(lab.run('PMX1', 'qm set 200 --cores 2').text).toContain(
    "vm 200 - unable to parse value of 'memory' - format error\ncurrent: type check ('integer') failed - got '4G'\n",
  );
  expect(lab.run('PMX1', `cat ${VM_FILE}`).text).not.toContain('memory');
});

it('warns of invalid lines in files of the cluster', () => {
  const lab = vmLab();
  lab.run(
    'PMX1',
    "sed -i 's/sparse 1/sparse yes/' /etc/pve/storage.cfg; echo max_workers: x >> /etc/pve/datacenter.cfg",
  );
  expect(lab.run('PMX1', 'pvesm status').text).toMatch(
    /^file \/etc\/pve\/storage.cfg line \d+ \(section 'local-zfs'\) - unable to parse/,
  );
  expect(lab.run('PMX1', 'pvesh get /cluster/options').text).toContain(
    "parse error in '/etc/pve/datacenter.cfg' - 'max_workers'",
  );
});

it("checks a storage's property strings", () => {
  const lab = vmLab();
  expect(lab.run('PMX1', 'pvesm set local --prune-backups keep-all=Yes,keep-last=1').text).toContain(
    'keep-all cannot be set',
  );
  expect(lab.run('PMX1', 'pvesm set local --bwlimit 100').text).toContain('value without key');
});

it('notes a setting without simulated effect in any spelling', () => {
  const lab = vmLab();
  lab.run('PMX1', 'qm create 200');
  expect(lab.run('PMX1', `echo net0: virtio,link_down=Yes >> ${VM_FILE}`).text).toContain("'link_down=1'");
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
    const lab = vmLab();
    lab.run('PMX1', `${create}; vzdump 200 --compress zstd`);
    return { lab, state: () => lab.run('PMX1', `cat ${file}; zfs list -o name,guid`).text };
  }

  it('keeps a guest with "protection: yes" and its disks', () => {
    const { lab, state } = backedUpGuest();
    lab.run('PMX1', `echo protection: yes >> ${file}`);
    const before = state();
    const lines = ['destroy 200 --purge', 'set 200 --delete unused0', ...changes].map(
      (line) => `${tool} ${line}`,
    );
    for (const line of [...lines, `${restore} --storage local-zfs`])
      expect(lab.run('PMX1', line).text, line).toContain(' - protection mode enabled\n');
    expect(state()).toBe(before);
    lab.run('PMX1', `${tool} set 200 --protection No; ${tool} destroy 200`);
    expect(state()).not.toContain('-200-disk');
  });

  it('deletes nothing if a restore names an unusable storage', () => {
    const { lab, state } = backedUpGuest();
    const before = state();
    expect(lab.run('PMX1', `${restore} --storage typo`).text).toContain("storage 'typo' does not exist");
    lab.run('PMX1', 'pvesm set local --content backup');
    expect(lab.run('PMX1', `${restore} --storage local`).text).toContain("storage 'local'");
    expect(state()).toBe(before);
  });
});
