import { describe, expect, it } from 'vitest';
import { failuresOf } from '#my-cluster/report/failures.ts';
import { gapsOf } from '#my-cluster/report/gaps.ts';
import { storageImpact } from '#my-cluster/report/storage-impact.ts';
import { cablesOf } from '#my-cluster/simulated-copy/cabling.ts';
import { clusterOf, corosyncConf, importOrThrow } from './support.ts';

/** Node `a` has 10.0.0.1 on link 0 and 10.0.1.1 on link 1. */
const TRIO = corosyncConf(['a', 'b', 'c'], 2);

const stanza = (name: string, ...options: string[]) =>
  `auto ${name}\niface ${name} inet ${options.join().includes('address') ? 'static' : 'manual'}\n${options.map((option) => `\t${option}\n`).join('')}\n`;
const file = (...stanzas: string[]) =>
  `root@a:~# cat /etc/network/interfaces\nauto lo\niface lo inet loopback\n\n${stanzas.join('')}`;
const lan = (ports: string, ...more: string[]) =>
  stanza('vmbr0', 'address 10.0.0.1/24', 'gateway 10.0.0.254', `bridge-ports ${ports}`, ...more);
const RING = 'address 10.0.1.1/24';
const PLAIN = file(lan('eno1'), stanza('eno2', RING));
const BOND = stanza('bond0', 'bond-slaves eno1 eno2', 'bond-miimon 100', 'bond-mode 802.3ad');

const guestOn = (storage: string, bridge = 'vmbr0') =>
  `root@a:~# cat /etc/pve/nodes/a/qemu-server/100.conf\nmemory: 512\nnet0: virtio=BC:24:11:00:00:01,bridge=${bridge}\nscsi0: ${storage}:vm-100-disk-0,size=8G\n`;
const storageFile = (text: string) => `root@a:~# cat /etc/pve/storage.cfg\n${text}\tcontent images\n`;

/** One line for each uplink of node `a`: its ports, then what it carries. */
function cabling(text: string, rest = TRIO) {
  const { nodes, flaws = [] } = importOrThrow(`${rest}${text}`).inventory;
  const [node] = nodes;
  const uplinks = node?.uplinks?.map(({ ports, links, bridges, storages, reachesQdevice }) =>
    [`${ports.join('+')}:`, ...links, ...bridges, ...storages, ...(reachesQdevice ? ['QDevice'] : [])].join(
      ' ',
    ),
  );
  const flaw = flaws.find(({ topic }) => topic === 'network')?.text;
  return { uplinks, isRead: node?.read?.includes('network'), flaw };
}

const read = (...uplinks: string[]) => ({ uplinks, isRead: true, flaw: undefined });

