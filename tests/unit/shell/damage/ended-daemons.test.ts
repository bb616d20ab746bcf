/** What a daemon leaves behind when it ends. */
import { expect, test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { editCorosync, expectVotes } from './scripts.ts';

const HA_GUEST = 'PMX1# qm create 100 --memory 512; ha-manager add vm:100\n@ advance 2m';

test.each(['systemctl stop', 'systemctl restart', 'killall'])(
  '%s watchdog-mux resets a node with an HA guest after ten seconds',
  (command) => {
    openShell('trio').play(
      HA_GUEST,
      `PMX1# ${command} watchdog-mux
      @ advance 8s
      !> was reset
      @ advance 3s
      => PMX1 lost power or was reset
      @ advance 3m
      PMX1# journalctl -b -1 -u watchdog-mux
      => got terminate request
      => exit watchdog-mux with active connections
      ${command.endsWith('restart') ? '=>' : '!>'} watchdog active - unable to restart watchdog-mux
      !> expire`,
    );
  },
);

test('without clients, watchdog-mux exits cleanly, and HA cannot become active until it runs again', () => {
  const { world } = openShell('trio').play(`PMX1# systemctl stop watchdog-mux; journalctl -u watchdog-mux
    => clean exit
    ${HA_GUEST}
    PMX1# journalctl -u pve-ha-lrm; qm status 100
    => ERROR: unable to open watchdog socket - No such file or directory
    => status: stopped
    !> watchdog active
    PMX1# systemctl start pve-ha-lrm; systemctl is-active watchdog-mux
    !> inactive
    @ advance 5m
    PMX1# ha-manager status
    => started)`);
  expect(world.events.filter(({ type }) => type === 'ha.watchdog-abandoned')).toEqual([]);
});

test.each([
  [
    'an outdated configuration',
    `@ fault power-off PMX3
    @ advance 1m
    ${editCorosync('')}
    @ fault power-on PMX3
    @ advance 3m`,
  ],
  ['SIGTERM', 'PMX3# killall corosync'],
])('the unit of Corosync fails when it exits because of %s', (_, cause) => {
  openShell('trio').play(`${cause}
    PMX3# journalctl -b -u corosync; systemctl status corosync
    => exiting normally
    => corosync.service: Control process exited, code=exited, status=1/FAILURE
    => failed (Result: exit-code)
    => status=0/SUCCESS
    ${expectVotes('PMX1', 2)}`);
});

test('corosync-qdevice names the missing setting when no QDevice is configured', () => {
  openShell(
    'pair-qdevice',
  ).play(`PMX1# pvecm qdevice remove; systemctl start corosync-qdevice; journalctl -u corosync-qdevice -n 5
    => Can't read quorum.device.model cmap key.`);
});

test('ha-manager status warns about the missing status file of a removed node', () => {
  openShell('trio').play(
    HA_GUEST,
    `@ fault power-off PMX2
    @ advance 5m
    PMX1# pvecm delnode PMX2; ha-manager status
    !> unable to read
    PMX1# rm -r /etc/pve/nodes/PMX2; ha-manager status > /dev/null
    => unable to read file '/etc/pve/nodes/PMX2/lrm_status'`,
  );
});
