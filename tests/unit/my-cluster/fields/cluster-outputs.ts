/** What the collecting command prints once for a sound cluster. */
import { type Design, each, GUESTS, isPair, peerOf } from './designs.ts';

const NOW = 'Tue Nov 17 09:36:12 2026';
const GIB = 2 ** 30;

function quorumStatus(design: Design): string {
  const ifPair = (text: string): string => (isPair(design) ? text : '');
  return `Cluster information
-------------------
Name:             office
Config Version:   5
Transport:        knet
Secure auth:      on

Quorum information
------------------
Date:             ${NOW}
Quorum provider:  corosync_votequorum
Nodes:            ${design.nodes.length}
Node ID:          0x00000001
Ring ID:          1.2f
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      3
Quorum:           2\x20\x20
Flags:            Quorate ${ifPair('Qdevice ')}

Membership information
----------------------
    Nodeid      Votes ${ifPair('   Qdevice ')}Name
${each(design.nodes, (_, id) => `0x0000000${id}          1 ${ifPair('   A,V,NMW ')}10.1.0.1${id}${id === 1 ? ' (local)' : ''}`)}${ifPair('\n0x00000000          1            Qdevice')}`;
}

function haStatus({ nodes, release }: Design): string {
  const ifNine = (text: string): string => (release === 9 ? text : '');
  const lrm = (node: string): string =>
    node === 'pve3' ? `idle${ifNine(', watchdog standby')}` : `active${ifNine(', watchdog active')}`;
  return `quorum OK
master pve1 (active, ${NOW})${ifNine('\nfencing armed (CRM watchdog active)')}
${each(nodes, (node) => `lrm ${node} (${lrm(node)}, ${NOW})`)}
${GUESTS.map(({ sid, node }) => `service ${sid} (${node}, started)`)
  .toSorted()
  .join('\n')}`;
}

const QDEVICE = `
  device {
    model: net
    net {
      algorithm: ffsplit
      host: 192.0.2.40
    }
    votes: 1
  }`;

const corosyncNode = (name: string, id: number): string => `  node {
    name: ${name}
    nodeid: ${id}
    quorum_votes: 1
    ring0_addr: 10.1.0.1${id}
    ring1_addr: 192.0.2.1${id}
  }`;

const corosyncConf = (design: Design): string => `logging {
}
nodelist {
${each(design.nodes, corosyncNode)}
}
quorum {${isPair(design) ? QDEVICE : ''}
  provider: corosync_votequorum
}
totem {
  cluster_name: office
${'  interface {\n  }\n'.repeat(2)}}`;

function guestConfig(design: Design, { type, vmid, name, node, mib }: (typeof GUESTS)[number]): string {
  const backend = design.storages.find(({ id }) => id === 'guests')?.type;
  const image = `${type === 'lxc' && backend === 'zfspool' ? 'subvol' : 'vm'}-${vmid}-disk-0`;
  const disk = `guests:${backend === 'nfs' ? `${vmid}/${image}.raw` : image},size=32G`;
  const mac = `BC:24:11:5E:00:${vmid.toString(16).toUpperCase()}`;
  const own =
    type === 'qemu'
      ? [
          `name: ${name}`,
          'ide2: none,media=cdrom',
          `net0: virtio=${mac},bridge=vmbr0,tag=20`,
          `scsi0: ${disk}`,
          'sockets: 1',
        ]
      : [
          `hostname: ${name}`,
          `net0: name=eth0,bridge=vmbr0,hwaddr=${mac},ip=192.0.2.80/24,type=veth`,
          `rootfs: ${disk}`,
        ];
  const file = `/etc/pve/nodes/${node}/${type === 'qemu' ? 'qemu-server' : 'lxc'}/${vmid}.conf`;
  return each([...own, 'cores: 4', `memory: ${mib}`, 'onboot: 1'].toSorted(), (line) => `${file}:${line}`);
}

function resources({ nodes, storages, release }: Design): string {
  const load = { cpu: 0.03, uptime: 604800 };
  const guests = GUESTS.map(({ type, vmid, name, node, mib }) => ({
    ...load,
    id: `${type}/${vmid}`,
    type,
    vmid,
    name,
    node,
    status: 'running',
    hastate: 'started',
    template: 0,
    maxcpu: 4,
    maxmem: mib * 2 ** 20,
    mem: mib * 2 ** 19,
    maxdisk: 32 * GIB,
    disk: type === 'lxc' ? 8 * GIB : 0,
    diskread: 7100,
    diskwrite: 5200,
    netin: 9300,
    netout: 4400,
    ...(release === 9 && { memhost: type === 'qemu' ? mib * 2 ** 19 : 0 }),
  }));
  const hosts = nodes.map((node) => ({
    ...load,
    id: `node/${node}`,
    type: 'node',
    node,
    status: 'online',
    level: '',
    'cgroup-mode': 2,
    maxcpu: 16,
    maxmem: 64 * GIB,
    mem: 20 * GIB,
    maxdisk: 800 * GIB,
    disk: 200 * GIB,
    ...(release === 9 && { hastate: 'online' }),
  }));
  const stores = nodes.flatMap((node) =>
    storages.map(({ id, type, content, gib }) => ({
      id: `storage/${node}/${id}`,
      type: 'storage',
      storage: id,
      node,
      status: 'available',
      content,
      plugintype: type,
      maxdisk: gib * GIB,
      disk: (gib * GIB) / 4,
      shared: /dir|zfspool/.test(type) ? 0 : 1,
    })),
  );
  const zone = 'localnetwork';
  const zones = nodes.map((node) => ({
    node,
    status: 'ok',
    ...(release === 9
      ? { id: `network/${node}/zone/${zone}`, type: 'network', network: zone, 'network-type': 'zone' }
      : { id: `sdn/${node}/${zone}`, type: 'sdn', sdn: zone }),
  }));
  const all = [...guests, ...hosts, ...stores, ...zones];
  return JSON.stringify(all, all.flatMap(Object.keys).toSorted());
}