describe('the mapping of links and bridges to ports', () => {
  it.each([
    ['separate ports', PLAIN, ['eno1: 0 vmbr0', 'eno2: 1']],
    ['a VLAN on the port', file(lan('eno1'), stanza('eno1.20', RING)), ['eno1: 0 1 vmbr0']],
    [
      'a VLAN on a VLAN-aware bridge',
      file(lan('eno1', 'bridge-vlan-aware yes', 'bridge-vids 2-4094'), stanza('vmbr0.20', RING)),
      ['eno1: 0 1 vmbr0'],
    ],
    ['a raw device', file(lan('eno1'), stanza('vlan20', RING, 'vlan-raw-device vmbr0')), ['eno1: 0 1 vmbr0']],
    ['an alias', file(lan('eno1'), stanza('vmbr0:1', RING)), ['eno1: 0 1 vmbr0']],
    ['a second address', file(lan('eno1', RING)), ['eno1: 0 1 vmbr0']],
    ['a bond', file(BOND, lan('bond0'), stanza('eno3', RING)), ['eno1+eno2: 0 vmbr0', 'eno3: 1']],
    ['VLANs on a bond', file(BOND, lan('bond0.10'), stanza('bond0.20', RING)), ['eno1+eno2: 0 1 vmbr0']],
    ['a bond of one port', file(stanza('bond0', 'slaves eno1'), lan('bond0', RING)), ['eno1: 0 1 vmbr0']],
    [
      'ports that name their bond',
      file(
        ...['eno1', 'eno2'].map((port) => stanza(port, 'bond-master bond0')),
        stanza('bond0', 'bond-slaves none'),
        lan('bond0', RING),
      ),
      ['eno1+eno2: 0 1 vmbr0'],
    ],
    [
      'Open vSwitch',
      file(
        stanza('bond0', 'ovs_bonds eno1 eno2', 'ovs_type OVSBond', 'ovs_bridge vmbr0'),
        stanza('mgmt', 'address 10.0.0.1/24', 'ovs_type OVSIntPort', 'ovs_bridge vmbr0', 'ovs_options tag=5'),
        stanza('vmbr0', 'ovs_type OVSBridge', 'ovs_ports bond0 mgmt'),
        stanza('eno3', 'ovs_type OVSPort', 'ovs_bridge vmbr1'),
        stanza('vmbr1', RING, 'ovs_type OVSBridge'),
      ),
      ['eno1+eno2: 0 vmbr0', 'eno3: 1 vmbr1'],
    ],
    [
      'netmasks and underscores',
      file(
        stanza('vmbr0', 'address 10.0.0.1', 'netmask 255.255.255.0', 'bridge_ports eth0', 'bridge_stp off'),
        stanza('eth1', 'address 10.0.1.1', 'netmask 24'),
      ),
      ['eth0: 0 vmbr0', 'eth1: 1'],
    ],
    ['lost indentation', PLAIN.replaceAll('\t', '').replaceAll('\n\n', '\n'), ['eno1: 0 vmbr0', 'eno2: 1']],
    ['no prompt', PLAIN.replace(/.*\n/, ''), ['eno1: 0 vmbr0', 'eno2: 1']],
    [
      'comments and harmless commands',
      file(lan('eno1', 'post-up ethtool -K eno1 tso off'), stanza('eno2', '# ceph and corosync', RING)),
      ['eno1: 0 vmbr0', 'eno2: 1'],
    ],
  ])('reads %s', (_, text, uplinks) => {
    expect(cabling(text)).toEqual(read(...uplinks));
  });

  it('compares IPv6 addresses by value', () => {
    const conf = TRIO.replace(/10\.0\.1\./g, 'fd00:0:0:1::');
    const text = `${file(lan('eno1'))}iface eno2 inet6 static\n\taddress FD00::1:0:0:0:1/64\n`;
    expect(cabling(text, conf)).toEqual(read('eno1: 0 vmbr0', 'eno2: 1'));
  });

  it('resolves host names through /etc/hosts', () => {
    const conf = TRIO.replace('10.0.1.1', 'a-ring');
    expect(cabling(PLAIN, conf)).toEqual({ uplinks: undefined, isRead: false, flaw: 'ring1_addr: a-ring' });
    const hosts = '# cat /etc/hosts\n127.0.0.1 localhost\n10.0.1.1 a-ring.example a-ring\n';
    const dns = 'root@a:~# getent hosts a-ring\n10.0.1.1 node1.example\n';
    expect(cabling(PLAIN + dns, conf)).toEqual(read('eno1: 0 vmbr0', 'eno2: 1'));
    expect(cabling(PLAIN + hosts, conf)).toEqual(read('eno1: 0 vmbr0', 'eno2: 1'));
  });

  it.each([
    ['10.0.1.9', '', ['eno1: 0 vmbr0', 'eno2: 1 QDevice']],
    ['192.0.2.9', '', ['eno1: 0 vmbr0 QDevice', 'eno2: 1']],
    ['192.0.2.9', '\tup ip route add 192.0.2.0/24 via 10.0.1.254\n', ['eno1: 0 vmbr0', 'eno2: 1 QDevice']],
  ])('routes to a QDevice at %s %s', (host, route, uplinks) => {
    const conf = TRIO.replace('provider', `device {\nmodel: net\nnet {\nhost: ${host}\n}\n}\nprovider`);
    expect(cabling(PLAIN + route, conf)).toEqual(read(...uplinks));
  });

  it('follows SDN networks to their port', () => {
    const sdn = [
      'source /etc/network/interfaces.d/*\n# cat /etc/network/interfaces.d/sdn\n#version:3\n',
      stanza('dmz', 'bridge_ports ln_dmz', 'bridge_stp off'),
      stanza('ln_dmz', 'link-type veth', 'veth-peer-name pr_dmz'),
      stanza('pr_dmz', 'link-type veth', 'veth-peer-name ln_dmz'),
      stanza('vmbr0v30', 'bridge_ports eno1.30 pr_dmz'),
      stanza('overlay', 'bridge_ports vxlan_overlay'),
      stanza('vxlan_overlay', 'vxlan-id 100', 'vxlan_remoteip 10.0.1.2', 'vxlan_remoteip 10.0.1.3'),
    ];
    expect(cabling(PLAIN + sdn.join(''))).toEqual(read('eno1: 0 vmbr0 dmz vmbr0v30', 'eno2: 1 overlay'));
  });

  it('lists bridges without ports, and puts a masquerading one on the default route', () => {
    const masquerade = 'post-up iptables -t nat -A POSTROUTING -o vmbr0 -j MASQUERADE';
    const text =
      PLAIN + stanza('vmbr1', 'bridge-ports none') + stanza('vmbr2', 'bridge-ports none', masquerade);
    expect(cabling(text)).toEqual(read('eno1: 0 vmbr0 vmbr2', 'eno2: 1'));
    expect(importOrThrow(TRIO + text).inventory.nodes[0]?.bridges).toEqual(['vmbr0', 'vmbr1', 'vmbr2']);
  });

  it('assigns each interfaces file to the node that has its addresses', () => {
    const second = PLAIN.replace(/.*\n/, '')
      .replace(/\.1\/24/g, '.2/24')
      .replaceAll('eno', 'eth');
    const { nodes, hasBonds } = importOrThrow(TRIO + PLAIN + second).inventory;
    expect(nodes.map(({ uplinks }) => uplinks?.map(({ name }) => name))).toEqual([
      ['eno1', 'eno2'],
      ['eth1', 'eth2'],
      undefined,
    ]);
    expect(hasBonds).toBeUndefined();
    expect(importOrThrow(TRIO + file(BOND, lan('bond0', RING))).inventory.hasBonds).toBe(true);
  });
});

