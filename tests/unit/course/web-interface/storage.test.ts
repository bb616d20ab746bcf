import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseSolution } from '#course/script/script.ts';
import { fillForm } from '#course/web-interface/action.ts';
import { createPool } from '#course/web-interface/actions/storage/create-pool.ts';
import { initializeDisk, wipeDisk } from '#course/web-interface/actions/storage/disks.ts';
import { destroyPool } from '#course/web-interface/actions/storage/pools.ts';
import { ADD_STORAGE, editStorage, removeStorage } from '#course/web-interface/actions/storage/storages.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { diskRows } from '#shell/api/disks.ts';
import { replicationStatusRows } from '#shell/api/replication.ts';
import { zfsPoolDetail } from '#shell/api/zfs-pool-detail.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { type Clicker, expectRoundTrip, openClicker } from './clicker.ts';

const PAIR = { cluster: 'pair' } as const;
const MIRROR = { name: 'tank', raidlevel: 'mirror', devices: '/dev/nvme0n1,/dev/nvme1n1' };
const POOLS = 'PMX1# zpool create tank nvme0n1\nPMX2# zpool create tank nvme0n1';

function create(clicker: Clicker, host: string, values = {}): void {
  const page = { host, resource: `node/${host}`, page: 'zfs' } as const;
  clicker.click({ ...page, action: 'zfs.create', values: { ...MIRROR, ...values } });
}

function storage({ stage }: Clicker, name = 'tank') {
  return storagesOf(stage.world, 'PMX1').find(({ id }) => id === name);
}

function problems(clicker: Clicker, host: string, values = {}) {
  return fillForm(createPool, clicker.context({ resource: `node/${host}` }), { ...MIRROR, ...values })
    .problems;
}

