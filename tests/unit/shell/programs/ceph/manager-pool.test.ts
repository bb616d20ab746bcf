/** The manager creates the pool `.mgr`. */
import { test } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const LIST = '@ advance 1m\nPMX1# ceph osd pool ls';
const withTwoOsds = (options: string, ...scripts: string[]): unknown =>
  openShell('trio-ceph-installed').play(
    `PMX1# pveceph init --network 10.10.20.0/24 ${options}; pveceph mon create
    PMX1# pveceph osd create /dev/sda
    PMX2# pveceph osd create /dev/sda`,
    ...scripts,
  ).simulation;

test('appears with the third OSD', () => {
  withTwoOsds(
    '',
    LIST,
    `!> .mgr
    PMX3# pveceph osd create /dev/sda
    @ advance 1m
    PMX1# ceph -s
    => HEALTH_OK
    => 1 pools, 1 pgs
    => 2 objects, 449 KiB
    => 1 active+clean`,
  );
});

test('follows the default size', () => {
  withTwoOsds('--size 2', LIST, 'PMX1# ceph osd pool get .mgr size\n=> size: 2');
});

test('is undersized with three OSDs on two hosts', () => {
  withTwoOsds(
    '',
    'PMX2# pveceph osd create /dev/sdb\n@ advance 5m\nPMX1# ceph -s\n=> HEALTH_WARN\n=> undersized',
  );
});

test('returns after its deletion only when another manager becomes active', () => {
  withTwoOsds(
    '--size 2',
    LIST,
    'PMX1# pveceph pool destroy .mgr',
    LIST,
    '!> .mgr',
    'PMX2# pveceph mgr create\nPMX1# pveceph mgr destroy PMX1',
    LIST,
    '=> .mgr',
  );
});
