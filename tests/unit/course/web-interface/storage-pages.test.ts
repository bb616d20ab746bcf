import { describe, expect, test } from 'vitest';
import { CEPH_AREA } from '#widgets/workbench/web-interface/panels/ceph/index.ts';
import { STORAGE_AREA } from '#widgets/workbench/web-interface/panels/storage/index.ts';
import { poolWindow } from '#widgets/workbench/web-interface/panels/storage/pool-detail.ts';
import { interfaceModelOf, panelOf } from '#widgets/workbench/web-interface/view-model.ts';
import { openClicker } from './clicker.ts';

const NODE = { resource: 'node/PMX1' };
const POOL = `
PMX1# zpool create tank mirror nvme-A nvme-B cache sdb spare sdc
PMX1# pvesm add zfspool tank --pool tank
PMX1# qm create 100 --scsi0 tank:4`;

/** Each row of a table as one line. */
function lines({ rows }): string[] {
  return rows.map(({ cells }) => cells.map((cell) => cell.text ?? cell).join('|'));
}

describe('disk and storage pages', () => {
  test('Disks lists partitions below their disk and marks a failing disk', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, `${POOL}\n@ fault disk-errors PMX1 sda 60 0`);
    const disks = lines(STORAGE_AREA.pages.node.disks(clicker.context(NODE))[0]).join('\n');
    expect(disks).toMatch(
      /nvme0n1\|nvme\|partitions.*\n.*n1p1\|partition\|ZFS\|.*\n.*n1p9\|partition\|ZFS reserved/,
    );
    expect(disks).toMatch(/sda\|SSD\|No\|.*FAILED!/);
    const { parts } = STORAGE_AREA.windows['disk.smart'](clicker.context({ ...NODE, row: '/dev/sda' }));
    expect(lines(parts[0])[0]).toBe('1|Raw_Read_Error_Rate|60|40|51|NOW');
  });

  test('Detail shows what zpool status says about a degraded pool', async () => {
    const clicker = await openClicker(
      { cluster: 'pair' },
      `${POOL}\nPMX1# zpool scrub -w tank; zpool offline tank nvme-B`,
    );
    const { parts } = poolWindow(clicker.context({ ...NODE, row: 'tank' }));
    expect(lines(parts[0])).toEqual([
      'Health|DEGRADED',
      expect.stringMatching(/^Scan\|scrub repaired 0B/),
      expect.stringMatching(/^Status\|One or more devices has been taken offline.* degraded state\.$/),
      expect.stringMatching(/^Action\|Online the device/),
      'Errors|No known data errors',
    ]);
    expect(lines(parts[1])).toEqual([
      'tank|DEGRADED|0|0|0|',
      'mirror-0|DEGRADED|0|0|0|',
      '/dev/disk/by-id/nvme-A-part1|ONLINE|0|0|0|',
      '/dev/disk/by-id/nvme-B-part1|OFFLINE|0|0|0|',
      'cache|||||',
      '/dev/sdb1|ONLINE|0|0|0|',
      'spares|||||',
      '/dev/sdc1|AVAIL||||',
    ]);
    expect(parts[1].rows.map(({ level }) => level)).toEqual([0, 1, 2, 2, 0, 1, 0, 1]);
  });

  test('a storage offers the pages of its content types, and no list where its pool is missing', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, `${POOL}\n@ advance 15s`);
    const [here, there] = ['PMX1', 'PMX2'].map((node) =>
      clicker.context({ resource: `storage/${node}/tank` }),
    );
    const pages = STORAGE_AREA.pages.storage;
    const tab = { resource: 'storage/PMX1/tank', pages: {} };
    const { menu } = panelOf(interfaceModelOf(here, 'server'), tab, false);
    expect(menu.map(({ id }) => id)).toEqual(['summary', 'vm-disks', 'ct-volumes', 'permissions']);
    expect(lines(pages['vm-disks'](here)[0])).toEqual(['vm-100-disk-0|raw|4.00 GiB']);
    expect(pages['vm-disks'](there)).toMatchObject([{ kind: 'message', mark: 'error' }]);
  });
});

describe('Ceph pages', () => {
  test.each([
    ['pair', /not installed/],
    ['trio-ceph-installed', /not initialized/],
  ])('%s has a message in place of each page', async (cluster, message) => {
    const context = (await openClicker({ cluster })).context(NODE);
    for (const page of Object.values(CEPH_AREA.pages.node)) expect(page(context)[0].title).toMatch(message);
  });

  test('show the loss of one node, and time out after the second', async () => {
    const clicker = await openClicker({ cluster: 'trio-ceph' }, '@ fault power-off PMX3\n@ advance 1m');
    const page = (id: string) => CEPH_AREA.pages.node[id](clicker.context(NODE));
    await expect.poll(() => page('ceph')[0].kind).toBe('tiles');
    const [health, checks] = page('ceph');
    expect(health.tiles[0].text).toBe('HEALTH_WARN');
    expect(lines(checks)).toContain('Warning|1/3 mons down, quorum PMX1,PMX2');
    expect(lines(page('osd')[0]).at(-1)).toContain('down / in');
    expect(lines(page('monitor')[0]).map((line) => line.split('|').at(-1))).toEqual(['Yes', 'Yes', 'No']);
    expect(lines(page('pools')[0]).join('\n')).toContain('vm_nvme|3/2');
    clicker.type('@ fault power-off PMX2\n@ advance 1m');
    expect(page('ceph')).toMatchObject([{ title: 'got timeout (500)' }]);
  });
});
