/** A full root file system leaves pmxcfs refusing changes until it restarts. */
import { expect, test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { REPLICATED_VM } from './scripts.ts';

const FILL = 'PMX1# dd if=/dev/zero of=/var/lib/vz/dump/big bs=1G';
const FREE = 'PMX1# rm /var/lib/vz/dump/big';
const RESTART = 'PMX1# systemctl restart pve-cluster\n@ advance 10s';

test('a node in a cluster refuses changes and misses those of others until pve-cluster restarts', () => {
  openShell('pair-qdevice').play(
    REPLICATED_VM,
    `PMX1# qm snapshot 100 old
    ${FILL}
    PMX1# touch /etc/pve/first
    => Input/output error
    ${FREE}
    PMX1# qm delsnapshot 100 old
    => Device or resource busy
    PMX1# pvesm set local --content iso
    => got lock request timeout
    PMX1# ha-manager status
    => quorum OK
    PMX1# journalctl -u pve-cluster -n 5
    => database or disk is full
    PMX2# touch /etc/pve/meanwhile
    PMX1# ls /etc/pve
    !> meanwhile
    ${RESTART}
    PMX1# ls /etc/pve
    => meanwhile
    PMX1# qm delsnapshot 100 old; echo exit $?
    => exit 0`,
  );
});

test('a standalone node keeps answering with an I/O error', () => {
  openShell('empty-pair').play(FILL, '@ advance 10s', FREE, 'PMX1# touch /etc/pve/x\n=> Input/output error');
});

test('a full root pool has the same effect, and a restart helps only once there is space', () => {
  openShell('pair-zfs-root').play(`@ fill-pool PMX1 rpool
    @ advance 20s
    ${RESTART}
    PMX1# rm /rpool/runaway.log; zpool sync
    PMX1# touch /etc/pve/x
    => Device or resource busy
    ${RESTART}
    PMX1# touch /etc/pve/x; echo exit $?
    => exit 0`);
});

test('space that is freed before any write does no damage', () => {
  openShell('pair').play(
    `${FILL}; rm /var/lib/vz/dump/big\n@ advance 1m\nPMX1# touch /etc/pve/x; echo exit $?\n=> exit 0`,
  );
});

test('HA cannot renew its lock, so the watchdog resets the node', () => {
  const { world } = openShell('pair-qdevice').play(
    REPLICATED_VM,
    `PMX1# ha-manager add 100
    @ advance 2m
    ${FILL}
    @ advance 30s
    PMX1# journalctl -u pve-ha-lrm -n 20
    => lost lock 'ha_agent_PMX1_lock - cfs lock update failed
    @ advance 3m`,
  );
  expect([world.os.PMX1?.bootCount, world.os.PMX2?.bootCount]).toEqual([2, 1]);
});
