import { expect, test } from 'vitest';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';
import { interfaceModelOf, panelOf } from '#widgets/workbench/web-interface/view-model.ts';
import { openShell } from '../../support/shell.ts';
import { JOIN, REPLICATED_VM } from './scripts.ts';

test.each([
  'ifreload -a',
  'systemctl restart networking',
  'systemctl reload networking',
  'ifdown eno3; ifup eno3',
  'reboot',
])('a new address takes effect with %s', (command) => {
  openShell('pair').play(`
    PMX2# sed -i 's/10.10.20.12/10.10.20.22/' /etc/network/interfaces; ip -br a
    => 10.10.20.12/24
    PMX2# ${command}
    @ advance 4m
    PMX2# ip -br a
    => 10.10.20.22/24
    PMX1# ping -c 1 10.10.20.22; corosync-cfgtool -n
    => 1 received
    => ->10.10.20.12) enabled mtu`);
});

test.each(['/auto eno3/d', 's,20.12/24,20.12/32,', 's/eno3/eno9/'])(
  'the edit %s cuts a link until it is undone',
  (sed) => {
    openShell('pair').play(`
    PMX2# cp /etc/network/interfaces old; sed -i '${sed}' /etc/network/interfaces; ifreload -a
    PMX1# sleep 10; corosync-cfgtool -s
    => disconnected
    PMX2# cp old /etc/network/interfaces; ifreload -a
    PMX1# sleep 10; corosync-cfgtool -s
    !> disconnected`);
  },
);

test.each([
  ['s/ports eno1/ports eth0/', 'error: vmbr0: bridge port eth0 does not exist'],
  ['s/20.12/20.300/', 'does not appear to be an IPv4'],
  ['s/bridge-fd 0/mtu 9000/', 'vmbr0: mtu 9000: not simulated yet'],
  ['s/eno3 inet static/eno3 inet dhcp/', 'inet dhcp: not simulated yet'],
  ['s/20.12/20.11/', 'address conflict on 10.10.20.11/24: not simulated yet'],
])('ifreload reports the edit %s', (sed, message) => {
  openShell('pair').play(`
    PMX2# sed -i '${sed}' /etc/network/interfaces; ifreload -a
    => ${message}`);
});

test('other hosts are resolved by /etc/hosts or the name server', () => {
  openShell('pair').play(`
    PMX1# echo > /etc/resolv.conf; ssh PMX2 hostname
    => Could not resolve hostname
    PMX1# echo 192.0.2.12 PMX2 >> /etc/hosts; ssh PMX2 hostname
    => PMX2`);
});

test.each([
  ['PMX1# systemctl stop pvedaemon', '595 Connection refused'],
  ['PMX1# systemctl stop pve-cluster', '401 authentication failure'],
])('a join fails after %s', (damage, error) => {
  openShell('empty-pair').play(`
    PMX1# pvecm create lab
    ${damage}
    ${JOIN}
    PMX2# yes
    => ${error}`);
});

test('a node whose name resolves to a foreign address cannot join', () => {
  openShell('empty-pair').play(`
    PMX2# sed -i 's/2.12/2.99/' /etc/hosts
    ${JOIN}
    => local node address: cannot use IP '192.0.2.99', not found on local node!`);
});

test.each([
  ['true', 'pve-manager/'],
  ['systemctl stop pveproxy', 'Connection refused (595)'],
  ['ifdown vmbr0', 'No route to host (595)'],
])('after %s on a node, the web interface of another shows %s', (command, text) => {
  const { world } = openShell('pair').play(`PMX2# ${command}`);
  const picture = interfaceModelOf({ world, host: 'PMX1', text: clusterViewTexts('en') }, 'server');
  const { parts } = panelOf(picture, { resource: 'node/PMX2', pages: {} }, false);
  expect(JSON.stringify(parts)).toContain(text);
});

test('clients reach a guest again after a reboot has brought the network back', () => {
  const { world } = openShell('pair').play(
    REPLICATED_VM,
    'PMX1# qm set 100 --onboot 1; ifdown vmbr0; reboot',
    '@ advance 6m',
  );
  expect(answeredSpans(world, '100')).toEqual([{ host: 'PMX1', sinceMs: expect.any(Number) }]);
});

const HANG = `@ fault hang-nic PMX2 eno1
  @ advance 10s`;
const TSO_OFF = 'ethtool -K eno1 tso off gso off';
const RESET_CARD = 'ip link set eno1 down; ip link set eno1 up';
const ping = (received: number) => `PMX1# ping -c 1 192.0.2.12\n=> ${received} received`;

test('a card that hangs keeps its link, and only the kernel reports it', () => {
  openShell('pair').play(`@ fault hang-nic PMX2 eno2
    @ advance 10s
    PMX2# ethtool eno2; ethtool -i eno2; journalctl -k; corosync-cfgtool -s
    => Link detected: yes
    => Speed: 1000Mb/s
    => driver: e1000e
    => eno2: Detected Hardware Unit Hang:
    => disconnected`);
});

test.each([TSO_OFF, 'ifreload -a', 'ip link set vmbr0 down; ip link set vmbr0 up'])(
  '%s does not end a hang',
  (command) => {
    openShell('pair').play(HANG, `PMX2# ${command}`, ping(0));
  },
);

test.each([
  ['true', 0],
  ['ethtool -K eno1 gso off', 0],
  ['ethtool -K eno2 tso off', 0],
  [TSO_OFF, 1],
])('five minutes after %s and a reset of the card, %i of 1 pings is answered', (command, received) => {
  openShell('pair').play(HANG, `PMX2# ${command}; ${RESET_CARD}`, ping(1), '@ advance 5m', ping(received));
});

test.each([
  ['true', 'on', 0],
  ["sed -i '/^iface eno1/a post-up ethtool -K $IFACE tso off' /etc/network/interfaces", 'off', 1],
  [`sed -i '/bridge-fd/a post-up /sbin/${TSO_OFF}' /etc/network/interfaces`, 'off', 1],
  ["sed -i '/bridge-fd/a post-up ethtool -K $IFACE tso off' /etc/network/interfaces", 'on', 0],
])('after %s and a reboot, TSO is %s', (command, state, received) => {
  openShell('pair').play(
    HANG,
    `PMX2# ${TSO_OFF}; ${command}; reboot
    @ advance 6m
    PMX2# ethtool -k eno1
    => tcp-segmentation-offload: ${state}`,
    ping(received),
  );
});

test.each([
  ['ip link set lo down', 'not simulated'],
  ['ip a d 10.10.10.12/24 dev eno2', 'not simulated'],
  ['ifdown lo', 'not simulated'],
  ['ethtool -K eno1 rx off', 'not simulated'],
  ['ethtool -K vmbr0 tso off', 'not simulated'],
  ['ip l s eno2 down; ip -br link show eno2', 'DOWN'],
  ['ifdown eno2; ip link set eno2 up; ping -c 1 10.10.10.11', '0 received'],
  ["sed -i s/eno3/eno9/ /etc/network/interfaces; ifup eno2 2>&1 | wc -l | sed 's/^/lines=/'", 'lines=0'],
  [
    "printf 'auto bond0\\niface bond0\\nbond-slaves eno9\\n' >> /etc/network/interfaces; ifreload -a",
    'error: bond0: skipping slave eno9, does not exist',
  ],
])('%s answers with %s', (command, text) => {
  openShell('pair').play(`PMX2# ${command}\n=> ${text}`);
});
