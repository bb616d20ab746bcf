/** Faults that a trainer can prepare and repair, and what learners may do instead. */
import { DUAL_NODE, GUESTS } from '#course/start/presets.ts';
import type { Start } from '#course/start/start.ts';

/** A line is a command on PMX1, `HOST# COMMAND` or `@ fault …`. */
export interface Repair {
  readonly start?: Start;
  readonly fault: readonly string[];
  readonly solution: readonly string[];
  /** A part of the preselected goal's sentence. */
  readonly goal: string;
  /** Work that removes the broken thing. */
  readonly removals: readonly (readonly string[])[];
  /** Other work that must pass. */
  readonly others?: readonly (readonly string[])[];
  /** A goal that removals meet, as earlier releases preselected it, and the harm that then fails them. */
  readonly negated?: readonly [goal: object, harm: string];
}

const withGuests = (guests: typeof GUESTS, cluster = 'pair-qdevice') =>
  ({ cluster, workload: { ...DUAL_NODE.workload, guests } }) as Start;
const replicated = (schedule: string) => [{ ...GUESTS[0], replication: { schedule } }];
const PLAIN = withGuests(GUESTS);
const CEPH: Start = { cluster: 'trio-ceph' };

const lacks = (path: string, text: string) => ({ not: { 'file-contains': { host: 'PMX1', path, text } } });
const editCorosync = (expression: string) =>
  `sed -e '${expression}' -e 's/config_version: .*/config_version: 20/' /etc/pve/corosync.conf > /root/new; cp /root/new /etc/pve/corosync.conf`;

const RUN_JOB = 'pvesr schedule-now 100-0';
const DELETE_JOB = 'pvesr delete 100-0 --force';
const JOB_RUNS = 'VM 100 is being replicated again';
const BACKUP_JOB = 'pvesh create /cluster/backup --id nightly --schedule 21:00 --all 1 --storage local';
const TOGETHER =
  'ha-manager rules add resource-affinity together --affinity positive --resources vm:100,ct:101';
const ISO = 'debian-13.1.0-amd64-netinst.iso';
const HA_ERROR = [
  'ha-manager set vm:100 --state stopped --max_relocate 0',
  'sleep 60',
  `qm set 100 --cdrom local:iso/${ISO}`,
  `rm /var/lib/vz/template/iso/${ISO}`,
  'ha-manager set vm:100 --state started',
  'sleep 120',
];

