/**
 * Generates benchmark input for the "My cluster" analysis tool: the command output of the largest supported cluster,
 * with two Corosync links, ZFS, and replication and HA for every guest.
 */
import { LIMITS } from '#my-cluster/limits.ts';
import { scaled } from './effort.ts';

const NODES = Array.from({ length: scaled<number>(LIMITS.nodes, 4) }, (_, at) => ({
  name: `pve${at + 1}`,
  id: at + 1,
}));
const NOW = 'Mon Mar  2 09:00:04 2026';
const MIRRORS = [
  ['sdc', 'sdd'],
  ['sde', 'sdf'],
];
const POOLS = { rpool: [['sda3', 'sdb3']], tank: MIRRORS };

/** Each guest is replicated to the next two nodes, and a rule keeps it on those three. */
const GUESTS = Array.from({ length: scaled<number>(LIMITS.guests, NODES.length) }, (_, at) => {
  const [home = '', ...targets] = [0, 1, 2].map((step) => `pve${((at + step) % NODES.length) + 1}`);
  return { id: 100 + at, home, targets };
});

const guestsOn = (node: string) => GUESTS.filter(({ home }) => home === node);

type Outputs = Record<string, readonly string[]>;

function corosyncConf(): string[] {
  return [
    'nodelist {',
    ...NODES.map(
      ({ name, id }) =>
        `  node {\n    name: ${name}\n    nodeid: ${id}\n    quorum_votes: 1\n    ring0_addr: 10.0.0.${id}\n    ring1_addr: 10.0.1.${id}\n  }`,
    ),
    '}\nquorum {\n  provider: corosync_votequorum\n}\ntotem {\n  cluster_name: large\n}',
  ];
}

function quorumStatus(): string[] {
  const votes = NODES.length;
  return [
    'Cluster information\n-------------------\nName:             large\n',
    `Quorum information\n------------------\nDate:             ${NOW}\nNodes:            ${votes}\nQuorate:          Yes\n`,
    `Votequorum information\n----------------------\nExpected votes:   ${votes}\nHighest expected: ${votes}`,
    `Total votes:      ${votes}\nQuorum:           ${votes / 2 + 1}\nFlags:            Quorate\n`,
    'Membership information\n----------------------\n    Nodeid      Votes Name',
    ...NODES.map(({ id }) => `0x${id.toString(16).padStart(8, '0')}          1 10.0.0.${id}`),
  ];
}

function haRule(node: string): string {
  const guests = guestsOn(node);
  const nodes = [`${node}:2`, ...(guests[0]?.targets ?? [])];
  return `node-affinity: near-${node}\n\tnodes ${nodes}\n\tresources ${guests.map(({ id }) => `vm:${id}`)}\n\tstrict 1\n`;
}

function guestConfig({ id, home }: (typeof GUESTS)[number]): string[] {
  return [
    'memory: 4096',
    `name: app${id}`,
    'net0: virtio=BC:24:11:00:00:01,bridge=vmbr0',
    `scsi0: vmdata:vm-${id}-disk-0,size=64G`,
  ].map((line) => `/etc/pve/nodes/${home}/qemu-server/${id}.conf:${line}`);
}

function resources(): string {
  const nodes = NODES.map(({ name }) => ({
    id: `node/${name}`,
    type: 'node',
    node: name,
    status: 'online',
    maxmem: 2 ** 39,
    mem: 2 ** 37,
  }));
  const guests = GUESTS.map(({ id, home }) => ({
    id: `qemu/${id}`,
    type: 'qemu',
    vmid: id,
    name: `app${id}`,
    node: home,
    status: 'running',
    hastate: 'started',
    maxmem: 2 ** 32,
    mem: 2 ** 31,
    template: 0,
  }));
  return JSON.stringify([...guests, ...nodes]);
}

