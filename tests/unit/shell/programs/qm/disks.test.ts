import { describe, expect, it } from 'vitest';
import type { Shell } from '../../../support/shell.ts';
import { vmLab } from './vm-lab.ts';

const CREATE = 'qm create 100 --name web1 --scsi0 local-zfs:32 --net0 virtio,bridge=vmbr0';

/** Names of the volumes on the pools of PMX1. */
function volumes(lab: Shell): string {
  return lab.run('PMX1', 'zfs list -Ht volume -o name,volsize').text.replaceAll('\t', ' ');
}

describe('disks of VMs', () => {
  it('are volumes on their storage, and are destroyed with the VM', () => {
    const lab = vmLab();
    lab.run('PMX1', `${CREATE} --efidisk0 local-zfs:1,efitype=4m --ide2 none,media=cdrom`);
    expect(volumes(lab)).toBe('tank/vm-100-disk-0 1M\ntank/vm-100-disk-1 32G\n');
    expect(lab.run('PMX1', 'qm config 100').text).toContain('\nboot: order=scsi0;ide2;net0\n'.slice(1));
    expect(lab.run('PMX1', 'pvesm list local-zfs --vmid 100').text).toContain('34359738368 100\n');
    expect(lab.run('PMX1', 'qm destroy 100')).toMatchObject({ text: '', exitCode: 0 });
    expect(volumes(lab)).toBe('');
  });

  it('accept cdrom as an alias for ide2', () => {
    const lab = vmLab();
    const drive = () => lab.run('PMX1', 'qm config 100 | grep ^ide2').text;
    lab.run('PMX1', `${CREATE} --cdrom none`);
    expect(drive()).toBe('ide2: none,media=cdrom\n');
    const [iso = ''] = /local:iso\S+/.exec(lab.run('PMX1', 'pvesm list local --content iso').text) ?? [];
    lab.run('PMX1', `qm set 100 --cdrom ${iso}`);
    expect(drive()).toContain(`ide2: ${iso},media=cdrom`);
    lab.run('PMX1', 'qm set 100 --delete cdrom');
    expect(drive()).toBe('');
  });

  it('grow, and never shrink', () => {
    const lab = vmLab();
    lab.run('PMX1', CREATE);
    expect(lab.run('PMX1', 'qm disk resize 100 scsi0 +8G')).toMatchObject({ text: '', exitCode: 0 });
    expect(lab.run('PMX1', 'qm config 100').text).toContain('scsi0: local-zfs:vm-100-disk-0,size=40G\n');
    expect(volumes(lab)).toBe('tank/vm-100-disk-0 40G\n');
    expect(lab.run('PMX1', 'qm resize 100 scsi0 32G').text).toBe('shrinking disks is not supported\n');
    expect(lab.run('PMX1', 'qm resize 100 scsi1 32G').text).toBe("disk 'scsi1' does not exist\n");
  });

  it('move to another storage with their data', () => {
    const lab = vmLab();
    lab.run(
      'PMX1',
      'zpool create fast /dev/disk/by-id/ata-SSD960-101; pvesm add zfspool fast --pool fast --sparse 1',
    );
    lab.run('PMX1', `${CREATE}; echo hello | dd of=/dev/zvol/tank/vm-100-disk-0 conv=notrunc status=none`);
    const lines = lab.run('PMX1', 'qm disk move 100 scsi0 fast').text.split('\n');
    expect(lines[1]).toBe('create full clone of drive scsi0 (local-zfs:vm-100-disk-0)');
    expect(lines[3]).toBe('transferred 0.0 B of 32.0 GiB (0.00%)');
    expect(lines[4]).toBe('transferred 327.7 MiB of 32.0 GiB (1.00%)');
    expect(lines.at(-3)).toBe('transferred 32.0 GiB of 32.0 GiB (100.00%)');
    expect(lab.run('PMX1', 'qm config 100 | grep disk').text).toBe(
      'scsi0: fast:vm-100-disk-0,size=32G\nunused0: local-zfs:vm-100-disk-0\n',
    );
    expect(lab.run('PMX1', 'dd if=/dev/zvol/fast/vm-100-disk-0 bs=6 count=1 status=none').text).toBe(
      'hello\n',
    );
    expect(lab.run('PMX1', 'qm disk move 100 scsi0 fast').text).toBe(
      "you can't move to the same storage with same format\n",
    );
    lab.run('PMX1', 'qm disk unlink 100 --idlist unused0; qm disk move 100 scsi0 local-zfs --delete');
    expect(volumes(lab)).toBe('tank/vm-100-disk-0 32G\n');
  });

  it('move while the VM runs, which then writes to the new volume', () => {
    const lab = vmLab();
    lab.run(
      'PMX1',
      'zpool create fast /dev/disk/by-id/ata-SSD960-101; pvesm add zfspool fast --pool fast --sparse 1',
    );
    lab.run('PMX1', `${CREATE} --start`);
    lab.advance(60_000);
    const lines = lab.run('PMX1', 'qm disk move 100 scsi0 fast --delete').text.split('\n');
    expect(lines[3]).toBe('drive mirror is starting for drive-scsi0');
    expect(lines[4]).toBe('mirror-scsi0: transferred 0.0 B of 32.0 GiB (0.00%) in 0s');
    expect(lines.slice(-7, -2)).toEqual([
      'mirror-scsi0: transferred 32.0 GiB of 32.0 GiB (100.00%) in 1m 55s, ready',
      "all 'mirror' jobs are ready",
      'mirror-scsi0: Completing block job...',
      'mirror-scsi0: Completed successfully.',
      'mirror-scsi0: mirror-job finished',
    ]);
    expect(volumes(lab)).toBe('fast/vm-100-disk-0 32G\n');
    lab.run('PMX1', 'sleep 30; qm stop 100; qm start 100');
    lab.advance(60_000);
    expect(lab.world.guests.lostData).toEqual({});
  });

  it('can be imported from images, and are found when unreferenced', () => {
    const lab = vmLab();
    lab.run('PMX1', `${CREATE}; truncate -s 64M /root/image.raw`);
    const lines = lab.run('PMX1', 'qm importdisk 100 /root/image.raw local-zfs').text.split('\n');
    expect(lines[0]).toBe("importing disk '/root/image.raw' to VM 100 ...");
    expect(lines.at(-2)).toBe("unused0: successfully imported disk 'local-zfs:vm-100-disk-1'");
    lab.run('PMX1', 'qm set 100 --scsi1 local-zfs:vm-100-disk-1');
    expect(lab.run('PMX1', 'qm config 100 | grep disk').text).toBe(
      'scsi0: local-zfs:vm-100-disk-0,size=32G\nscsi1: local-zfs:vm-100-disk-1,size=64M\n',
    );
    lab.run('PMX1', "pvesm alloc local-zfs 100 '' 1G; zfs set volsize=33G tank/vm-100-disk-0");
    expect(lab.run('PMX1', 'qm disk rescan').text).toBe(
      'rescan volumes...\n' +
        "VM 100 (scsi0): size of disk 'local-zfs:vm-100-disk-0' updated from 32G to 33G\n" +
        "VM 100 add unreferenced volume 'local-zfs:vm-100-disk-2' as 'unused0' to config\n",
    );
    expect(lab.run('PMX1', 'qm disk rescan').text).toBe('rescan volumes...\n');
    expect(lab.run('PMX1', 'qm disk import 100 /root/none local-zfs').text).toBe(
      '/root/none: non-existent or non-regular file\n',
    );
  });

  it('prevent the VM from starting when they are missing', () => {
    const lab = vmLab();
    lab.run('PMX1', `${CREATE}; zfs destroy tank/vm-100-disk-0`);
    const late = lab.run('PMX1', 'qm start 100');
    expect(late).toMatchObject({
      text: "timeout: no zvol device link for 'vm-100-disk-0' found after 300 sec.\n",
      exitCode: 255,
    });
    expect(late.tookMs).toBeGreaterThanOrEqual(299_000);
    lab.run('PMX1', 'zpool destroy tank');
    expect(lab.run('PMX1', 'qm start 100').text).toContain(
      "could not activate storage 'local-zfs', zfs error: cannot import 'tank': no such pool available\n",
    );
    expect(lab.run('PMX1', 'qm status 100').text).toBe('status: stopped\n');
  });

  it('are refused on an unsuitable storage, leaving no volume behind', () => {
    const lab = vmLab();
    const refusals: readonly (readonly [string, string])[] = [
      ['create 100 --scsi0 hurz:1', "storage 'hurz' does not exist\n"],
      ['create 100 --scsi0 32', 'no storage ID specified (and no default storage)\n'],
      [
        'create 100 --scsi0 iso:1',
        "400 Parameter verification failed.\nstorage: storage 'iso' does not support vm images\nqm create <vmid> [OPTIONS]\n",
      ],
      [
        'create 100 --scsi0 away:1',
        "unable to create VM 100 - storage 'away' is not available on node 'PMX1'\n",
      ],
      ['create 100 --scsi0 off:1', "unable to create VM 100 - storage 'off' is disabled\n"],
      ['create 100 --ide2 local:cloudinit', 'qm --ide2 local:cloudinit: not simulated yet\n'],
      [
        'create 100 --net0 bridge=vmbr0',
        '400 Parameter verification failed.\nnet0: invalid format - format error\nnet0.model: property is missing and it is not optional\nqm create <vmid> [OPTIONS]\n',
      ],
    ];
    lab.run('PMX1', 'pvesm add dir iso --path /srv/iso --content iso');
    lab.run(
      'PMX1',
      'pvesm add zfspool away --pool tank --nodes PMX2; pvesm add zfspool off --pool tank --disable',
    );
    for (const [words, said] of refusals) expect(lab.run('PMX1', `qm ${words}`).text, words).toBe(said);
    const half = lab.run('PMX1', 'qm create 100 --scsi0 local-zfs:1 --scsi1 off:1').text;
    expect(half).toContain("unable to create VM 100 - storage 'off' is disabled\n");
    expect(lab.run('PMX1', 'qm list').text).toBe('');
    expect(volumes(lab)).toBe('');
  });
});

