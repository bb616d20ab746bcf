import { describe, expect, it } from 'vitest';
import { browserOn } from './browser.ts';

const datacenter = (page: string) => ({ selected: 'datacenter', page });
const machine = { selected: 'qemu/100' };

/** Two nodes with a ZFS pool of the same name each, a storage on it, and a VM there: made with buttons alone. */
function dualNode() {
  const browser = browserOn('pair');
  const { press } = browser;
  const disks = { '/dev/nvme0n1': '1', '/dev/nvme1n1': '1' };
  for (const node of ['PMX1', 'PMX2']) {
    const place = { selected: `node/${node}`, page: 'zfs' };
    const filledIn = { name: 'tank', storage: node === 'PMX1' ? '1' : '0', ...disks };
    expect(press(place, 'Create: ZFS', filledIn).exit).toBe(0);
  }
  const order = browser.look().createVm;
  if (order?.kind !== 'ask') throw new Error('No VM can be created.');
  const { fields, linesFor } = order.form;
  const values = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  const created = browser.type('PMX1', ...(linesFor?.({ ...values, name: 'web1', start: '1' }) ?? ['false']));
  expect(created.exit).toBe(0);
  browser.wait(60_000);
  return browser;
}

describe('the buttons of the web interface in small', () => {
  it('make pools, and a VM on them', () => {
    const { rows, look } = dualNode();
    expect(rows('ZFS', { selected: 'node/PMX2', page: 'zfs' })?.[0]?.[0]).toBe('tank');
    expect(rows('Devices: tank', { selected: 'node/PMX1', page: 'zfs' })?.map(([name]) => name)).toEqual([
      'mirror-0',
      expect.stringMatching(/nvme-A$/),
      expect.stringMatching(/nvme-B$/),
    ]);
    expect(look().items.find(({ id }) => id === 'qemu/100')).toMatchObject({
      label: '100 (web1)',
      mark: 'running',
    });
    expect(rows('Storage', datacenter('storage'))?.map(([id]) => id)).toEqual(['local', 'tank']);
  });

  it('replicate a guest, at once when wanted, and stop doing so', () => {
    const { press, rows, wait } = dualNode();
    const onNode = { selected: 'node/PMX1', page: 'replication' };
    expect(press(datacenter('replication'), 'Add', { schedule: '*/5' }).exit).toBe(0);
    expect(rows('Replication', datacenter('replication'))).toEqual([
      ['Yes', '100', '100-0', 'PMX2', '*/5', 'unlimited', ''],
    ]);
    expect(press(onNode, 'Schedule now', {}, '100-0').exit).toBe(0);
    wait(120_000);
    expect(rows('Replication', onNode)?.[0]?.slice(3, 5)).toEqual(['OK', expect.stringMatching(/:\d\d$/)]);
    expect(press(onNode, 'Edit', { rate: '10', schedule: '', enabled: '0' }, '100-0').exit).toBe(0);
    expect(rows('Replication', datacenter('replication'))).toEqual([
      ['No', '100', '100-0', 'PMX2', '*/15', '10 MB/s', ''],
    ]);
    expect(press(onNode, 'Remove', {}, '100-0').exit).toBe(0);
    expect(rows('Replication', onNode)?.[0]?.[3]).toBe('Removal Scheduled');
  });

  it('put a guest under HA, change what is wanted, and take it out again', () => {
    const { press, rows, wait, formOf } = dualNode();
    const ha = datacenter('ha');
    expect(formOf(ha, 'Add').notesFor?.({})).toEqual([
      { mark: 'warning', text: 'At least three quorum votes are recommended for reliable HA.' },
    ]);
    expect(press(ha, 'Add', { max_restart: '2', comment: 'the shop' }).exit).toBe(0);
    wait(60_000);
    expect(rows('Resources', ha)).toEqual([
      ['vm:100', 'started', 'PMX1', 'web1', '2', '1', 'Yes', 'the shop'],
    ]);
    expect(() => press(machine, 'Manage HA')).toThrow('cannot be pressed');
    expect(press(ha, 'Edit', { state: 'stopped', comment: '' }, 'vm:100').exit).toBe(0);
    wait(60_000);
    expect(rows('Resources', ha)?.[0]?.slice(1)).toEqual(['stopped', 'PMX1', 'web1', '2', '1', 'Yes', '']);
    expect(press(ha, 'Remove', {}, 'vm:100').exit).toBe(0);
    wait(60_000);
    expect(rows('Resources', ha)).toEqual([]);
  });

  it('have groups before Proxmox VE 9, and rules since then', () => {
    const old = browserOn('pair-8.4');
    old.type('PMX1', 'qm create 100');
    old.type('PMX1', 'ha-manager groupadd first --nodes PMX1');
    expect(old.press(datacenter('ha'), 'Add', { group: 'first' }).exit).toBe(0);
    expect(old.rows('Groups', datacenter('ha'))?.map(([name]) => name)).toEqual(['first']);
    expect(old.rows('Resources', datacenter('ha'))?.[0]?.[6]).toBe('first');
    expect(browserOn('pair').rows('HA Node Affinity Rules', datacenter('ha'))).toEqual([]);
  });

  it('let a guest prefer a node, as long as it is chosen which', () => {
    const { press, rows } = dualNode();
    const ha = datacenter('ha');
    press(ha, 'Add');
    const rules = () => rows('HA Node Affinity Rules', ha);
    expect(() => press(ha, 'Add', {}, undefined, 'HA Node Affinity Rules')).toThrow('at least one resource');
    const filledIn = { PMX1: '1', 'priority-PMX1': '2', PMX2: '1', comment: 'at home' };
    expect(press(ha, 'Add', filledIn, undefined, 'HA Node Affinity Rules').exit).toBe(0);
    expect(rules()).toEqual([['Yes', 'No', 'vm:100', 'PMX1:2,PMX2', 'at home']]);
    expect(press(ha, 'Remove', {}, 'ha-rule-1', 'HA Node Affinity Rules').exit).toBe(0);
    expect(rules()).toEqual([]);
  });

  it('enter a pool as a storage, and remove the entry', () => {
    const { press, rows } = dualNode();
    const ids = () => rows('Storage', datacenter('storage'))?.map(([id]) => id);
    expect(press(datacenter('storage'), 'Add: ZFS', { id: 'vmdata' }).exit).toBe(0);
    expect(ids()).toEqual(['local', 'tank', 'vmdata']);
    expect(press(datacenter('storage'), 'Remove', {}, 'vmdata').exit).toBe(0);
    expect(ids()).toEqual(['local', 'tank']);
  });

  it('tell before a migration what it will take, and what keeps a guest', () => {
    const { formOf, type, look } = dualNode();
    const notes = () => formOf(machine, 'Migrate').notesFor?.({ target: 'PMX2' });
    expect(formOf(machine, 'Migrate').fields.map(({ name, value }) => [name, value])).toEqual([
      ['source', 'PMX1'],
      ['mode', 'Online'],
      ['target', 'PMX2'],
    ]);
    expect(notes()).toEqual([
      {
        mark: 'warning',
        text: 'Migration with local disk might take long: tank:vm-100-disk-0 (32.00 GiB)',
      },
    ]);
    type('PMX1', 'sed -i "1i lock: backup" /etc/pve/qemu-server/100.conf');
    expect(look().items.find(({ id }) => id === 'qemu/100')?.mark).toBe('locked');
    expect(notes()).toEqual([{ mark: 'error', text: 'VM is locked (backup)' }]);
  });

  it('make a cluster of two nodes that knew nothing of each other', () => {
    const { press, formOf, look, wait, rows, world } = browserOn('empty-pair');
    const cluster = datacenter('cluster');
    expect(press(cluster, 'Create Cluster', { name: 'demo' }).exit).toBe(0);
    wait(10_000);
    expect(() => press(cluster, 'Create Cluster')).toThrow('cannot be pressed');
    const information = formOf(cluster, 'Join Information').fields.at(-1)?.value ?? '';
    const password = world.os.PMX1?.rootPassword ?? '';
    const onOther = { ...cluster, host: 'PMX2' };
    expect(() => press(onOther, 'Join Cluster', { information: 'demo', password })).toThrow(
      'join information',
    );
    expect(press(onOther, 'Join Cluster', { information, password }).exit).toBe(0);
    wait(10_000);
    expect(look().items[0]?.label).toBe('Datacenter (demo)');
    expect(rows('Cluster Nodes', cluster)?.map(([name, , votes]) => [name, votes])).toEqual([
      ['PMX1', '1'],
      ['PMX2', '1'],
    ]);
  });

  it('switch a node off', () => {
    const { press, look, wait } = browserOn('trio');
    press({ selected: 'node/PMX3' }, 'Shutdown');
    wait(60_000);
    expect(look().items.find(({ id }) => id === 'node/PMX3')?.mark).toBe('offline');
  });
});