const cephHost = (node: string, id: number): string => `-${2 * id + 1}         2.00000      host ${node}
${each([2 * id - 2, 2 * id - 1], (osd) => ` ${osd}    ssd  1.00000          osd.${osd}      up   1.00000  1.00000`)}`;

const CEPH_POOLS = [
  ['.mgr', 1, 'mgr'],
  ['guests', 128, 'rbd'],
  ['cephfs_data', 32, 'cephfs'],
  ['cephfs_metadata', 32, 'cephfs'],
] as const;
const STEPS = [
  { op: 'take', item: -1, item_name: 'default' },
  { op: 'chooseleaf_firstn', num: 0, type: 'host' },
  { op: 'emit' },
];

const cephOutputs = ({ nodes }: Design): Record<string, string> => ({
  'ceph status': `  cluster:
    id:     5e0c1a52-0000-4000-8000-00000000c0de
    health: HEALTH_OK

  services:
    mon: 3 daemons, quorum pve1,pve2,pve3 (age 7d)
    mgr: pve1(active, since 7d), standbys: pve2, pve3
    mds: 1/1 daemons up, 2 standby
    osd: 6 osds: 6 up (since 7d), 6 in (since 5M)

  data:
    volumes: 1/1 healthy
    pools:   4 pools, 193 pgs
    objects: 131.07k objects, 512 GiB
    usage:   1.5 TiB used, 4.5 TiB / 6.0 TiB avail
    pgs:     193 active+clean

  io:
    client:   120 KiB/s rd, 1.4 MiB/s wr, 9 op/s rd, 96 op/s wr
`,
  'ceph osd tree': `ID  CLASS  WEIGHT   TYPE NAME      STATUS  REWEIGHT  PRI-AFF
-1         6.00000  root default
${each(nodes, cephHost)}`,
  'ceph osd pool ls detail': each(
    CEPH_POOLS,
    ([name, pgs, application], id) =>
      `pool ${id} '${name}' replicated size 3 min_size 2 crush_rule 0 object_hash rjenkins pg_num ${pgs} pgp_num ${pgs} autoscale_mode on last_change 64 flags hashpspool stripe_width 0 application ${application} read_balance_score 1.22`,
  ),
  'ceph osd crush rule dump': JSON.stringify(
    [{ rule_id: 0, rule_name: 'replicated_rule', type: 1, steps: STEPS }],
    null,
    4,
  ),
  'cat /etc/pve/ceph.conf': `[global]
\tcluster_network = 10.2.0.0/24
\tmon_host = 10.2.0.11 10.2.0.12 10.2.0.13
\tpublic_network = 10.2.0.0/24
[client]
${each(nodes, (node, id) => `[mon.${node}]\n\tpublic_addr = 10.2.0.1${id}`)}`,
});

export function clusterOutputs(design: Design): Record<string, string> {
  const hasGroups = design.release === 8;
  return {
    'pvecm status': quorumStatus(design),
    'ha-manager status': haStatus(design),
    'cat /etc/pve/corosync.conf': corosyncConf(design),
    'cat /etc/pve/storage.cfg': each(design.storages, ({ type, id, content, settings }) =>
      [`${type}: ${id}`, ...settings, `content ${content}`].join('\n\t'),
    ),
    'cat /etc/pve/replication.cfg': each(
      isPair(design) ? GUESTS : [],
      ({ vmid, node }) => `local: ${vmid}-0\n\ttarget ${peerOf(node)}\n\tschedule */15\n\tsource ${node}`,
    ),
    'cat /etc/pve/jobs.cfg': 'vzdump: nightly\n\tschedule 02:30\n\tall 1\n\tenabled 1\n\tstorage pbs',
    'cat /etc/pve/ha/resources.cfg': each(
      GUESTS,
      ({ sid, vmid }) =>
        `${sid.replace(':', ': ')}${hasGroups && vmid === 100 ? '\n\tgroup first' : ''}\n\tstate started`,
    ),
    'cat /etc/pve/ha/groups.cfg': hasGroups
      ? 'group: first\n\tnodes pve1\n\tnofailback 0\n\trestricted 0'
      : '',
    'cat /etc/pve/ha/rules.cfg': hasGroups
      ? ''
      : 'node-affinity: first\n\tnodes pve1\n\tresources vm:100\n\tstrict 0',
    'cat /etc/pve/vzdump.cron': '',
    'cat /etc/pve/datacenter.cfg': 'ha: shutdown_policy=migrate',
    'grep -H . /etc/pve/nodes/*/{qemu-server,lxc}/*.conf': each(GUESTS, (guest) =>
      guestConfig(design, guest),
    ),
    'pvesh get /cluster/resources --output-format json': resources(design),
    ...(design.storages.some(({ type }) => type === 'rbd') && cephOutputs(design)),
    'getent hosts backup.example.com': '192.0.2.30      backup.example.com',
  };
}