describe('networks that cannot be mapped to a port', () => {
  const meshPort = (port: string, peer: number) =>
    stanza(port, RING, `up ip route add 10.0.1.${peer}/32 dev ${port}`);
  const broadcast = stanza('bond0', RING, 'bond-slaves eno2 eno3', 'bond-mode broadcast');

  it.each([
    ['an address that no interface has', file(lan('eno1')), 'ring1_addr: 10.0.1.1'],

    ['a loopback address', file(lan('eno1'), stanza('lo:0', RING)), 'ring1_addr: 10.0.1.1'],
    ['a bridge with two ports', file(lan('eno1 eno2', RING)), 'ring0_addr: 10.0.0.1'],
    ['a bond that is not shown', file(lan('bond0', RING)), 'ring0_addr: 10.0.0.1'],
    ['a bond without monitoring', file(BOND.replace('100', '0'), lan('bond0', RING)), 'ring0_addr: 10.0.0.1'],
    ['two ports in one subnet', PLAIN + stanza('eno3', 'address 10.0.1.50/24'), 'ring1_addr: 10.0.1.1'],
    ['a port in two uplinks', file(BOND, lan('bond0'), stanza('eno2.20', RING)), 'iface eno2'],
    ['an unknown option', `${PLAIN}\tteam-ports eno3 eno4\n`, 'team-ports eno3 eno4'],
    [
      'a command that adds a port',
      `${PLAIN}\tup ip link set eno3 master vmbr0\n`,
      'up ip link set eno3 master vmbr0',
    ],
    ['a masked address', PLAIN.replace('10.0.1.1', '10.0.x.x'), 'iface eno2'],
  ])('leaves the uplinks unknown for %s', (_, text, flaw) => {
    expect(cabling(text)).toEqual({ uplinks: undefined, isRead: false, flaw });
  });

  it.each([
    ['routed', meshPort('eno2', 2) + meshPort('eno3', 3)],
    ['broadcast', broadcast],
  ])('accepts a %s mesh only beside a plain link', (_, mesh) => {
    const text = file(lan('eno1'), mesh);
    expect(cabling(text).uplinks?.sort()).toEqual(['eno1: 0 vmbr0', 'eno2+eno3: 1']);
    expect(cabling(text, corosyncConf(['a', 'b', 'c']).replaceAll('10.0.0.', '10.0.1.')).flaw).toBe(
      'ring0_addr: 10.0.1.1',
    );
  });

  it('accepts a broadcast bond between two nodes', () => {
    const pair = corosyncConf(['a', 'b'], 2);
    expect(cabling(file(lan('eno1'), broadcast), pair)).toEqual(read('eno2+eno3: 1', 'eno1: 0 vmbr0'));
  });

  it('keeps the links if only a guest bridge is in doubt', () => {
    const text = PLAIN + stanza('vmbr1', 'bridge-ports eno3 eno4') + guestOn('local', 'vmbr1');
    expect(cabling(text)).toEqual({
      uplinks: ['eno1: 0 vmbr0', 'eno2: 1', 'eno3: vmbr1', 'eno4: vmbr1'],
      isRead: false,
      flaw: 'iface vmbr1',
    });
  });

  it('does not report a bridge as missing if a sourced file may define it', () => {
    const guest = guestOn('local', 'dmz').replace('nodes/a', 'nodes/b');
    const text = `${PLAIN}source /etc/network/interfaces.d/*\n${guest}`;
    expect(cabling(text)).toMatchObject({ isRead: false, flaw: 'iface dmz' });
    expect(importOrThrow(TRIO + text).inventory.nodes[0]?.bridges).toBeUndefined();
  });
});

