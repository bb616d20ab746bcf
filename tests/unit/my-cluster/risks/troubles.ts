/** Edits that give a sound cluster's output one trouble, by the code of its risk. */
import type { RiskCode } from '#my-cluster/risks/codes.ts';
import type { Edit } from '../fields/sound-clusters.ts';

export type Troubles = Partial<Record<RiskCode, readonly Edit[]>>;

/** Adds a line to a guest's configuration. */
export function setting(id: number, line: string): Edit {
  return ['grep -H', new RegExp(`^(.*${id}\\.conf:)onboot.*`, 'm'), `$&\n$1${line}`];
}

export function release(node: string, version: string): Edit {
  return [`${node} pveversion`, /manager\/\d\.\d/, `manager/${version}`];
}

const tank = (from: RegExp, to: string): Edit => ['pve1 zpool status', from, to];
const DEGRADED = tank(/(pool: tank\n state:) \w+([\s\S]*?\ttank +)\w+/, '$1 DEGRADED$2DEGRADED');
/** `zpool list` would contradict the changed layout. */
const NO_LAYOUT: Edit = ['pve1 zpool list', /(\ntank .*)[\s\S]*/, '$1\n'];
const LISTED_DEGRADED: Edit = ['pve1 zpool list', /(\ntank .*)ONLINE/, '$1DEGRADED'];
const addDisks = (rows: string) => tank(/\t {4}nvme-tank_B.*\n/, `$&${rows}`);
const ceph = (from: RegExp, to: string): Edit => ['ceph status', from, to];
const warning = (message: string) => ceph(/HEALTH_\w+/, `HEALTH_WARN\n            ${message}`);
const cephPool = (from: RegExp, to: string): Edit => [
  'pool ls',
  new RegExp(`('guests'.*? )${from.source}`),
  `$1${to}`,
];

export const ANYWHERE: Troubles = {
  mixedReleases: [release('pve2', '8.3')],
  unsafeCache: [['grep -H', /100-disk-0/, '$&,cache=unsafe']],
  unsavedDisk: [['grep -H', /100-disk-0/, '$&,backup=0']],
  strayDisk: [
    setting(100, 'tpmstate0: scratch:vm-100-disk-1,size=4M'),
    ['storage.cfg', /$/, 'lvmthin: scratch\n\tcontent images\n'],
  ],
  pciDevice: [setting(100, 'hostpci0: 0000:01:00.0')],
  locked: [setting(100, 'lock: create')],
  cpu: [['grep -H', /(100.conf:cores:) 4/, '$1 500']],
  rareBackup: [['jobs.cfg', '02:30', 'monthly']],
  longToken: [['corosync.conf', 'totem {', '$&\n  token: 40000']],
  linkDown: [['cfgtool', /2:\tconnected/, '2:\tdisconnected']],
  haNoMaster: [['ha-manager', /master pve1 \(active/, 'master pve1 (old timestamp - dead?']],
  lrmStopped: [['ha-manager', /lrm pve2 \(active/, 'lrm pve2 (old timestamp - dead?']],
  haError: [['ha-manager', 'vm:101 (pve2, started', 'vm:101 (pve2, error']],
  inactiveStorage: [['pve2 pvesm', /(pbs +pbs +)active.*/, '$1inactive 0 0 0 0.00%']],
};

export const ON_ZFS: Troubles = {
  failedDisk: [
    DEGRADED,
    LISTED_DEGRADED,
    NO_LAYOUT,
    addDisks('\t    nvme-tank_C    FAULTED      0     0     0\n'),
  ],
  resilvering: [
    NO_LAYOUT,
    tank(/(pool: tank\n.*\n +scan:).*/, '$1 resilver in progress since Tue Nov 17 09:00:00 2026'),
    addDisks('\t    nvme-tank_D    ONLINE       0     0     0  (resilvering)\n'),
  ],
  spareInUse: [
    DEGRADED,
    LISTED_DEGRADED,
    NO_LAYOUT,
    addDisks(
      '\t    spare-2        DEGRADED 0 0 0\n\t      nvme-tank_E  UNAVAIL 0 0 0\n\t      nvme-tank_F  ONLINE 0 0 0\n',
    ),
  ],
  loneDisk: [NO_LAYOUT, tank(/\t {2}mirror-0.*\n(?=.*nvme-tank_A)/, '\t  nvme-tank_G      ONLINE 0 0 0\n$&')],
  diskErrors: [tank(/(nvme-tank_A +ONLINE +0 +0 +)0/, '$17')],
  damagedData: [tank(/No known data errors\n$/, "3 data errors, use '-v' for a list\n")],
  syncDisabled: [['pve1 zfs get', /$/, 'tank\tsync\tdisabled\tlocal\n']],
  fullPool: [['pve1 pvesm', /(guests +zfspool +active).*/, '$1 1000000 900000 100000 90.00%']],
  replicaFailing: [['pve1 pvesr', /(100-0.*)0 OK/, '$13 no space']],
  replicaDisabled: [
    ['pve1 pvesr', /(100-0 +)Yes/, '$1No'],
    ['replication.cfg', 'local: 100-0', '$&\n\tdisable'],
  ],
  missingVotes: [
    ['pvecm', /(Total votes: +)3/, '$12'],
    ['pvecm', /A,V,NMW/g, 'NA,NV,NMW'],
    ['pvecm', /1( +Qdevice)\n/, '0$1 (votes 1)\n'],
  ],
};

export const ON_CEPH: Troubles = {
  haDisarmed: [
    ['ha-manager', 'armed (CRM watchdog active)', 'disarmed, resource mode: freeze (CRM watchdog released)'],
  ],
  maintenance: [['ha-manager', 'pve3 (idle', 'pve3 (maintenance mode']],
  osdDown: [warning('1 osds down'), ceph(/6 up/, '5 up'), ['osd tree', /(osd.0 +)up/, '$1down']],
  monitorDown: [
    warning('mon down'),
    ceph(/pve2(,?)(.*\(age 7d\))/, '$1$2, out of quorum: pve2'),
    ceph(/,,|,(?= \(age)/, ','),
  ],
  cephMonitors: [ceph(/3 daemons(.*),pve3/, '2 daemons$1'), ['ceph.conf', /\[mon.pve3\][^[]*/, '']],
  cephHealth: [warning('clock skew detected on mon.pve2')],
  cephDamagedData: [warning('Possible data damage: 1 pg inconsistent')],
  cephSize: [cephPool(/size 3/, 'size 2')],
  cephMinSize: [cephPool(/min_size 2/, 'min_size 1')],
  cephDomain: [['rule dump', /"type": "host"/, '"type": "osd"']],
};
