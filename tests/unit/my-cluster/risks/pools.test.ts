import { describe, expect, it } from 'vitest';
import type { Pool, Vdev } from '#my-cluster/inventory.ts';
import { isLoneDisk, poolFindings, poolLossCauses } from '#my-cluster/risks/pools.ts';
import { rowFindings } from '#my-cluster/risks/table.ts';
import { clusterWith, linesOf, poolOf, rowOf, vdevOf } from './support.ts';

const MIRROR = vdevOf('data', 'sda', 'sdb');
const BROKEN = vdevOf('data', 'sda', 'sdb!');
const SPARED: Vdev = { ...MIRROR, disks: [{ name: 'sda' }, { name: 'sdx', replaces: 'sdb' }] };

describe.each<[Vdev['class'], boolean]>([
  ['data', true],
  ['special', true],
  ['dedup', true],
  ['log', false],
  ['cache', false],
  ['spare', false],
])('a %s vdev (vital: %s)', (vdevClass, isVital) => {
  it('endangers the pool only as a single vital disk', () => {
    expect(isLoneDisk(vdevOf(vdevClass, 'sdc'))).toBe(isVital);
    expect(isLoneDisk(vdevOf(vdevClass, 'sdc', 'sdd'))).toBe(false);
  });

  it('makes a failed disk critical only if it is vital', () => {
    const pool = poolOf({ state: 'DEGRADED', vdevs: [MIRROR, vdevOf(vdevClass, 'sdc', 'sdd!')] });
    expect(linesOf(poolFindings(pool))).toEqual([
      `${isVital ? 'critical failedDisk' : 'warning failedAuxiliary'} a tank`,
    ]);
  });
});

it.each<[string, Partial<Pool>, string[]]>([
  ['is sound', {}, []],
  ['has counted errors', { hasErrors: true }, ['warning diskErrors a tank']],
  [
    'is ONLINE with a failed cache',
    { vdevs: [MIRROR, vdevOf('cache', 'sdc!')] },
    ['warning failedAuxiliary a tank'],
  ],
  [
    'is suspended',
    { state: 'SUSPENDED', vdevs: [BROKEN], hasErrors: true },
    ['critical poolDown a tank', 'warning diskErrors a tank'],
  ],
  ['is faulted for no visible reason', { state: 'FAULTED' }, ['critical unhealthyPool a tank']],
  ['is degraded for no visible reason', { state: 'DEGRADED' }, ['critical unhealthyPool a tank']],
  ['runs on a spare', { state: 'DEGRADED', vdevs: [SPARED] }, ['warning spareInUse a tank']],
  [
    'is faulted despite a spare',
    { state: 'FAULTED', vdevs: [SPARED] },
    ['critical unhealthyPool a tank', 'warning spareInUse a tank'],
  ],
  ['resilvers', { isResilvering: true }, ['warning resilvering a tank']],
])('a pool that %s', (_, facts, expected) => {
  expect(linesOf(poolFindings(poolOf(facts)))).toEqual(expected);
});

it.each<[string, Partial<Pool>, string]>([
  ['its only disk', { vdevs: [vdevOf('data', 'sda')] }, 'noRedundancy a tank'],
  ['a disk of a stripe', { vdevs: [vdevOf('data', 'sda'), vdevOf('data', 'sdb')] }, 'noRedundancy a tank'],
  ['its only data disk', { vdevs: [vdevOf('data', 'sda'), vdevOf('log', 'x', 'y')] }, 'noRedundancy a tank'],
  [
    'a special disk beside a mirror',
    { vdevs: [vdevOf('data', 'x', 'y'), vdevOf('special', 'sda')] },
    'loneDisk a tank',
  ],
  ['a mirror on one physical disk', { vdevs: [vdevOf('data', 'sda1', 'sda2')] }, 'noRedundancy a tank'],
  ['the last disk of a mirror', { state: 'DEGRADED', vdevs: [BROKEN] }, 'failedDisk a tank'],
  ['the source of a resilver', { isResilvering: true }, 'resilvering a tank'],
  [
    'the last disk of a mirror beside a single disk',
    { state: 'DEGRADED', vdevs: [BROKEN, vdevOf('data', 'sdc')] },
    'failedDisk a tank',
  ],
  [
    'a single partition, whatever else has failed',
    { state: 'DEGRADED', vdevs: [vdevOf('data', 'x', 'y!'), vdevOf('data', 'z'), vdevOf('data', 'sda3')] },
    'loneDisk a tank',
  ],
  [
    'a disk when it is down already',
    { state: 'SUSPENDED', vdevs: [vdevOf('data', 'sda!')] },
    'poolDown a tank',
  ],
  ['an assumed disk', { assumed: 'copy', vdevs: [vdevOf('data', 'sda')] }, 'noRedundancy a tank (assumed)'],
])('names the cause when a pool is lost with %s', (_, facts, expected) => {
  expect(linesOf(poolLossCauses(poolOf(facts), ['sda', 'sdq']))).toEqual([`critical ${expected}`]);
});

it('takes the disk that is lost from the row of the failure table', () => {
  const pools = [poolOf({ state: 'DEGRADED', vdevs: [BROKEN, vdevOf('data', 'sdc')] })];
  const row = rowOf({ kind: 'disk', disks: ['sdc'] }, { pools: [{ name: 'tank', state: 'SUSPENDED' }] });
  expect(linesOf(rowFindings(clusterWith({ pools }), row))).toEqual(['critical loneDisk a tank']);
});