describe('storage networks', () => {
  const text = PLAIN + stanza('eno3', 'address 10.0.2.1/24') + stanza('eno4', 'address 10.0.3.1/24');
  const rbd = storageFile('rbd: vms\n\tpool vms\n') + guestOn('vms');
  const conf = (settings: string) => `root@a:~# cat /etc/pve/ceph.conf\n[global]\n${settings}`;

  it.each([
    ['public_network = 10.0.2.0/24\ncluster network = 10.0.3.7/24\n', ['eno3: vms', 'eno4: vms']],
    ['mon_host = [v2:10.0.2.1:3300/0,v1:10.0.2.1:6789/0] 10.0.2.2\n', ['eno3: vms']],
  ])('finds the ports of Ceph from %s', (settings, uplinks) => {
    expect(cabling(text + rbd + conf(settings))).toEqual(read('eno1: 0 vmbr0', 'eno2: 1', ...uplinks));
  });

  it('finds the port of external storage from its server address', () => {
    const nfs = storageFile('nfs: nas\n\tserver 10.0.3.9\n\texport /vms\n') + guestOn('nas');
    expect(cabling(text + nfs)).toEqual(read('eno1: 0 vmbr0', 'eno2: 1', 'eno4: nas'));
  });

  it('needs no address where only one uplink has any', () => {
    expect(cabling(file(lan('eno1', RING)) + rbd)).toEqual(read('eno1: 0 1 vmbr0 vms'));
  });

  it('cannot tell what a cable does to Ceph without ceph.conf', () => {
    const cluster = clusterOf(TRIO + text + rbd);
    expect(cluster.inventory.nodes[0]).toMatchObject({ unplacedStorages: ['vms'] });
    expect(gapsOf(cluster, [])).toContainEqual({ kind: 'unplaced', storages: ['vms'] });
    for (const name of ['eno1', 'eno2']) {
      const failure = failuresOf(cluster).find(({ id }) => id === `cable:a:${name}`);
      const down = cablesOf(cluster).filter((cable) => cable.node === 'a' && cable.name === name);
      expect(failure && storageImpact(cluster, failure, down, [])).toEqual([
        { id: 'vms', nodes: ['a', 'b', 'c'], state: 'unknown' },
      ]);
    }
  });
});
