import { describe, expect, test } from 'vitest';
import { fillForm } from '#course/web-interface/action.ts';
import * as osds from '#course/web-interface/actions/ceph/osds.ts';
import { createCephPool, editCephPool } from '#course/web-interface/actions/ceph/pools.ts';
import { configureCeph, createManager, createMonitor } from '#course/web-interface/actions/ceph/setup.ts';
import { ADD_STORAGE } from '#course/web-interface/actions/storage/storages.ts';
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { type Clicker, expectRoundTrip, openClicker } from './clicker.ts';

const NODE = { resource: 'node/PMX1' };
const cluster = ({ stage }: Clicker) => cephClusterOf(stage.world, 'PMX1');
const pool = (clicker: Clicker, wanted: string) => cluster(clicker).pools.find(({ name }) => name === wanted);

describe('Ceph by clicking', () => {
  test('the configuration step creates the first monitor, and the pages do the rest', async () => {
    const clicker = await openClicker({ cluster: 'trio-ceph-installed' });
    await expectRoundTrip(clicker, { action: configureCeph, ...NODE });
    clicker.clickThrough('PMX1# pveceph init --network 10.10.20.0/24\nPMX1# pveceph mon create');
    expect(clicker.stage.world.shell.requests).toMatchObject([{ exitCode: 0 }]);
    expect(cluster(clicker).monitors).toEqual([{ host: 'PMX1', address: '10.10.20.11' }]);
    clicker.clickThrough('PMX2# pveceph mon create\nPMX2# pveceph osd create /dev/sdb');
    expect(cluster(clicker).monitors).toHaveLength(2);
    expect(cluster(clicker).osds).toMatchObject([{ host: 'PMX2', device: 'sdb' }]);

    clicker.clickThrough('PMX1# pveceph pool create bare --size 3 --min_size 2');
    clicker.click({
      host: 'PMX1',
      ...NODE,
      page: 'pools',
      action: 'ceph.pool.create',
      values: { name: 'vms' },
    });
    expect(pool(clicker, 'vms')).toMatchObject({ size: 3, minSize: 2, autoscale: 'on' });
    const storages = storagesOf(clicker.stage.world, 'PMX1').filter(({ type }) => type === 'rbd');
    expect(storages.map(({ id }) => id)).toEqual(['vms']);
  });

  test('an OSD of another node is stopped, taken out and destroyed', async () => {
    const clicker = await openClicker({ cluster: 'trio-ceph' });
    const { id } = cluster(clicker).osds.find(({ host }) => host === 'PMX3');
    const osd = () => cluster(clicker).osds.find((one) => one.id === id);
    const row = `osd.${id}`;
    clicker.clickThrough(
      `PMX1# ceph osd set noout; pveceph stop --service ${row}; ceph osd out ${id}\n@ advance 30s`,
    );
    expect(cluster(clicker).isNoout).toBe(true);
    expect(osd()).toMatchObject({ isUp: false, isIn: false });
    expect(fillForm(osds.destroyOsd, clicker.context({ ...NODE, row }), {}).form.notes).toMatchObject([
      { mark: 'warning', text: expect.stringMatching(/^Global flags/) },
      { mark: 'warning', text: expect.stringMatching(/^Objects are degraded/) },
    ]);
    for (const action of [osds.startOsd, osds.markOsdIn, osds.destroyOsd])
      await expectRoundTrip(clicker, { action, ...NODE, row });
    clicker.clickThrough(`PMX1# ceph osd unset noout; pveceph osd destroy ${id} --cleanup`);
    expect(cluster(clicker).isNoout).toBeFalsy();
    expect(osd()).toBeUndefined();
  });

  test('Min. Size follows Size, and only Edit accepts 1, with a warning', async () => {
    const clicker = await openClicker({ cluster: 'trio-ceph' });
    const context = clicker.context({ ...NODE, row: 'vm_nvme' });
    expect(fillForm(createCephPool, context, { size: '5' }).values.min_size).toBe('3');
    expect(fillForm(createCephPool, context, { min_size: '1' }).problems.min_size).toMatch(
      /minimum value.* 2/,
    );
    expect(fillForm(editCephPool, context, { min_size: '1' }).form.notes).toMatchObject([
      { mark: 'warning' },
    ]);
    clicker.clickThrough('PMX1# ceph osd pool set vm_nvme min_size 1');
    expect(pool(clicker, 'vm_nvme')).toMatchObject({ size: 3, minSize: 1 });
  });

  test('each dialog round-trips through its command', async () => {
    const clicker = await openClicker({ cluster: 'trio-ceph' });
    for (const action of [createMonitor, createManager, osds.createOsd, osds.manageFlags, createCephPool])
      await expectRoundTrip(clicker, { action, ...NODE });
    for (const action of [osds.stopOsd, osds.markOsdOut])
      await expectRoundTrip(clicker, { action, ...NODE, row: 'osd.1' });
    await expectRoundTrip(clicker, { action: editCephPool, ...NODE, row: 'vm_nvme' });
    await expectRoundTrip(clicker, { action: ADD_STORAGE.rbd, resource: 'datacenter' });
  });
});
