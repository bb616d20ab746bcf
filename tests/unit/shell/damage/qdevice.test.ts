/** Damage to the QDevice's certificates, and a removal that fails halfway. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { expectVotes } from './scripts.ts';

const STORE = '/etc/corosync/qnetd/nssdb';
const RESTART = 'zeuge# systemctl restart corosync-qnetd; systemctl status corosync-qnetd';
const CURE = `zeuge# chown -R coroqnetd:coroqnetd ${STORE} && echo changed
  => changed
  ${RESTART}
  => active (running)
  ${expectVotes('PMX1', 3)}`;
const DENIED = "Can't open NSS DB directory (13): Permission denied";

test.each([
  [`rm -rf ${STORE}`, DENIED],
  [`rm ${STORE}/*`, 'NSS error (-8174)'],
])('qnetd cannot read the database that the setup creates after %s', (damage, error) => {
  openShell('pair-qdevice').play(`zeuge# ${damage}
    PMX1# pvecm qdevice remove; pvecm qdevice setup 192.0.2.20
    PMX1# yes
    PMX1# proxmox
    => Creating new key and cert db
    ${expectVotes('PMX1', 2)}
    ${RESTART}
    => ${error}
    ${expectVotes('PMX1', 2)}
    ${CURE}`);
});

test('qnetd needs its permissions only when it starts', () => {
  openShell('pair-qdevice').play(`zeuge# stat -c '%U:%G %a' ${STORE}
    => root:coroqnetd 750
    zeuge# chmod 700 ${STORE}
    PMX1# systemctl restart corosync-qdevice
    ${expectVotes('PMX1', 3)}
    ${RESTART}
    => ${DENIED}
    ${CURE}`);
});

test('chown is harmless on a healthy host, and refuses what it does not simulate', () => {
  openShell('pair-qdevice').play(`${CURE}
    zeuge# chown qnetd ${STORE}
    => chown: invalid user: 'qnetd'
    zeuge# chown root:qnetd ${STORE}
    => chown: invalid group: 'root:qnetd'
    zeuge# chown root: ${STORE}/none ${STORE}; echo $?; stat -c %U:%G ${STORE} ${STORE}/cert9.db | xargs
    => cannot access '${STORE}/none': No such file or directory
    => root:root coroqnetd:coroqnetd
    PMX1# chown nobody /etc/hosts
    => not simulated`);
});

test('a removal that cannot log in to a node leaves the daemons running without a vote', () => {
  const cleanUp = 'systemctl disable --now corosync-qdevice; rm -rf /etc/corosync/qdevice';
  openShell('pair-qdevice').play(`PMX2# systemctl stop ssh
    PMX1# pvecm qdevice remove
    => -- rm -rf /etc/corosync/qdevice' failed: exit code 255
    PMX1# pvecm qdevice remove
    => No QDevice configured!
    ${expectVotes('PMX1', 2)}
    => 0x00000000          0            Qdevice
    PMX1# systemctl is-active corosync-qdevice; ls /etc/corosync/qdevice
    !> inactive
    => No such file or directory
    PMX2# ls /etc/corosync/qdevice
    => net
    zeuge# systemctl stop corosync-qnetd
    ${expectVotes('PMX1', 2)}
    => Qdevice (votes 0)
    PMX1# ${cleanUp}
    PMX2# ${cleanUp}
    ${expectVotes('PMX1', 2)}
    => NA,NV,NMW
    PMX1# systemctl restart corosync
    PMX2# systemctl restart corosync
    ${expectVotes('PMX1', 2)}
    !> Qdevice`);
});
