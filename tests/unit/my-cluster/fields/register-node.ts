/** The fields that the collecting command prints on each node. The ratings are model-labelled. */
import { CEPH, END, judged, NONSENSE, PAIR, type Probe, type Register, read, state } from './entries.ts';
import type { Edit } from './sound-clusters.ts';

const VDEV_STATES = 'DEGRADED|FAULTED|OFFLINE|UNAVAIL|REMOVED';
const REPEATS_CONFIG = 'They repeat the configuration of the guest.';

function fillLevel(storage: string): Probe {
  const sizes = (percent: number): string =>
    `1000000000 ${percent * 1e7} ${(100 - percent) * 1e7} ${percent.toFixed(2)}%`;
  return state(new RegExp(`^${storage} .* active +(.*)`), `${sizes(96)}|${sizes(100)}`, sizes(60));
}

const noCarrier = (...ports: string[]): string =>
  ports.map((port) => `7: ${port}: <NO-CARRIER,BROADCAST,MULTICAST,UP>\n`).join('|');

const OVS: Edit[] = [
  [
    'interfaces',
    /bond-slaves nic0 nic1\n.*\n.*/,
    'ovs_bonds nic0 nic1\n\tovs_type OVSBond\n\tovs_bridge vmbr0\n\tovs_options bond_mode=active-backup',
  ],
  ['interfaces', /bridge-ports bond0\n.*/, 'ovs_type OVSBridge\n\tovs_ports bond0'],
];

/** Leaves corosync one link, on bond0. */
export const ONE_LINK: readonly Edit[] = [
  ['corosync.conf', /ring0_addr.*\n +ring1_addr/g, 'ring0_addr'],
  ['corosync.conf', '  interface {\n  }\n', ''],
  ['cfgtool', /LINK ID 0[\s\S]*LINK ID 1/, 'LINK ID 0'],
  ['pvecm', /10\.1\.0/g, '192.0.2'],
];

/** Finds the head of the stanza that holds the address of link 0. */
const LINK_PORT = /(auto nic2\niface nic2 inet static)/;
const stanza = (name: string, setting: string): string =>
  `auto ${name}\niface ${name} inet static\n\t${setting}`;