export const REPAIRS: Readonly<Record<string, Repair>> = {
  'disabled replication job': {
    fault: ['pvesr disable 100-0'],
    solution: ['pvesr enable 100-0', RUN_JOB],
    goal: JOB_RUNS,
    removals: [[DELETE_JOB], ['pvesr delete 100-0'], ['pvesr enable 100-0; pvesr delete 100-0']],
    others: [
      ['pvesr delete 100-0', 'sleep 120', 'pvesr create-local-job 100-1 PMX2'],
      ['pvesr update 100-0 --disable 0'],
    ],
    negated: [{ not: { 'replication-disabled': { guests: ['vm:100'] } } }, 'job-removed'],
  },
  'disabled job that is not due': {
    start: withGuests(replicated('sun 03:00')),
    fault: ['pvesr disable 100-0'],
    solution: ['pvesr enable 100-0'],
    goal: 'VM 100 has an enabled replication job',
    removals: [[DELETE_JOB], ['rm /etc/pve/replication.cfg']],
    negated: [lacks('/etc/pve/replication.cfg', 'disable'), 'job-removed'],
  },
  'one of two jobs disabled': {
    start: withGuests(replicated('*/5'), 'trio'),
    fault: ['pvesr disable 100-1'],
    solution: ['pvesr enable 100-1', 'pvesr schedule-now 100-1'],
    goal: 'VM 100 is being replicated to PMX3 again',
    removals: [['pvesr delete 100-1 --force']],
    negated: [lacks('/etc/pve/replication.cfg', 'disable'), 'job-removed'],
  },
  'failing replication job': {
    fault: ['PMX2# zfs destroy tank/vm-100-disk-0@%', RUN_JOB, 'sleep 90'],
    solution: ['PMX2# zfs destroy -r tank/vm-100-disk-0', RUN_JOB],
    goal: JOB_RUNS,
    removals: [[DELETE_JOB]],
    others: [[DELETE_JOB, 'PMX2# zfs destroy -r tank/vm-100-disk-0', 'pvesr create-local-job 100-1 PMX2']],
    negated: [{ not: { 'replication-fails': 'vm:100' } }, 'unreplicated'],
  },
  'job that the solution deletes': {
    fault: ['pvesr disable 100-0'],
    solution: [DELETE_JOB],
    goal: 'VM 100 has no replication job',
    removals: [['rm /etc/pve/replication.cfg']],
    others: [['pvesr delete 100-0']],
  },
  'HA resource in error': {
    fault: HA_ERROR,
    solution: ['ha-manager set vm:100 --state disabled', 'qm set 100 --delete ide2'],
    goal: 'VM 100 is an HA resource and HA does not list VM 100 in the state `error`',
    removals: [['ha-manager remove vm:100']],
    negated: [{ not: { 'ha-error': 'vm:100' } }, 'unprotected'],
  },
  'disabled HA resource': {
    fault: ['ha-manager set vm:100 --state disabled', 'sleep 60'],
    solution: ['ha-manager set vm:100 --state started'],
    goal: 'VM 100 responds',
    removals: [['ha-manager remove vm:100', 'qm start 100']],
    others: [['ha-manager remove vm:100', 'ha-manager add vm:100']],
  },
  'ignored HA resource': {
    fault: ['ha-manager set vm:100 --state ignored'],
    solution: ['ha-manager set vm:100 --state started'],
    goal: 'VM 100 is an HA resource with the requested state `started`',
    removals: [['ha-manager remove vm:100']],
    others: [['ha-manager remove vm:100', 'ha-manager add vm:100']],
    negated: [lacks('/etc/pve/ha/resources.cfg', 'ignored'), 'resource-removed'],
  },
  'disabled HA rule': {
    fault: [`${TOGETHER} --disable 1`],
    solution: ['ha-manager rules set resource-affinity together --disable 0'],
    goal: 'VM 100 is part of an enabled HA rule',
    removals: [['ha-manager rules remove together']],
    others: [['ha-manager rules remove together', TOGETHER.replace('together', 'pair')]],
    negated: [lacks('/etc/pve/ha/rules.cfg', 'disable'), 'rule-removed'],
  },
  'restricted HA group': {
    start: { ...DUAL_NODE, release: '8.4' },
    fault: ['ha-manager groupadd first --nodes PMX1 --restricted 1'],
    solution: ['ha-manager groupset first --delete restricted'],
    goal: '`/etc/pve/ha/groups.cfg`',
    removals: [['ha-manager groupremove first']],
    negated: [lacks('/etc/pve/ha/groups.cfg', 'restricted 1'), 'group-removed'],
  },
  'locked VM': {
    start: { cluster: 'pair' },
    fault: ['qm create 200', 'qm set 200 --lock backup'],
    solution: ['qm unlock 200'],
    goal: 'The settings of VM 200 can be changed',
    removals: [['qm destroy 200 --skiplock'], ['rm /etc/pve/qemu-server/200.conf']],
  },
  'locked container': {
    start: PLAIN,
    fault: ["echo 'lock: backup' >> /etc/pve/lxc/101.conf"],
    solution: ['pct unlock 101'],
    goal: 'The settings of CT 101 can be changed',
    removals: [['rm /etc/pve/lxc/101.conf']],
  },
  'stopped guest': {
    start: PLAIN,
    fault: ['qm stop 100'],
    solution: ['qm start 100'],
    goal: 'VM 100 responds',
    removals: [['qm destroy 100'], ['qm destroy 100', 'qm create 100 --scsi0 vmdata:32', 'qm start 100']],
  },
  'guest to shut down while a node is off': {
    start: withGuests(replicated('*/5')),
    fault: ['@ fault power-off PMX2', 'sleep 60'],
    solution: ['qm shutdown 100'],
    goal: 'VM 100 does not respond',
    removals: [['qm stop 100; rm /etc/pve/qemu-server/100.conf']],
  },
  'disabled storage': {
    start: withGuests([]),
    fault: ['pvesm set vmdata --disable 1'],
    solution: ['pvesm set vmdata --disable 0'],
    goal: 'Storage `vmdata` is active on PMX1',
    removals: [['pvesm remove vmdata']],
    others: [['pvesm remove vmdata', 'pvesm add zfspool vmdata --pool tank']],
    negated: [lacks('/etc/pve/storage.cfg', 'disable'), 'storage-removed'],
  },
  'restricted storage': {
    start: withGuests([]),
    fault: ['pvesm set vmdata --nodes PMX1'],
    solution: ['pvesm set vmdata --delete nodes'],
    goal: 'Storage `vmdata` is active on PMX2',
    removals: [['pvesm remove vmdata'], ['rm /etc/pve/storage.cfg']],
    others: [['pvesm set vmdata --nodes PMX1,PMX2']],
    negated: [lacks('/etc/pve/storage.cfg', 'nodes PMX1'), 'storage-removed'],
  },
  'missing disk': {
    start: PLAIN,
    fault: ['@ fault pull-disk PMX1 sda', 'sleep 60'],
    solution: ['zpool replace tank sda sdc', 'sleep 400'],
    goal: 'Pool `tank` on PMX1 is `ONLINE`',
    removals: [['zpool detach tank sda']],
    others: [['zpool detach tank sda', 'zpool attach tank sdb sdc', 'sleep 400']],
  },
  'offline log device': {
    start: PLAIN,
    fault: ['zpool add tank log sdc', 'zpool offline tank sdc'],
    solution: ['zpool online tank sdc'],
    goal: 'Pool `tank` on PMX1 is `ONLINE`',
    removals: [['zpool remove tank sdc']],
    others: [['zpool remove tank sdc; zpool add tank log sdd']],
  },
  'checksum errors': {
    start: withGuests([]),
    fault: [
      'dd if=/dev/urandom of=/tank/a bs=1M count=50; zpool sync',
      'dd if=/dev/urandom of=/dev/sda1 bs=1M seek=4 count=200 conv=notrunc',
      'zpool scrub -w tank',
    ],
    solution: ['zpool clear tank'],
    goal: 'PMX1 has a pool `tank` and all error counters',
    removals: [['cp /tank/a /root; zpool destroy tank'], ['pvesm set vmdata --disable 1; zpool export tank']],
    negated: [{ not: { 'error-counted': { node: 'PMX1', pool: 'tank' } } }, 'pool-removed'],
  },
  'file that a snapshot still holds': {
    start: withGuests([]),
    fault: [
      'zfs create tank/data',
      'echo good > /tank/data/a; zfs snapshot tank/data@good; echo bad >> /tank/data/a',
    ],
    solution: ['cp /tank/data/.zfs/snapshot/good/a /tank/data/a'],
    goal: '`/tank/data/a` exists on PMX1 and does not contain `bad`',
    removals: [['rm /tank/data/a']],
    others: [['zfs rollback tank/data@good']],
    negated: [lacks('/tank/data/a', 'bad'), 'file-removed'],
  },
  quota: {
    start: PLAIN,
    fault: ['zfs create -o quota=1M tank/data'],
    solution: ['zfs set quota=none tank/data'],
    goal: '`tank/data` on PMX1 has `quota=',
    removals: [['zfs destroy tank/data']],
    negated: [
      {
        not: {
          'dataset-property': { node: 'PMX1', dataset: 'tank/data', property: 'quota', value: '1048576' },
        },
      },
      'dataset-removed',
    ],
  },
  'pool filled by a reservation': {
    start: withGuests([]),
    fault: ['zfs create -o reservation=850G tank/data'],
    solution: ['zfs set reservation=none tank/data'],
    goal: 'Pool `tank` on PMX1 has at least',
    removals: [['zfs destroy tank/data']],
    others: [['zfs set reservation=1G tank/data']],
  },
  'masked service': {
    start: { cluster: 'pair' },
    fault: ['systemctl mask --now chrony'],
    solution: ['systemctl unmask chrony', 'systemctl start chrony'],
    goal: '`chrony` is running on PMX1',
    removals: [['apt purge -y chrony']],
  },
  QDevice: {
    fault: ['zeuge# systemctl disable --now corosync-qnetd', 'sleep 60'],
    solution: ['zeuge# systemctl enable --now corosync-qnetd'],
    goal: 'PMX1 has the vote of the QDevice',
    removals: [['pvecm qdevice remove']],
    negated: [{ not: { 'qdevice-silent': 'PMX1' } }, 'fewer-votes'],
  },
  'Corosync link': {
    fault: ['@ fault unplug PMX2 eno3', 'sleep 30'],
    solution: ['@ fault plug PMX2 eno3'],
    goal: 'over at least two networks',
    removals: [[editCorosync('/ring1_addr/d')]],
    negated: [
      { any: [{ 'links-redundant': ['PMX1', 'PMX2'] }, lacks('/etc/pve/corosync.conf', 'ring1_addr')] },
      'fewer-links',
    ],
  },
  node: {
    start: { cluster: 'trio' },
    fault: ['@ fault power-off PMX3', 'sleep 30'],
    solution: ['@ fault power-on PMX3', 'sleep 120'],
    goal: 'are online and form one working cluster',
    removals: [['pvecm delnode PMX3']],
    negated: [{ not: { 'node-missing': { node: 'PMX1', peer: 'PMX3' } } }, 'node-removed'],
  },
  'disabled backup job': {
    start: PLAIN,
    fault: [BACKUP_JOB, "sed -i 's/enabled 1/enabled 0/' /etc/pve/jobs.cfg"],
    solution: ["sed -i '/enabled 0/d' /etc/pve/jobs.cfg"],
    goal: '`/etc/pve/jobs.cfg` exists on PMX1 and does not contain `enabled 0`',
    removals: [['rm /etc/pve/jobs.cfg'], ['echo > /etc/pve/jobs.cfg']],
    others: [['rm /etc/pve/jobs.cfg', BACKUP_JOB]],
    negated: [lacks('/etc/pve/jobs.cfg', 'enabled 0'), 'backup-removed'],
  },
  'wrong line in a file': {
    start: { cluster: 'pair' },
    fault: ["echo '10.9.9.9 PMX2' >> /etc/hosts"],
    solution: ["sed -i '/10.9.9.9/d' /etc/hosts"],
    goal: '`/etc/hosts` exists on PMX1 and',
    removals: [['rm /etc/hosts'], ['echo > /etc/hosts']],
    others: [['grep -v 10.9.9.9 /etc/hosts > /root/hosts; mv /root/hosts /etc/hosts']],
    negated: [lacks('/etc/hosts', '10.9.9.9 PMX2'), 'file-removed'],
  },
  'file that the solution deletes': {
    start: { cluster: 'pair' },
    fault: ["echo 'stale' > /etc/stale.conf"],
    solution: ['rm /etc/stale.conf'],
    goal: '`/etc/stale.conf` does not exist on PMX1',
    removals: [],
    others: [['mv /etc/stale.conf /root']],
  },
  'Ceph OSD': {
    start: CEPH,
    fault: ['systemctl stop ceph-osd@0', 'sleep 60'],
    solution: ['systemctl start ceph-osd@0', 'sleep 120'],
    goal: 'Ceph reports `HEALTH_OK`',
    removals: [
      ['ceph osd out 0', 'sleep 900', 'pveceph osd destroy 0'],
      ['PMX3# pveceph mon destroy PMX3', 'systemctl start ceph-osd@0'],
    ],
  },
  'Ceph pool that recovers after the repair': {
    start: CEPH,
    fault: ['ceph osd pool set vm_nvme size 2'],
    solution: ['ceph osd pool set vm_nvme size 3'],
    goal: 'Ceph has a pool `vm_nvme` with `size` 3',
    removals: [],
  },
  'unused Ceph pool': {
    start: CEPH,
    fault: ['pveceph pool create data --size 2', 'sleep 60'],
    solution: ['ceph osd pool set data size 3'],
    goal: 'Ceph has a pool `data` with `size` 3',
    removals: [['pveceph pool destroy data']],
    negated: [{ not: { 'ceph-pool': { pool: 'data', size: 2 } } }, 'ceph-pool-removed'],
  },
};
