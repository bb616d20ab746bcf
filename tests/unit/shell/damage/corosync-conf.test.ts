import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { editCorosync, expectVotes, JOIN } from './scripts.ts';

const totem = (line: string) => `s/^totem {/&\\n${line}/`;

// The messages are those of `corosync -t` 3.1.7 for the same mistakes.
test.each([
  ['/nodeid: 1/d', 'Knet requires an explicit nodeid for the local node'],
  ['/nodeid: 2/d', "Knet requires an explicit nodeid to be specified for address '10.10.10.12'."],
  ['s/nodeid: 2/nodeid: 70000/', 'Knet requires nodeid to be less than 65536'],
  [
    's/nodeid: 2/nodeid: x/',
    'Value of key "nodelist.node.1.nodeid" is expected to be integer in range (0..4294967295), but "x" was given',
  ],
  ['/10.10.20.12/d', 'Not all nodes have the same number of links'],
  ['/10.10.20.11/d', 'No multicast port specified for interface 1'],
  ['/_addr/d', 'No interfaces defined'],
  ['s/ring1/ring8/', 'interface ring number 8 is bigger than allowed maximum 7'],
  ['/name: PMX2/d', "all nodes must have a 'name' attribute"],
  ['s/passive/foo/', 'The Knet link mode "foo" specified is invalid.'],
  ['s/ipv4-6/foo/', 'Invalid ip_version type'],
  ['s/quorum {/& x/', "Extra characters after opening bracket '{'"],
  [totem('token: 10'), 'The token timeout parameter (10 ms) may not be less than (30 ms).'],
  [totem('token: 100'), 'Not appropriate token'],
  [totem('consensus: 40'), 'may not be less than join timeout (50 ms).'],
  [totem('transport: udpu'), '2 is too many configured interfaces for non-Knet transport.'],
  [totem('crypto_hash: none'), 'crypto_cipher requires crypto_hash'],
  [totem('keyfile: \\/etc\\/hostname'), 'Could only read 40 bits of minimum 1024 bits'],
])('the test, a reload and a start all reject %s', (sed, error) => {
  openShell('pair').play(`
    ${editCorosync(sed)}
    PMX1# corosync -t -c /etc/pve/corosync.conf.bak; corosync -t; echo status=$?
    => exiting normally
    => ${error}
    => status=8
    PMX1# corosync-cfgtool -R; journalctl -u corosync -n 2
    => Could not reload configuration
    => ${error}
    @ advance 30s
    PMX1# corosync-quorumtool -s
    => Total votes:      2
    PMX1# systemctl restart corosync
    => Job for corosync.service failed`);
});

test('the link with the highest priority carries the traffic', () => {
  openShell('empty-pair').play(`
    PMX1# pvecm create lab --link0 10.10.10.11,priority=5 --link1 10.10.20.11,priority=20
    ${JOIN}
    PMX2# yes
    PMX1# sleep 30; journalctl -u corosync | grep 'best link' | tail -n 1
    => best link: 1 (pri: 20)
    ${editCorosync('s/priority: 5/priority: 30/')}
    PMX1# journalctl -u corosync | grep 'best link' | tail -n 1
    => best link: 0 (pri: 30)
    PMX1# ifdown eno2; sleep 10; journalctl -u corosync -n 1
    => best link: 1 (pri: 20)`);
});

test('timeouts take effect on a reload', () => {
  openShell('pair').play(`
    ${editCorosync(totem('token: 200\\nconsensus: 9000\\ntoken_warning: 50'))}
    @ fault power-off PMX2
    PMX1# sleep 20; journalctl -u corosync
    => Token has not been received in 100 ms
    => token timed out (200ms), waiting 9000ms for consensus`);
});

test('nodes with different ciphers cannot communicate', () => {
  openShell('pair').play(`
    PMX2# sed -i '${totem('crypto_cipher: aes128')}' /etc/corosync/corosync.conf; systemctl restart corosync
    ${expectVotes('PMX2', 1)}`);
});

test('a node that was only cut off catches up with a change', () => {
  openShell('trio').play(`
    PMX3# ifdown eno2 eno3; sleep 20
    ${editCorosync(totem('token: 4000'))}
    PMX3# ifup eno2 eno3
    ${expectVotes('PMX3', 3)}
    PMX3# corosync-cmapctl -g runtime.config.totem.token
    => = 4125`);
});

test.each([
  'corosync -t',
  'corosync-cfgtool -R',
  'systemctl restart corosync',
  'pvecm status',
  'journalctl -u corosync',
])('%s names a setting that is not simulated', (command) => {
  openShell('pair').play(`
    PMX1# ${command}
    !> not simulated
    @ advance 20s
    ${editCorosync(totem('netmtu: 9000'))}
    PMX1# ${command}
    => corosync.conf: totem.netmtu: 9000: not simulated yet`);
});
