/** Tests how the LVM and block device tools show the disks of OSDs. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const ID = '[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-a[0-9a-f]{3}-[0-9a-f]{12}';

describe('the volume of an OSD', () => {
  it('is the same in lvs, lsblk and ceph-volume', () => {
    const on = openShell('trio-ceph');
    const [volume = '', group = ''] = on
      .run('PMX1', 'lvs --noheadings -o lv_name,vg_name | grep osd')
      .text.trim()
      .split(/\s+/);
    expect(volume).toMatch(new RegExp(`^osd-block-${ID}$`));
    expect(group).toMatch(new RegExp(`^ceph-${ID}$`));
    const mapped = `${group.replaceAll('-', '--')}-${volume.replaceAll('-', '--')}`;
    expect(on.run('PMX1', 'lsblk /dev/nvme0n1').text).toMatch(
      new RegExp(`\\nnvme0n1 .* disk \\n└─${mapped} +252:2 +0 894\\.3G +0 lvm +\\n$`),
    );
    const { text } = on.run('PMX1', 'ceph-volume lvm list');
    expect(text.startsWith(`\n\n====== osd.0 =======\n\n  [block]       /dev/${group}/${volume}\n\n`)).toBe(
      true,
    );
    expect(text).toContain(`\n      osd fsid                  ${volume.replace('osd-block-', '')}\n`);
    expect(text).toMatch(/\n {6}devices {19}\/dev\/nvme0n1\n$/);
    expect(on.run('PMX2', 'ceph-volume lvm list').text).toContain('====== osd.1 =======');
  });

  it('fills a volume group of its own that spans the whole disk', () => {
    const on = openShell('trio-ceph');
    expect(on.run('PMX1', 'pvs --noheadings -o pv_name,pv_free').text).toMatch(
      /^ {2}\/dev\/nvme0n1 +0 \n {2}\/dev\/nvme2n1p3 <78\.24g\n$/,
    );
    expect(on.run('PMX1', 'vgs --noheadings -o vg_name').text).toMatch(/^ {2}ceph-\S+\n {2}pve +\n$/);
    expect(on.run('PMX1', 'blkid /dev/nvme0n1').text).toContain('TYPE="LVM2_member"');
    expect(on.run('PMX1', 'wipefs -a /dev/nvme0n1').text).toContain('Device or resource busy');
    expect(on.run('PMX1', 'realpath /dev/pve/swap /dev/pve/root').text).toBe('/dev/dm-0\n/dev/dm-1\n');
  });

  it('is created with the OSD and removed by --cleanup', () => {
    const on = openShell('trio-ceph');
    const count = () => on.run('PMX1', 'lvs | grep -c osd-block').text;
    on.run('PMX1', 'pveceph osd create /dev/nvme1n1');
    on.advance(60_000);
    expect(count()).toBe('2\n');
    expect(on.run('PMX1', 'ceph-volume lvm list /dev/nvme1n1').text).toContain('====== osd.3 =======');
    on.run('PMX1', 'ceph osd out 3; systemctl stop ceph-osd@3');
    on.advance(60_000);
    on.run('PMX1', 'pveceph osd destroy 3 --cleanup');
    on.advance(60_000);
    expect(count()).toBe('1\n');
    expect(on.run('PMX1', 'lsblk -n /dev/nvme1n1 | wc -l').text).toBe('1\n');
    expect(on.run('PMX1', 'ceph-volume lvm list /dev/nvme1n1').exitCode).toBe(1);
  });
});
