/** What the collecting command prints on each node of a sound cluster. Every storage is a quarter full. */
import { type Design, each, GUESTS, isPair, peerOf } from './designs.ts';

/** Pads the cells like `printf`: a negative width aligns to the left. */
function table(widths: readonly number[], rows: readonly (readonly (string | number)[])[]): string {
  const pad = (cell: string, width = 0): string => (width < 0 ? cell.padEnd(-width) : cell.padStart(width));
  return each(rows, (row) => row.map((cell, at) => pad(String(cell), widths[at])).join(' '));
}

function linkStatus({ nodes }: Design, own: number): string {
  const peers = each(
    nodes,
    (_, id) => `\t\tnodeid:          ${id}:\t${id === own ? 'localhost' : 'connected'}`,
  );
  const links = each(
    [`10.1.0.1${own}`, `192.0.2.1${own}`],
    (address, number) => `LINK ID ${number - 1} udp\n\taddr\t= ${address}\n\tstatus:\n${peers}`,
  );
  return `Local node ID ${own}, transport knet\n${links}`;
}

const vdevsOf = (pool: string): string[] =>
  [pool, '  mirror-0', `    nvme-${pool}_A`, `    nvme-${pool}_B`].map((name) => name.padEnd(18));

const poolStatus = (pool: string): string => `  pool: ${pool}
 state: ONLINE
  scan: scrub repaired 0B in 00:09:30 with 0 errors on Sun Nov  8 00:33:31 2026
config:

\tNAME               STATE     READ WRITE CKSUM
${each(vdevsOf(pool), (name) => `\t${name} ONLINE       0     0     0`)}

errors: No known data errors`;

const POOL_HEADER =
  'NAME                SIZE  ALLOC   FREE  CKPOINT  EXPANDSZ   FRAG    CAP  DEDUP    HEALTH  ALTROOT';
const POOL_ROWS = [
  '  828G   207G   621G        -         -     7%    25%  1.00x    ONLINE  -',
  '  828G   207G   621G        -         -     7%  25.0%      -    ONLINE',
  '  830G      -      -        -         -      -      -      -    ONLINE',
];
const poolList = (pool: string): string =>
  each(vdevsOf(pool), (name, row) => name + POOL_ROWS[Math.min(row, 3) - 1]);

function iface(name: string, ...settings: string[]): string {
  const method = settings[0]?.startsWith('address') ? 'static' : 'manual';
  return [`auto ${name}\niface ${name} inet ${method}`, ...settings].join('\n\t');
}

/** nic0 and nic1 carry the guests and link 1, nic2 link 0, nic3 and nic4 the storage. nic9 is unused. */
function interfaces({ storagePorts }: Design, number: number): string {
  const address = (subnet: string): string => `address ${subnet}.1${number}/24`;
  const bond = (name: string, ports: string[], mode: string, ...settings: string[]): string[] => [
    ...ports.map((port) => iface(port)),
    iface(name, ...settings, `bond-slaves ${ports.join(' ')}`, 'bond-miimon 100', `bond-mode ${mode}`),
  ];
  const storage = {
    none: [],
    bond: bond('bond1', ['nic3', 'nic4'], '802.3ad', address('10.2.0')),
    multipath: [iface('nic3', address('10.2.0')), iface('nic4', address('10.3.0'))],
  };
  return [
    'auto lo\niface lo inet loopback\niface nic9 inet manual',
    ...bond('bond0', ['nic0', 'nic1'], 'active-backup'),
    iface('nic2', address('10.1.0')),
    ...storage[storagePorts],
    iface(
      'vmbr0',
      address('192.0.2'),
      'gateway 192.0.2.1',
      'bridge-ports bond0',

      'bridge-vids 2-4094',
    ),
  ].join('\n');
}

export function nodeOutputs(design: Design, node: string): Record<string, string> {
  const guests = GUESTS.filter((guest) => guest.node === node);
  const vms = guests.flatMap(({ type, vmid, name, mib }) =>
    type === 'qemu' ? [[vmid, name, 'running', mib, '32.00', 3000 + vmid]] : [],
  );
  const containers = guests.flatMap(({ type, vmid, name }) =>
    type === 'lxc' ? [[vmid, 'running', '', name]] : [],
  );
  const jobs = (isPair(design) ? guests : []).map(({ vmid }) =>
    `${vmid}-0 Yes local/${peerOf(node)} 2026-11-17_09:30:02 2026-11-17_09:45:00 2.871403 0 OK`.split(' '),
  );
  const sizes = ['Total', 'Used', 'Available'].map((name) => (design.release === 9 ? `${name} (KiB)` : name));
  const storages = design.storages
    .toSorted((one, other) => one.id.localeCompare(other.id))
    .map(({ id, type, gib }) => {
      const used = gib * 2 ** 18;
      return [id, type, 'active', 4 * used, used, 3 * used, gib ? '25.00%' : '0.00%'];
    });
  return {
    pveversion:
      design.release === 8
        ? 'pve-manager/8.4.14/b502d23c55afcba1 (running kernel: 6.8.12-15-pve)'
        : 'pve-manager/9.2.11/14a22df35955d97d (running kernel: 7.0.14-4-pve)',
    date: 'Tue Nov 17 09:36:20 CET 2026',
    'free -m': `               total        used        free      shared  buff/cache   available
Mem:           65536       20480       44000          60        1700       45056
Swap:              0           0           0`,
    'qm list': vms.length
      ? table([10, -20, -10, -10, 12, -10], ['VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID'.split(' '), ...vms])
      : '',
    'pct list': containers.length
      ? table([-10, -10, -12, -20], [['VMID', 'Status', 'Lock', 'Name'], ...containers])
      : '',
    'pvesr status': table(
      [-10, -10, -20, 20, 20, 10, 10],
      ['JobID Enabled Target LastSync NextSync Duration FailCount State'.split(' '), ...jobs],
    ),
    'pvesm status': table(
      [-10, 10, 10, 15, 15, 15, 8],
      [['Name', 'Type', 'Status', ...sizes, '%'], ...storages],
    ),
    'zpool status': design.pools.map(poolStatus).join('\n\n'),
    'zpool list -v': `${POOL_HEADER}\n${each(design.pools, poolList)}`,
    'zfs get -H -s local,received sync': '',
    'corosync-cfgtool -s': linkStatus(design, design.nodes.indexOf(node) + 1),
    'systemctl is-active pve-ha-lrm pve-ha-crm watchdog-mux': 'active\nactive\nactive',
    'ip link': '',
    'cat /etc/network/interfaces': interfaces(design, design.nodes.indexOf(node) + 1),
  };
}