function clusterOutputs(): Outputs {
  return {
    'pvecm status': quorumStatus(),
    'ha-manager status': [
      `quorum OK\nmaster pve1 (active, ${NOW})`,
      ...NODES.map(({ name }) => `lrm ${name} (active, ${NOW})`),
      ...GUESTS.map(({ id, home }) => `service vm:${id} (${home}, started)`),
    ],
    'cat /etc/pve/corosync.conf': corosyncConf(),
    'cat /etc/pve/storage.cfg': [
      'zfspool: vmdata\n\tpool tank\n\tcontent images,rootdir\n',
      'pbs: backup\n\tserver 192.0.2.200\n\tcontent backup\n',
    ],
    'cat /etc/pve/replication.cfg': GUESTS.flatMap(({ id, home, targets }) =>
      targets.map(
        (target, job) => `local: ${id}-${job}\n\ttarget ${target}\n\tschedule */15\n\tsource ${home}\n`,
      ),
    ),
    'cat /etc/pve/jobs.cfg': ['vzdump: nightly\n\tschedule 02:00\n\tall 1\n\tenabled 1\n\tstorage backup\n'],
    'cat /etc/pve/vzdump.cron': [],
    'cat /etc/pve/datacenter.cfg': [],
    'cat /etc/pve/ha/resources.cfg': GUESTS.map(({ id }) => `vm: ${id}\n\tstate started\n`),
    'cat /etc/pve/ha/groups.cfg': [],
    'cat /etc/pve/ha/rules.cfg': NODES.map(({ name }) => haRule(name)),
    'grep -H . /etc/pve/nodes/*/{qemu-server,lxc}/*.conf': GUESTS.flatMap(guestConfig),
    'pvesh get /cluster/resources --output-format json': [resources()],
  };
}

function poolStatus([name, mirrors]: [string, string[][]]): string[] {
  const row = (text: string) => `\t${text.padEnd(12)}ONLINE       0     0     0`;
  return [
    `  pool: ${name}\n state: ONLINE\nconfig:\n\n\tNAME        STATE     READ WRITE CKSUM`,
    row(name),
    ...mirrors.flatMap((disks, at) => [row(`  mirror-${at}`), ...disks.map((disk) => row(`    ${disk}`))]),
    '\nerrors: No known data errors\n',
  ];
}

function poolList([name, mirrors]: [string, string[][]]): string[] {
  const usage = '3.62T  1.45T  2.17T        -         -     8%    40%';
  return [
    `${name.padEnd(12)}${usage}  1.00x    ONLINE  -`,
    ...mirrors.flatMap((disks, at) => [
      `  mirror-${at}  ${usage}      -    ONLINE`,
      ...disks.map(
        (disk) =>
          `    ${disk.padEnd(8)}3.64T      -      -        -         -      -      -      -    ONLINE`,
      ),
    ]),
  ];
}

function nodeOutputs({ name, id }: (typeof NODES)[number]): Outputs {
  const guests = guestsOn(name);
  return {
    pveversion: ['pve-manager/9.1.1/42db4a6cf33dac83 (running kernel: 6.17.2-1-pve)'],
    date: ['Mon Mar  2 09:00:04 AM CET 2026'],
    'free -m': [
      '               total        used        free      shared  buff/cache   available',
      'Mem:          524288      131072      380000          64       13216      393216',
    ],
    'qm list': [
      '      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID',
      ...guests.map(
        (guest) =>
          `${String(guest.id).padStart(10)} ${`app${guest.id}`.padEnd(20)} running    4096              64.00 ${guest.id}0`,
      ),
    ],
    'pct list': [],
    'pvesr status': [
      'JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State',
      ...guests.flatMap((guest) =>
        guest.targets.map(
          (target, job) =>
            `${`${guest.id}-${job}`.padEnd(10)} Yes        ${`local/${target}`.padEnd(21)} 2026-03-02_09:00:01  2026-03-02_09:15:00   2.345678          0 OK`,
        ),
      ),
    ],
    'pvesm status': [
      'Name          Type     Status     Total (KiB)      Used (KiB) Available (KiB)        %',
      'backup         pbs     active      9000000000      3600000000      5400000000   40.00%',
      'vmdata     zfspool     active      7000000000      2800000000      4200000000   40.00%',
    ],
    'zpool status': Object.entries(POOLS).flatMap(poolStatus),
    'zpool list -v': [
      'NAME         SIZE  ALLOC   FREE  CKPOINT  EXPANDSZ   FRAG    CAP  DEDUP    HEALTH  ALTROOT',
      ...Object.entries(POOLS).flatMap(poolList),
    ],
    'cat /etc/network/interfaces': [
      'auto lo\niface lo inet loopback\n\niface eno1 inet manual\n',
      `auto vmbr0\niface vmbr0 inet static\n\taddress 192.0.2.${id}/24\n\tgateway 192.0.2.254\n\tbridge-ports eno1\n`,
      ...[0, 1].map(
        (link) => `auto eno${link + 2}\niface eno${link + 2} inet static\n\taddress 10.0.${link}.${id}/24\n`,
      ),
    ],
  };
}

function session(node: string, outputs: Outputs): string[] {
  return Object.entries(outputs).flatMap(([command, lines]) => [`root@${node}:~# ${command}`, ...lines]);
}

export function largePaste(): string {
  return [
    ...session('pve1', clusterOutputs()),
    ...NODES.flatMap((node) => session(node.name, nodeOutputs(node))),
    '',
  ].join('\n');
}
