import { describe, expect, it } from 'vitest';
import { longestGap } from '../../../../src/course/inspect/report/schedule-gap.ts';
import type { Row } from '../../../../src/course/inspect/report/simulate.ts';
import { twinStart } from '../../../../src/course/inspect/twin/start.ts';
import { EXAMPLE } from '../../../../src/widgets/activities/my-cluster/example.ts';
import { clusterOf, corosyncConf, rowsOf } from './support.ts';

const resultOf = (rows: Row[], kind: string, node?: string) =>
  rows.find(({ failure }) => failure.kind === kind && failure.node === node)?.result;
const outcomes = (rows: Row[], kind: string, node?: string) =>
  resultOf(rows, kind, node)?.guests.map(({ outcome }) => outcome);
const UNAFFECTED = { kind: 'unaffected' };
const HA = 'quorum OK\nmaster b (active)\nservice vm:100 (a, started)\n';

describe('the example', () => {
  const rows = rowsOf(clusterOf(EXAMPLE));

  it('brings replicated guests back and bounds their loss by the schedule', () => {
    const back = { kind: 'back', node: 'boreas' };
    expect(outcomes(rows, 'node', 'atlas')).toMatchObject([
      { ...back, lossS: 300 },
      { ...back, lossS: 900 },
      UNAFFECTED,
      UNAFFECTED,
    ]);
    expect(resultOf(rows, 'node', 'atlas')).toMatchObject({ hasQuorum: true, wasMaster: false });
  });

  it('loses the guest without a replica and cannot tell for NFS', () => {
    const nfs = { kind: 'unknown', doubt: 'external', storage: 'nas (nfs)' };
    expect(outcomes(rows, 'node', 'boreas')).toMatchObject([
      UNAFFECTED,
      UNAFFECTED,
      { kind: 'down', reason: 'noDisk' },
      nfs,
    ]);
    expect(resultOf(rows, 'node', 'boreas')?.wasMaster).toBe(true);
  });

  it('survives the QDevice and a mirror disk, but not the switch or the lone disk', () => {
    expect(outcomes(rows, 'qdevice', 'qnetd')).toEqual(Array(4).fill(UNAFFECTED));
    expect(resultOf(rows, 'switch')).toMatchObject({ hasQuorum: false, fenced: ['atlas', 'boreas'] });
    const disks = rows.filter(({ failure }) => failure.kind === 'disk' && failure.node === 'atlas');
    expect(
      disks.map(({ failure, result }) => [
        failure.disks,
        result?.pools[0]?.state,
        result?.guests[0]?.outcome.kind,
      ]),
    ).toEqual([
      [['sda', 'sdb'], 'DEGRADED', 'unaffected'],
      [['sdc'], 'SUSPENDED', 'down'],
    ]);
  });

  it('fences a node whose only cable fails, and moves its guests', () => {
    expect(resultOf(rows, 'cable', 'atlas')).toMatchObject({ fenced: ['atlas'], withoutQuorum: ['atlas'] });
    expect(outcomes(rows, 'cable', 'atlas')?.[0]).toMatchObject({ kind: 'back', node: 'boreas', lossS: 300 });
  });
});

describe('assumptions', () => {
  const pair = corosyncConf(['a', 'b'], 2) + HA;

  it('a QDevice decides whether two nodes fail over, and the boot time adds to the downtime', () => {
    const failover = (assumed: object) =>
      outcomes(rowsOf(clusterOf(pair, { storage: 'replicated', ...assumed })), 'node', 'a')?.[0];
    expect(failover({})).toEqual({ kind: 'down', reason: 'noQuorum' });
    const [fast, slow] = [40, 340].map((bootSeconds) => failover({ hasQdevice: true, bootSeconds }));
    const added = slow?.kind === 'back' && fast?.kind === 'back' ? slow.downtimeS - fast.downtimeS : 0;
    expect(Math.abs(added - 300)).toBeLessThanOrEqual(20);
  });

  it('a shared switch takes both links, and bonds leave the network rows open', () => {
    expect(resultOf(rowsOf(clusterOf(pair, { hasSharedSwitch: true })), 'sharedSwitch')?.hasQuorum).toBe(
      false,
    );
    const open = rowsOf(clusterOf(pair, { hasBonds: true })).filter(({ result }) => !result);
    expect(new Set(open.map(({ failure }) => failure.kind))).toEqual(new Set(['switch', 'cable']));
  });

  it('Ceph loses no data, and an unknown storage gives no answer', () => {
    const trio = corosyncConf(['a', 'b', 'c']) + HA;
    expect(outcomes(rowsOf(clusterOf(trio, { storage: 'ceph' })), 'node', 'a')).toMatchObject([
      { kind: 'back', lossS: 0 },
    ]);
    expect(outcomes(rowsOf(clusterOf(trio)), 'node', 'a')).toMatchObject([
      { kind: 'unknown', doubt: 'storage' },
    ]);
  });
});

it('follows an HA group to the only node with a replica', () => {
  const text = `${corosyncConf(['a', 'b', 'c'], 2)}${HA}local: 100-0\n target c\n source a\n`;
  const grouped = `${text}vm: 100\n group ac\ngroup: ac\n nodes a:2,c\n restricted 1\n`;
  expect(outcomes(rowsOf(clusterOf(grouped)), 'node', 'a')).toMatchObject([{ kind: 'back', node: 'c' }]);
});

it('fails all partitions of a disk together, on top of a disk that has already failed', () => {
  const pool = (name: string, part: number, state: string) =>
    `  pool: ${name}\n state: ONLINE\nconfig:\n${name} ONLINE 0 0 0\n mirror-0 ONLINE 0 0 0\n  ata-A-part${part} ONLINE 0 0 0\n  ata-${name}-part${part} ${state} 0 0 0\n`;
  const [first] = rowsOf(clusterOf(pool('one', 3, 'ONLINE') + pool('two', 4, 'FAULTED')));
  expect(first?.result?.pools).toEqual([
    { name: 'one', state: 'DEGRADED' },
    { name: 'two', state: 'SUSPENDED' },
  ]);
});

it('keeps pasted names out of shell syntax', () => {
  const text = `${corosyncConf(['a;reboot', '__proto__', 'constructor'])}qm config 100\nname: $(poweroff)<b x>\nscsi0: local-zfs:vm-100-disk-0\nlocal: 100-0\n target __proto__\n schedule '; reboot; '\n`;
  const cluster = clusterOf(text);
  expect(cluster.inventory.nodes.map(({ name }) => name)).toEqual(['a-reboot', 'proto', 'x-constructor']);
  expect(JSON.stringify(twinStart(cluster))).not.toMatch(/[;$<>]/);
  expect(outcomes(rowsOf(cluster), 'node', 'proto')).toEqual([UNAFFECTED]);
});

it('makes room for its guests on very small disks', () => {
  const services = [100, 101, 102, 103, 104, 105].map((id) => `service vm:${id} (a, started)\n`).join('');
  const cluster = clusterOf(corosyncConf(['a', 'b']) + services, {
    storage: 'replicated',
    diskGb: 10,
    hasQdevice: true,
  });
  expect(outcomes(rowsOf(cluster), 'node', 'a')?.map(({ kind }) => kind)).toEqual(Array(6).fill('back'));
});

it('finds the longest gap of a schedule', () => {
  expect(['*/5', '*/25', '2,22:30', 'mon..fri 22:00'].map(longestGap)).toEqual([
    300,
    1500,
    20 * 3600,
    72 * 3600,
  ]);
});