export const NODE_REGISTER: Register = {
  pveversion: {
    'pve-manager': judged(/manager\/(\d\.\d)/, '9.0|7.4'),
    'running kernel': 'The simulated behaviour does not depend on the kernel.',
  },
  date: { time: read(/:(36):/, '40', PAIR) },
  'free -m': {
    'Mem, total, used, available': state(
      /^Mem: +(.*)/,
      '65536 65000 300 60 400 536|22000 20480 900 60 700 1520',
      '65536 20480 300 60 45400 45056',
      PAIR,
    ),
    'free, shared, buff/cache': 'The column "available" accounts for them.',
    Swap: 'Swap does not count as room for guests.',
  },
  'qm list': {
    VMID: judged(/^ +(10\d)/, '999'),
    STATUS: state(/(running)/, 'stopped|io-error|paused'),
    'NAME, MEM(MB), BOOTDISK(GB)': REPEATS_CONFIG,
    PID: 'A process id has no bad value.',
  },
  'pct list': {
    VMID: judged(/^(200)/, '999'),
    Status: state(/(running)/, 'stopped'),
    Lock: state(/running {4}( {6})/, 'create', 'backup'),
    Name: REPEATS_CONFIG,
  },
  'pvesr status': {
    JobID: judged(/^(\d+)-0/, '999'),
    Enabled: state(/ (Yes) /, 'No'),
    Target: judged(/local\/(pve\d)/, 'pve9'),
    LastSync: state(/(\S+:30:02)/, '-|2026-11-10_09:30:02'),
    NextSync: state(/(\S+:45:00)/, '-', 'pending'),
    Duration: 'A run that takes too long shows in LastSync.',
    FailCount: state(/ (0) OK/, '3'),
    State: state(/ (OK)$/, "command 'zfs snapshot tank/vm-100-disk-0' failed: exit code 1", 'SYNCING'),
  },
  'pvesm status': {
    'Name, Type': 'They identify the storage, which storage.cfg defines.',
    Status: [
      state(/^guests .* (active)/, 'inactive|disabled'),
      state(/^pbs .* (active)/, 'inactive'),
      state(/^cephfs .* (active)/, 'inactive'),
    ],
    // `local` is the root file system, which also holds the database of /etc/pve.
    'Total, Used, Available, %': ['guests', 'pbs', 'local'].map(fillLevel),
  },
  'zpool status': {
    'pool, config, NAME': judged(/( {2}mirror-0.*\n.*\n\t {4})/, '  '),
    state: state(/state: (ONLINE)/, `${VDEV_STATES}|SUSPENDED`),
    status: judged(
      /state: ONLINE\n()/,
      `status: One or more devices has experienced an unrecoverable error.\n|status: One or more devices are faulted in response to IO failures.\n|status: ${NONSENSE}\n`,
      'status: Some supported and requested features are not enabled on the pool.\n|status: One or more devices are configured to use a non-native block size.\n',
    ),
    'action, see': 'They give advice on the status.',
    scan: state(
      /scan: (.*)/,
      'resilver in progress since Tue Nov 17 09:20:00 2026|scrub repaired 0B in 00:09:30 with 4 errors on Sun Nov  8 00:33:31 2026',
      'scrub in progress since Tue Nov 17 09:20:00 2026\n\t90G / 207G scanned at 1.1G/s, 40G / 207G issued at 500M/s\n\t0B repaired, 19.32% done, 00:05:42 to go|scrub canceled on Sun Nov  8 00:33:31 2026|scrub paused since Sun Nov  8 00:33:31 2026|resilvered 207G in 00:19:30 with 0 errors on Sun Nov  8 00:33:31 2026|none requested',
    ),
    STATE: [
      state(/^\t\w+ +(ONLINE)/, 'DEGRADED|UNAVAIL'),
      state(/mirror-0 +(ONLINE)/, 'DEGRADED|UNAVAIL'),
      state(/nvme\S+ +(ONLINE)/, VDEV_STATES),
    ],
    READ: state(/ONLINE +(0)/, '3'),
    WRITE: state(/ONLINE +0 +(0)/, '12'),
    CKSUM: [state(/ (0)$/, '1|1.2K'), judged(/nvme.* 0()$/, '  (resilvering)', '  (trimming)')],
    spares: state(/(AVAIL)/, 'UNAVAIL|FAULTED|REMOVED', '', {
      given: [
        ['zpool status', /_B .*/, '$&\n\tspares\n\t  nvme-spare       AVAIL'],
        [
          'zpool list',
          /_B .*/,
          `$&\nspare${'      -'.repeat(9)}\n  nvme-spare  830G${'      -'.repeat(7)}  AVAIL`,
        ],
      ],
    }),
    errors: state(
      /errors: (.*)/,
      "2 data errors, use '-v' for a list|List of errors unavailable: pool I/O is currently suspended",
    ),
  },
  'zpool list -v': {
    NAME: 'It identifies the pool or device, which zpool status lists too.',
    SIZE: read(/(830G)/, '900G'),
    'ALLOC, FREE': 'CAP is their ratio.',
    CAP: state(/ (25%)/, '85%|99%', '60%'),
    HEALTH: [
      state(/x +(ONLINE)/, 'DEGRADED|FAULTED|SUSPENDED'),
      state(/mirror.*(ONLINE)/, 'DEGRADED'),
      state(/nvme.*(ONLINE)/, VDEV_STATES),
    ],
    'CKPOINT, EXPANDSZ, FRAG, DEDUP, ALTROOT':
      'They change neither the redundancy nor the fill level in CAP.',
  },
  'zfs get -H -s local,received sync': {
    sync: judged(END, 'rpool\tsync\tdisabled\tlocal\n', 'rpool/swap\tsync\talways\tlocal\n'),
  },
  'corosync-cfgtool -s': {
    'Local node ID, LINK ID, addr': 'They identify the node and the link, which corosync.conf defines.',
    'status, nodeid': [
      state(/\t(connected)/, 'disconnected'),
      // The script drops this command's error message and exit status, so a failure prints nothing.
      judged(/^(Local[\s\S]*)\n/, ' '),
    ],
  },
  'systemctl is-active pve-ha-lrm pve-ha-crm watchdog-mux': {
    active: [state(/^(active)/, 'inactive|failed|activating'), judged(/^(active[\s\S]*)\n/, ' ')],
  },
  'ip link': {
    '2: nic0: <NO-CARRIER': [
      judged(END, noCarrier('nic0', 'nic1', 'nic2', 'bond0', 'vmbr0'), noCarrier('nic9', 'docker0')),
      judged(END, noCarrier('nic3', 'bond1'), '', CEPH),
      judged(END, noCarrier('nic1'), '', { given: OVS }),
    ],
  },
  'cat /etc/network/interfaces': {
    'auto, allow-hotplug': judged(/(auto vmbr0)/, ' '),
    iface: judged(/(auto vmbr0\niface vmbr0)/, 'auto vmbr7\niface vmbr7', '', PAIR),
    address: judged(/address (10\.1\.0)/, '10.9.0'),
    'netmask, pointopoint': read(
      /10\.2\.0\.1\d(\/24)/,
      '\n\tnetmask 255.255.255.240|/32\n\tpointopoint 10.2.0.99',
      { on: ['nfs'] },
    ),
    gateway: read(/(\n\tgateway .*)/, ' ', {
      ...PAIR,
      given: [['corosync.conf', '192.0.2.40', '198.51.100.40']],
    }),
    'bridge-ports': judged(/bridge-ports (bond0)/, 'none'),
    'bridge-vids': state(/vids (.*)/, '30-40|2-19 21', '20|10 15-25|10,20', PAIR),
    'bridge-vlan-aware': 'Proxmox VE writes bridge-vids only for such a bridge.',
    'bond-slaves, slaves': read(/(bond-slaves nic0 nic1)/, 'bond-slaves nic0|slaves nic0 nic9'),
    'bond-master': read(/nic9 inet manual()/, '\n\tbond-master bond0'),
    'bond-mode': state(/(active-backup)/, 'balance-rr|balance-xor|balance-tlb|balance-alb|0|2', '1', {
      given: ONE_LINK,
    }),
    'bond-miimon, bond-arp-interval': judged(/nic1\n\tbond-miimon (100)/, '0', '0\n\tbond-arp-interval 200', {
      given: ONE_LINK,
    }),
    'vlan-raw-device, vlan-id': read(LINK_PORT, stanza('sync', 'vlan-raw-device bond0\n\tvlan-id 5')),
    'ovs_type, ovs_bridge, ovs_ports, ovs_bonds': read(/ovs_bonds (.*)/, 'nic0 nic9', { given: OVS }),
    'ovs_options, ovs_options bond_mode=x': state(/bond_mode=(.*)/, 'balance-slb', '', {
      given: [...OVS, ...ONE_LINK],
    }),
    'link-type, veth-peer-name, vxlan-id': judged(
      LINK_PORT,
      ['link-type dummy', 'veth-peer-name other', 'vxlan-id 5'].map((line) => stanza('sync', line)).join('|'),
    ),
    'up ip route, up route, up ip a, up ip addr, up ip address, up ip link, up brctl, up ifenslave, up iptables -t nat':
      read(
        /10\.1\.0\.1\d\/24()/,
        '\n\tup ip route add 10.2.0.50/32 dev nic2|\n\tpost-up ip link set nic2 master vmbr0|\n\tup brctl addif vmbr0 nic2|\n\tup ifenslave bond0 nic2',
        { on: ['nfs'] },
      ),
  },
};