function deviceNames({ stage }: Clicker, pool: string): string[] {
  return zfsPoolDetail(stage.world, 'PMX1', pool).devices.map(({ name }) => name.replace(/^.*\//, ''));
}

describe('Create: ZFS', () => {
  test.each(['7.3', '8.4', '9.2'])(
    '%s: Add Storage is for one node, and a second pool extends it',
    async (release) => {
      const clicker = await openClicker({ ...PAIR, release });
      create(clicker, 'PMX1');
      expect(clicker.tab().task).toMatch(/:zfscreate:tank:/);
      expect(deviceNames(clicker, 'tank')).toEqual(['tank', 'mirror-0', 'nvme-A-part1', 'nvme-B-part1']);
      expect(storage(clicker)).toMatchObject({ type: 'zfspool', nodes: ['PMX1'] });
      create(clicker, 'PMX2');
      expect(storage(clicker).nodes).toEqual(['PMX1', 'PMX2']);
    },
  );

  test('marks what the API would refuse', async () => {
    const clicker = await openClicker(
      PAIR,
      'PMX1# zpool create tank sda; pvesm add zfspool tank --pool tank; pvesm add zfspool vmdata --pool tank --nodes PMX1',
    );
    expect(problems(clicker, 'PMX2').name).toBe("Storage ID 'tank' already exists on node PMX2");
    expect(problems(clicker, 'PMX2', { add_storage: '0' })).toEqual({});
    expect(problems(clicker, 'PMX1', { add_storage: '0' }).name).toBe(
      "pool 'tank' already exists on node 'PMX1'",
    );
    expect(problems(clicker, 'PMX2', { name: 'vmdata' }).name).toBe(
      "Option 'pool' (vmdata) does not match existing storage configuration 'tank'",
    );
    expect(problems(clicker, 'PMX1', { name: 'a; reboot' }).name).toMatch(/^Allowed characters/);
    expect(problems(clicker, 'PMX1', { name: 'mirror1' }).name).toBe('Cannot use reserved pool name');
    expect(problems(clicker, 'PMX1', { raidlevel: 'single' }).devices).toMatch(/only one disk/);
    expect(problems(clicker, 'PMX1', { raidlevel: 'raidz' }).devices).toBe('raidz needs at least 3 disks');
    expect(problems(clicker, 'PMX1', { devices: '/dev/sda' }).devices).toBe('This field is required');
  });

  test('the Order column pairs the disks of a RAID10', async () => {
    const clicker = await openClicker(PAIR);
    clicker.clickThrough('PMX1# zpool create big mirror sda sdc mirror /dev/sdb ata-SSD960-104');
    expect(deviceNames(clicker, 'big').join(' ')).toMatch(
      /mirror-0 \S+101\S+ \S+103\S+ mirror-1 \S+102\S+ \S+104/,
    );
    expect(storage(clicker, 'big')).toBeUndefined();
  });

  test.each([
    'zpool create z2 raidz2 /root/f0 /root/f1 /root/f2 /root/f3',
    'zpool create stripe sda sdb',
    'zpool create -f tank mirror sda sdb',
    'zpool create -O atime=off tank sda',
    'zpool create tank mirror sda sdb log sdc',
    'pvesm add zfspool vmdata --pool tank --mountpoint /mnt',
    'pvesm set local --nodes PMX1',
  ])('%s has no dialog', async (line) => {
    const { stage } = await openClicker(PAIR);
    expect(clickPath(parseSolution(`PMX1# ${line}`), stage.world)).toMatchObject([{ kind: 'shell' }]);
  });
});

describe('a storage and its nodes', () => {
  test('a storage for one node blocks replication and migration until Nodes is edited', async () => {
    const clicker = await openClicker(PAIR);
    create(clicker, 'PMX1');
    create(clicker, 'PMX2', { add_storage: '0' });
    clicker.type('PMX1# qm create 100 --scsi0 tank:4');
    const inTree = () => clicker.context({ resource: 'storage/PMX2/tank' }).selected;
    const migrate = () => {
      clicker.stage.apply({ kind: 'shell.request', host: 'PMX1', line: 'qm migrate 100 PMX2' });
      clicker.type('@ advance 1m');
      return clicker.error();
    };
    const job = () => replicationStatusRows(clicker.stage.world, 'PMX1')[0];
    const refusal = "storage 'tank' is not available on node 'PMX2'";
    expect(inTree()).toBeUndefined();
    expect(migrate()).toContain(refusal);
    clicker.clickThrough('PMX1# pvesr create-local-job 100-0 PMX2\n@ advance 2m');
    expect(job()).toMatchObject({ last_sync: 0, fail_count: 1 });
    clicker.type('PMX1# cat /var/log/pve/replicate/100-0');
    expect(
      clicker.stage.world.output
        .slice(-5)
        .map(({ text }) => text)
        .join(''),
    ).toContain(refusal);

    clicker.clickThrough(
      'PMX1# pvesm set tank --nodes PMX1,PMX2\nPMX1# pvesr schedule-now 100-0\n@ advance 2m',
    );
    expect(inTree()).toMatchObject({ status: 'available' });
    expect(job().fail_count).toBe(0);
    expect(job().last_sync).toBeGreaterThan(0);
    expect(migrate()).toBeUndefined();
  });

  test('a storage for all nodes is unknown where the pool is missing', async () => {
    const clicker = await openClicker(PAIR, 'PMX1# zpool create tank nvme0n1');
    const pools = (host: string) =>
      fillForm(ADD_STORAGE.zfspool, clicker.context({ resource: 'datacenter' }, host), {})
        .form.fields.find(({ name }) => name === 'pool')
        .options.map(({ value }) => value);
    expect(pools('PMX1')).toContain('tank');
    expect(pools('PMX2')).not.toContain('tank');
    clicker.clickThrough('PMX1# pvesm add zfspool vmdata --pool tank --sparse 1\n@ advance 15s');
    const status = (node: string) => clicker.context({ resource: `storage/${node}/vmdata` }).selected.status;
    expect([status('PMX1'), status('PMX2')]).toEqual(['available', 'unknown']);
    create(clicker, 'PMX2');
    clicker.type('@ advance 15s');
    expect(status('PMX2')).toBe('available');
  });

  test('Edit changes only what was changed, and Remove takes the entry out', async () => {
    const clicker = await openClicker(
      PAIR,
      `${POOLS}\nPMX1# pvesm add zfspool tank --pool tank --sparse 1 --nodes PMX1`,
    );
    clicker.clickThrough(
      'PMX1# pvesm set tank --sparse 0 --delete nodes --blocksize 64k --content images --disable',
    );
    expect(clicker.error()).toBeUndefined();
    expect(storage(clicker)).toMatchObject({ isDisabled: true, content: ['images'] });
    expect(Object.keys(storage(clicker).properties)).not.toContain('sparse');
    expect(storage(clicker).nodes).toBeUndefined();
    clicker.clickThrough('PMX1# pvesm set tank --disable 0');
    expect(clicker.request().line).toBe('pvesm set tank --delete disable');
    expect(storage(clicker).isDisabled).toBe(false);
    clicker.clickThrough('PMX1# pvesm remove tank; pvesm add dir extra --path /srv/extra --content iso');
    expect(storage(clicker)).toBeUndefined();
    expect(storage(clicker, 'extra')).toMatchObject({ type: 'dir', content: ['iso'] });
  });
});

describe('freeing disks', () => {
  const disk = ({ stage }: Clicker) =>
    diskRows(stage.world, 'PMX1').find(({ devpath }) => devpath === '/dev/nvme0n1');

  test('Destroy with its defaults frees the disks and takes the node out of the storage', async () => {
    const clicker = await openClicker(PAIR, `${POOLS}\nPMX1# pvesm add zfspool vmdata --pool tank`);
    const page = { host: 'PMX1', resource: 'node/PMX1', page: 'zfs' } as const;
    clicker.click({ ...page, row: 'tank', action: 'zfs.destroy', values: { confirm: 'tank' } });
    expect(clicker.error()).toBeUndefined();
    expect(storage(clicker, 'vmdata').nodes).toEqual(['PMX2']);
    expect(disk(clicker).used).toBeUndefined();
  });

  test('Wipe Disk refuses the disk of a pool, and frees it once the pool is gone', async () => {
    const clicker = await openClicker(PAIR, POOLS);
    clicker.clickThrough('PMX1# wipefs -a /dev/nvme0n1');
    expect(clicker.error()).toMatch(/busy/);
    clicker.clickThrough('PMX1# zpool destroy tank');
    expect(disk(clicker).used).toBe('ZFS');
    clicker.clickThrough('PMX1# wipefs -a /dev/nvme0n1');
    expect(disk(clicker)).toMatchObject({ used: undefined, gpt: 0 });
    clicker.clickThrough('PMX1# sgdisk /dev/nvme0n1 -U R');
    expect(disk(clicker)).toMatchObject({ used: undefined, gpt: 1 });
    create(clicker, 'PMX1');
    expect(clicker.error()).toBeUndefined();
  });
});

test('each dialog round-trips through its command', async () => {
  const clicker = await openClicker(PAIR, `${POOLS}\nPMX1# pvesm add zfspool tank --pool tank --nodes PMX1`);
  const node = { resource: 'node/PMX1' };
  const devices = fc
    .shuffledSubarray(['sda', 'sdb', 'sdc', 'sdd', 'sde', 'sdf'], { minLength: 1 })
    .map((names) => names.map((name, at) => `/dev/${name}:${at + 1}`).join());
  await expectRoundTrip(clicker, { action: createPool, ...node, values: { devices } });
  await expectRoundTrip(clicker, {
    action: destroyPool,
    ...node,
    row: 'tank',
    values: { confirm: fc.constant('tank') },
  });
  await expectRoundTrip(clicker, { action: initializeDisk, ...node, row: '/dev/sda' });
  for (const row of ['/dev/nvme0n1', '/dev/nvme0n1p1'])
    await expectRoundTrip(clicker, { action: wipeDisk, ...node, row });
  for (const action of [ADD_STORAGE.zfspool, ADD_STORAGE.dir])
    await expectRoundTrip(clicker, { action, resource: 'datacenter' });
  for (const row of ['tank', 'local'])
    for (const action of [editStorage, removeStorage])
      await expectRoundTrip(clicker, { action, resource: 'datacenter', row });
});
