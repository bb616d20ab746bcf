import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { expectVotes } from '../damage/scripts.ts';

const SET_VOTES = 'corosync-cmapctl -s quorum.device.votes u32';
const STOP = 'systemctl stop corosync-qdevice';
const QUORATE = 'PMX1# pvecm status\n=> Quorate:          Yes';
const BLOCKED = 'PMX1# pvecm status\n=> Activity blocked';
const ALONE = `@ fault power-off zeuge
  @ fault power-off PMX2
  @ advance 2m
  PMX1# ${STOP}`;
const OVERRIDE = `${ALONE}
  PMX1# ${SET_VOTES} 0
  ${BLOCKED}
  PMX1# pvecm expected 1
  ${QUORATE}`;

test('a stopped QDevice service leaves no flag, but its vote is still expected', () => {
  openShell('pair-qdevice').play(ALONE, 'PMX1# pvecm expected 1', BLOCKED, '!> Qdevice');
});

test('the override changes the running corosync and not its file', () => {
  openShell('pair-qdevice').play(
    OVERRIDE,
    'PMX1# corosync-cmapctl -g quorum.device.votes\n=> (u32) = 0',
    "PMX1# grep ' votes:' /etc/corosync/corosync.conf\n=> votes: 1",
  );
});

test.each(['corosync-cfgtool -R', 'systemctl restart corosync', 'pvecm delnode PMX2', `${SET_VOTES} 1`])(
  '%s ends the override on a node that is alone',
  (command) => {
    openShell('pair-qdevice').play(
      OVERRIDE,
      `PMX1# ${command}`,
      '@ advance 30s',
      'PMX1# pvecm expected 1',
      BLOCKED,
    );
  },
);

test('setting the same value again keeps the override', () => {
  openShell('pair-qdevice').play(OVERRIDE, `PMX1# ${SET_VOTES} 0`, QUORATE);
});

test('the QDevice votes again only after a reload', () => {
  openShell('pair-qdevice').play(
    OVERRIDE,
    '@ fault power-on zeuge\n@ fault power-on PMX2\n@ advance 3m',
    'PMX1# systemctl start corosync-qdevice',
    expectVotes('PMX1', 2),
    'PMX1# corosync-cfgtool -R\nPMX1# systemctl start corosync-qdevice',
    expectVotes('PMX1', 3),
  );
});

test('each remaining node needs the setting', () => {
  openShell('4-nodes-qdevice').play(
    `@ fault power-off PMX3\n${ALONE}\nPMX4# ${STOP}\nPMX1# ${SET_VOTES} 0`,
    'PMX1# pvecm expected 2\nPMX4# pvecm status\n=> Expected votes:   3',
    `PMX4# ${SET_VOTES} 0`,
    'PMX1# pvecm expected 2\nPMX4# pvecm status\n=> Expected votes:   2',
  );
});

test.each(['totem.token u32 5000', 'quorum.device.votes str 0', 'quorum.device.votes u32'])(
  'setting %s is not simulated',
  (words) => {
    openShell('pair-qdevice').play(
      `PMX1# corosync-cmapctl -s ${words}\n=> not simulated`,
      expectVotes('PMX1', 3),
    );
  },
);
