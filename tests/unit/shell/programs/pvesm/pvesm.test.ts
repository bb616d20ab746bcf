import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const CREATE_POOL = 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B';
const BAD = '400 Parameter verification failed.\n';
const ADD_USAGE = 'pvesm add <type> <storage> [OPTIONS]\n';
const MISSING_POOL = 'could not activate storage';

/** Sizes of pools and disks are not what these tests are about. */
function withoutSizes(text: string): string {
  return text.replace(/ +\d{5,} +\d+ +\d+ +[\d.]+%/g, ' SIZES');
}

describe('pvesm', () => {
  it('adds a storage cluster-wide, and each node reports the state of its own pool', () => {
    const lab = openShell('pair');
    lab.run('PMX1', CREATE_POOL);
    const add = 'pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1 --nodes PMX1,PMX2';
    expect(lab.run('PMX1', add)).toMatchObject({ text: '', exitCode: 0 });
    expect(lab.run('PMX2', 'tail -n 7 /etc/pve/storage.cfg').text).toBe(
      'zfspool: vmdata\n\tpool tank\n\tcontent images,rootdir\n\tmountpoint /tank\n\tnodes PMX1,PMX2\n\tsparse 1\n\n',
    );
    const head =
      'Name          Type     Status     Total (KiB)      Used (KiB) Available (KiB)        %\n' +
      'local          dir     active SIZES\n';
    expect(withoutSizes(lab.run('PMX1', 'pvesm status').text)).toBe(
      `${head}vmdata     zfspool     active SIZES\n`,
    );
    expect(withoutSizes(lab.run('PMX2', 'pvesm status').text)).toBe(
      "zfs error: cannot open 'tank': no such pool\n\n".repeat(2) +
        "could not activate storage 'vmdata', zfs error: cannot import 'tank': no such pool available\n\n" +
        `${head}vmdata     zfspool   inactive               0               0               0    0.00%\n`,
    );
    lab.run('PMX1', 'pvesm set vmdata --nodes PMX1');
    expect(withoutSizes(lab.run('PMX2', 'pvesm status').text)).toBe(
      `${head}vmdata     zfspool   disabled               0               0               0      N/A\n`,
    );
  });

  it('reports the total as used plus available space', () => {
    const lab = openShell('pair');
    lab.run('PMX1', [CREATE_POOL, 'pvesm add zfspool vmdata --pool tank']);
    const [total = 0, used = 0, available = 0] =
      /vmdata.*?(\d+) +(\d+) +(\d+)/.exec(lab.run('PMX1', 'pvesm status').text)?.slice(1).map(Number) ?? [];
    const [usedBytes, leftBytes] = lab
      .run('PMX1', 'zfs list -Hpo used,avail tank')
      .text.split('\t')
      .map(Number);
    expect([used, available]).toEqual([
      Math.floor((usedBytes ?? 0) / 1024),
      Math.floor((leftBytes ?? 0) / 1024),
    ]);
    expect(Math.abs(total - used - available)).toBeLessThanOrEqual(1);
  });

  it('allocates, lists and frees volumes', () => {
    const lab = openShell('pair');
    lab.run('PMX1', [CREATE_POOL, 'pvesm add zfspool local-zfs --pool tank']);
    expect(lab.run('PMX1', "pvesm alloc local-zfs 100 '' 32G").text).toBe(
      "successfully created 'local-zfs:vm-100-disk-0'\n",
    );
    lab.run('PMX1', 'pvesm alloc local-zfs 200 subvol-200-disk-0 8G --format subvol');
    expect(lab.run('PMX1', 'pvesm list local-zfs').text).toBe(
      'Volid                       Format  Type             Size VMID\n' +
        'local-zfs:subvol-200-disk-0 subvol  rootdir    8589934592 200\n' +
        'local-zfs:vm-100-disk-0     raw     images    34359738368 100\n',
    );
    expect(lab.run('PMX1', 'pvesm list local-zfs --vmid 100').text).not.toContain('200');
    expect(
      lab.run('PMX1', 'pvesm path local-zfs:vm-100-disk-0; pvesm path local-zfs:subvol-200-disk-0').text,
    ).toBe('/dev/zvol/tank/vm-100-disk-0\n/tank/subvol-200-disk-0\n');
    expect(lab.run('PMX1', 'pvesm scan zfs').text).toBe('tank\n');
    expect(lab.run('PMX1', 'pvesm free local-zfs:vm-100-disk-0').text).toBe(
      "Removed volume 'local-zfs:vm-100-disk-0'\n",
    );
    expect(lab.run('PMX1', 'zfs list -Ho name').text).toBe('tank\ntank/subvol-200-disk-0\n');
    lab.run('PMX1', 'pvesm remove local-zfs');
    expect(lab.run('PMX1', 'zfs list -Ho name').text).toBe('tank\ntank/subvol-200-disk-0\n');
  });

  it('lists the preinstalled container template', () => {
    const lab = openShell('pair');
    expect(lab.run('PMX1', 'pveam list local').text).toBe(
      `${'NAME'.padEnd(60)} SIZE  \n${'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst'.padEnd(60)} 123.70MB\n`,
    );
  });

  it('lists only shared storages with --target', () => {
    const lab = openShell('pair');
    lab.run('PMX1', 'pvesm add dir nas --path /mnt/nas --shared 1');
    expect(lab.run('PMX1', 'pvesm status --target PMX2 | cut -d " " -f 1').text).toBe('Name\nnas\n');
  });

  it('prints the error messages of the real pvesm', () => {
    const lab = openShell('pair');
    lab.run('PMX1', [CREATE_POOL, 'pvesm add zfspool tank --pool tank']);
    const refusals: readonly (readonly [string, string])[] = [
      ['add zfspool tank --pool tank', "create storage failed: storage ID 'tank' already defined\n"],
      ['add zfspool other', "missing value for required option 'pool'\n"],
      ['add zfspool other --pool tank --path /x', "unexpected property 'path'\n"],
      ['add nfs other --server a', "missing value for required option 'export'\n"],
      ['add btrfs other --path /a', 'storages of type btrfs: not simulated yet\n'],
      [
        'add zfspool 1tank --pool tank',
        `${BAD}storage: invalid format - storage ID '1tank' contains illegal characters\n${ADD_USAGE}`,
      ],
      ['set tank --pool other', "update storage failed: can't change value of fixed parameter 'pool'\n"],
      ['set tank --delete pool', "update storage failed: unable to delete required option 'pool'\n"],
      ['remove other', "delete storage failed: storage 'other' does not exist\n"],
      ['list other', "storage 'other' does not exist\n"],
      ['alloc tank 100 disk 1G', "illegal name 'disk' - should be 'vm-100-*'\n"],
      ['alloc local 100 subvol-100-x 1G --format subvol', "unsupported format 'subvol'\n"],
      ['scan nfs server', "unable to resolve address for server 'server'\n"],
    ];
    for (const [words, text] of refusals) {
      expect(lab.run('PMX1', `pvesm ${words}`), words).toMatchObject({ text, exitCode: 255 });
    }
    const missing = lab.run('PMX1', 'pvesm add zfspool other --pool hurz');
    expect(missing.text).toContain(
      `create storage failed: ${MISSING_POOL} 'other', zfs error: cannot import 'hurz'`,
    );
    expect(lab.run('PMX1', 'cat /etc/pve/storage.cfg').text).not.toContain('other');
    lab.fault({ kind: 'power-off', host: 'PMX2' });
    lab.advance(10_000);
    expect(lab.run('PMX1', 'pvesm remove tank').text).toBe(
      "delete storage failed: cfs-lock 'file-storage_cfg' error: no quorum!\n",
    );
  });
});