it('moves a TPM state only while the VM is off', () => {
  const lab = vmLab();
  lab.run('PMX1', 'zfs create tank/new; pvesm add zfspool new --pool tank/new');
  lab.run('PMX1', 'qm create 100 --scsi0 local-zfs:1 --tpmstate0 local-zfs:1; qm start 100');
  expect(lab.run('PMX1', 'qm disk move 100 tpmstate0 new').text).toContain(
    'cannot move TPM state while VM is running',
  );
  lab.run('PMX1', 'qm stop 100; qm disk move 100 tpmstate0 new');
  expect(lab.run('PMX1', 'qm config 100').text).toContain('tpmstate0: new:');
});

it('moves the EFI disk of a running VM only from machine version 10.0 on', () => {
  const lab = vmLab();
  lab.run('PMX1', 'zfs create tank/new; pvesm add zfspool new --pool tank/new');
  lab.run('PMX1', 'qm create 100 --machine pc-q35-9.2+pve1 --efidisk0 local-zfs:1; qm start 100');
  lab.run('PMX1', 'qm create 101 --machine pc-q35-10.0 --efidisk0 local-zfs:1; qm start 101');
  expect(lab.run('PMX1', 'qm disk move 100 efidisk0 new').text).toContain(
    'Source and target image have different sizes',
  );
  expect(lab.run('PMX1', 'qm config 100').text).toContain('efidisk0: local-zfs:');
  lab.run('PMX1', 'qm stop 100; qm disk move 100 efidisk0 new; qm disk move 101 efidisk0 new');
  expect(lab.run('PMX1', 'qm config 100').text).toContain('efidisk0: new:');
  expect(lab.run('PMX1', 'qm config 101').text).toContain('efidisk0: new:');
});
