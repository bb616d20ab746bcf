import { test } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const OVERRIDE = 'PMX1# corosync-cmapctl -s quorum.device.votes u32 0; pvecm expected 1';
const LOCKS = 'PMX1# ls /etc/pve/priv/lock';
const TIMEOUT = "=> cfs-lock 'file-corosync_conf' error: got lock request timeout";
const REMOVED_AFTER_OVERRIDE = `@ fault power-off PMX2
  @ fault power-off zeuge
  @ advance 2m
  PMX1# systemctl stop corosync-qdevice
  ${OVERRIDE}
  PMX1# pvecm delnode PMX2`;
const FAILED_REMOVAL = `${OVERRIDE}
  PMX1# pvecm qdevice remove
  => trying to acquire cfs lock 'file-corosync_conf' ...
  ${TIMEOUT}`;

test('a removal that costs the quorum leaves its lock', () => {
  openShell('pair-qdevice').play(
    REMOVED_AFTER_OVERRIDE,
    `PMX1# pvecm status\n=> Quorate:          No\n=> Expected votes:   2
    ${LOCKS}\n=> file-corosync_conf
    PMX1# pvecm qdevice remove\n=> cfs-lock 'file-corosync_conf' error: no quorum!`,
  );
});

test('a removal that keeps the quorum releases its lock', () => {
  openShell('pair-qdevice').play(`@ fault power-off PMX2\n@ advance 2m\nPMX1# pvecm delnode PMX2
    ${LOCKS}\n!> file-corosync_conf
    PMX1# pvecm qdevice remove\n!> trying\n=> Removed Qdevice.`);
});

test('the lock blocks the next change for two minutes', () => {
  openShell('pair-qdevice').play(
    REMOVED_AFTER_OVERRIDE,
    `@ advance 105s\n${FAILED_REMOVAL}
    @ advance 10s
    PMX1# pvecm qdevice remove\n=> trying to acquire\n=> Removed Qdevice.
    ${LOCKS}\n!> file-corosync_conf
    PMX1# reboot\n@ advance 4m\nPMX1# pvecm status\n=> Quorate:          Yes`,
  );
});

test('the failed removal changes nothing, which the status hides until the next reboot', () => {
  openShell('pair-qdevice').play(
    REMOVED_AFTER_OVERRIDE,
    `${FAILED_REMOVAL}
    PMX1# pvecm status\n=> Quorate:          Yes\n=> Expected votes:   1\n!> Qdevice
    PMX1# grep -w device /etc/pve/corosync.conf\n=> device {
    PMX1# reboot\n@ advance 4m
    PMX1# pvecm status\n=> Quorate:          No\n=> Expected votes:   2\n=> Qdevice (votes 1)`,
  );
});

test('the lock also blocks the removal of a second dead node', () => {
  openShell(
    '4-nodes',
  ).play(`@ fault power-off PMX2\n@ fault power-off PMX3\n@ fault power-off PMX4\n@ advance 2m
    PMX1# pvecm expected 1; pvecm delnode PMX2
    PMX1# pvecm expected 1; pvecm delnode PMX3\n${TIMEOUT}\n!> Killing
    @ advance 2m
    PMX1# pvecm delnode PMX3\n=> Killing node 3`);
});
