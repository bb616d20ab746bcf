/** Breaks a simulated cluster, and repairs it by pasting the commands that its own report gives. */
import { expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { playSetup } from '#course/start/setup.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { SetupEntry, Start } from '#course/start/start.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { inventorySchema } from '#my-cluster/inventory.ts';
import type { RiskCode } from '#my-cluster/risks/codes.ts';
import { withFix } from '#my-cluster/risks/fixed.ts';
import { PLACEHOLDER } from '#my-cluster/risks/remedies/plan.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { commandBlocks } from '#my-cluster/sentences/report-text.ts';
import { riskText } from '#my-cluster/sentences/risk-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { dangerousIn, kindOf } from '#tools/content/dangerous-commands.ts';
import { LIST } from '../content/dangerous-commands/places.ts';
import { watchHarms } from '../course/models/pasted/cluster.ts';
import { openShell } from '../support/shell.ts';
import { collect, type Design, startOf } from './broken-clusters.ts';
import { clusterOf, rowsOf } from './support.ts';

interface Case {
  readonly code: RiskCode;
  readonly shape?: Design['shape'];
  readonly release?: Start['release'];
  readonly extras?: Design['extras'];
  readonly broken?: readonly string[];
  /** Manual steps that the fix requires before its commands. */
  readonly prepared?: readonly string[];
  /** The harms that the judge reports although the fix is right. */
  readonly costs?: readonly string[];
  /** Only the failure table shows the risk. */
  readonly isFromTable?: boolean;
}

const VALUES: Record<string, string> = {
  '<QDEVICE-ADDRESS>': '192.0.2.20',
  '<NEW-ADDRESS-OF-PMX1>': '192.0.2.11',
  '<NEW-ADDRESS-OF-PMX2>': '192.0.2.12',
  '<NEW-DISK-FOR-sda>': 'ata-SSD960-106',
  '<NEW-DISK-FOR-sdc>': 'ata-SSD960-106',
};

const ISO = 'debian-13.1.0-amd64-netinst.iso';

function corosyncEdit(script: string): string[] {
  return [
    `PMX1# sed -e '${script}' -e 's/config_version: .*/config_version: 9/' /etc/pve/corosync.conf > /root/edited`,
    'PMX1# cp /root/edited /etc/pve/corosync.conf',
  ];
}

const SETTLE = '@ advance 150s';
const table = { isFromTable: true };
const NO_JOB = ['PMX1# pvesr delete 101-0', '@ advance 2m'];
const NO_JOBS_TO_THIRD = ['PMX1# for id in 101 102 103; do pvesr delete $id-1; done', '@ advance 2m'];

const CONTAINER = { type: 'ct', place: 0, isHa: true, minutes: 0 } as const;
const LOCAL_DISKS = 'PMX1# pvesm set local --content iso,images,rootdir';
const SCRATCH_POOL = [
  'PMX1# zpool create scratch mirror sdd sde',
  'PMX1# pvesm add zfspool scratch --pool scratch --nodes PMX1',
];

function strayDisk(shape: Design['shape'], broken: readonly string[]): Case {
  return { code: 'strayDisk', shape, broken, ...table };
}

function whileStopped(line: string): string[] {
  const request = (state: string) => [`PMX1# ha-manager set vm:101 --state ${state}`, '@ advance 1m'];
  return [...request('stopped'), line, ...request('started')];
}

const CASES: readonly Case[] = [
  { code: 'twoVotes', shape: 'pair', ...table },
  { code: 'evenVotes', shape: 'fourWithQdevice', broken: ['PMX1# pvecm qdevice remove'] },
  { code: 'twoNode', shape: 'pair', broken: corosyncEdit('/provider:/a\\  two_node: 1') },
  {
    code: 'oddQdevice',
    // The fix says that it removes the QDevice.
    costs: ['fewer-votes'],
    shape: 'fourWithQdevice',
    broken: corosyncEdit('/name: PMX4/,/}/s/votes: 1/votes: 2/'),
  },
  { code: 'oneLink', broken: corosyncEdit('/ring1_addr/d; /linknumber: 1/d'), ...table },
  { code: 'oneLink', release: '8.4', broken: corosyncEdit('/ring1_addr/d; /linknumber: 1/d'), ...table },
  { code: 'twoNode', shape: 'pair', release: '8.4', broken: corosyncEdit('/provider:/a\\  two_node: 1') },
  { code: 'missingVotes', broken: ['zeuge# systemctl stop corosync-qnetd'] },
  {
    code: 'noQuorum',
    shape: 'pair',
    broken: [
      'PMX1# ha-manager crm-command disarm-ha freeze',
      '@ advance 1m',
      'PMX2# systemctl stop corosync',
    ],
  },
  { code: 'haDisarmed', broken: ['PMX1# ha-manager crm-command disarm-ha freeze'] },
  {
    code: 'haNoMaster',
    broken: ['PMX1# systemctl stop pve-ha-crm', 'PMX2# systemctl stop pve-ha-crm', '@ advance 1m'],
  },
  { code: 'lrmStopped', broken: ['PMX1# systemctl stop pve-ha-lrm', '@ advance 1m'] },
  {
    code: 'maintenance',
    broken: ['PMX1# ha-manager crm-command node-maintenance enable PMX2', '@ advance 2m'],
  },
  {
    code: 'haError',
    broken: [
      'PMX1# ha-manager set vm:101 --state stopped --max_relocate 0',
      '@ advance 1m',
      `PMX1# qm set 101 --cdrom local:iso/${ISO}`,
      `PMX1# rm /var/lib/vz/template/iso/${ISO}`,
      'PMX1# ha-manager set vm:101 --state started',
      '@ advance 2m',
    ],
    prepared: ['PMX1# qm set 101 --ide2 none,media=cdrom'],
  },
  { code: 'notHa', broken: ['PMX1# ha-manager remove vm:101'], ...table },
  { code: 'notHa', shape: 'trio', broken: ['PMX1# ha-manager remove vm:101', ...NO_JOB], ...table },
  { code: 'noReplica', broken: NO_JOB, ...table },
  {
    code: 'noReplica',
    shape: 'trio',
    release: '8.4',
    broken: ['PMX1# pvesr delete 101-1', ...NO_JOB],
    ...table,
  },
  { code: 'partialReplica', shape: 'trio', broken: NO_JOB, ...table },
  {
    code: 'rule',
    broken: ['PMX1# ha-manager rules add node-affinity pin --resources vm:101 --nodes PMX1 --strict 1'],
    ...table,
  },
  {
    code: 'rule',
    broken: [
      'PMX1# ha-manager rules add resource-affinity apart --resources vm:101,vm:102 --affinity negative',
    ],
    ...table,
  },
  {
    code: 'rule',
    release: '8.4',
    broken: [
      'PMX1# ha-manager groupadd pin --nodes PMX1 --restricted 1',
      'PMX1# ha-manager set vm:101 --group pin',
    ],
    ...table,
  },
  { code: 'missingStorage', shape: 'trio', broken: ['PMX1# pvesm set vmdata --nodes PMX1,PMX2'], ...table },
  ...(['8.4', '9.2'] as const).map(
    (release): Case => ({
      code: 'missingStorage',
      shape: 'trio',
      release,
      broken: [...NO_JOBS_TO_THIRD, 'PMX1# pvesm set vmdata --nodes PMX1,PMX2', 'PMX3# zpool destroy tank'],
      ...table,
    }),
  ),
  strayDisk('ceph', [...SCRATCH_POOL, ...whileStopped('PMX1# qm set 101 --tpmstate0 scratch:1')]),
  strayDisk('nas', [...SCRATCH_POOL, 'PMX1# qm set 101 --scsi1 scratch:1']),
  strayDisk('dualNode', [LOCAL_DISKS, 'PMX1# qm set 101 --scsi1 local:1']),
  {
    ...strayDisk('nas', [LOCAL_DISKS, ...whileStopped('PMX1# qm set 101 --efidisk0 local:1')]),
    release: '8.4',
  },
  {
    ...strayDisk('ceph', [LOCAL_DISKS, 'PMX1# pct set 104 --mp0 local:1,mp=/data,backup=1']),
    extras: [CONTAINER],
  },
  {
    ...strayDisk('nas', [...SCRATCH_POOL, 'PMX1# pct set 104 --mp0 scratch:1,mp=/data,backup=1']),
    extras: [{ ...CONTAINER, isHa: false }],
  },
  { code: 'syncDisabled', broken: ['PMX2# zfs set sync=disabled tank'] },
  { code: 'localIso', broken: [`PMX1# qm set 101 --cdrom local:iso/${ISO}`], ...table },
  { code: 'locked', broken: ['PMX1# qm set 101 --lock create'], ...table },
  {
    code: 'locked',
    broken: ["PMX1# sed -i '1i lock: create' /etc/pve/lxc/104.conf"],
    extras: [CONTAINER],
    ...table,
  },
  { code: 'replicaDisabled', broken: ['PMX1# pvesr disable 101-0'] },
  { code: 'replicaOverdue', broken: ['PMX1# systemctl stop pvescheduler', '@ advance 2h'] },
  {
    code: 'replicaNeverRun',
    broken: [...NO_JOB, 'PMX1# systemctl stop pvescheduler', 'PMX1# pvesr create-local-job 101-0 PMX2'],
  },
  {
    code: 'replicaFailing',
    broken: ['PMX2# zfs destroy tank/vm-101-disk-0@%', '@ advance 6m'],
    prepared: ['PMX2# zfs rename tank/vm-101-disk-0 tank/old'],
  },
  { code: 'loneDisk', broken: ['PMX1# zpool add -f tank sdc'], ...table },
  { code: 'noRedundancy', broken: ['PMX1# zpool detach tank sdb'], ...table },
  { code: 'failedDisk', broken: ['@ fault pull-disk PMX1 sda'] },
  { code: 'failedAuxiliary', broken: ['PMX1# zpool add tank cache sdc', '@ fault pull-disk PMX1 sdc'] },
  {
    code: 'spareInUse',
    broken: ['PMX1# zpool add tank spare sdc', '@ fault pull-disk PMX1 sda', '@ advance 10m'],
  },
  {
    code: 'poolDown',
    broken: ['@ fault pull-disk PMX1 sda', '@ fault pull-disk PMX1 sdb'],
    prepared: ['@ fault plug-disk PMX1 sda', '@ fault plug-disk PMX1 sdb'],
  },
  {
    code: 'diskErrors',
    broken: ['@ fault corrupt-disk PMX1 sdb 8 4096', 'PMX1# zpool scrub -w tank'],
  },
  { code: 'osdDown', shape: 'ceph', broken: ['PMX3# systemctl stop ceph-osd@2', 'PMX1# ceph osd out 2'] },
  { code: 'cephMonitors', shape: 'ceph', broken: ['PMX3# pveceph mon destroy PMX3'], ...table },
  { code: 'cephSize', shape: 'ceph', broken: ['PMX1# ceph osd pool set vm_nvme size 2'] },
  { code: 'cephMinSize', shape: 'ceph', broken: ['PMX1# ceph osd pool set vm_nvme min_size 1'] },
];

function soundCluster(shape: Design['shape'], release?: Start['release'], extras: Design['extras'] = []) {
  const start = { ...startOf({ shape, vdevs: 'mirror sda sdb', extras, faults: [], seed: 1 }), release };
  let simulation = simulationOf(start);
  return {
    paste: (host: string, lines: readonly string[]) => openShell(simulation).paste(host, lines).text,
    watch() {
      const { run, harms } = watchHarms(simulation.world);
      simulation = run;
      return harms;
    },
    play: (setup: readonly SetupEntry[]) =>
      runSync(playSetup(simulation, { cluster: start.cluster, setup }, undefined)),
    read: () => clusterOf(collect(simulation.world)),
  };
}

const pastedKinds = new Set<string>();

const FAILED = 'A command failed:';

/** Every command has to succeed, except that `diff` finds a difference and `pvecm status` may come too early. */
function pastedLines(line: string): string[] {
  const filled = line.replace(PLACEHOLDER, (placeholder) => VALUES[placeholder] ?? placeholder);
  if (line === 'pvecm status') return [filled];
  const status = line.startsWith('diff') ? 1 : 0;
  return [
    `${filled.replace('apt install', 'apt install -y')}; [ $? = ${status} ] || echo '${FAILED}' $?`,
    ...(line.includes('qdevice setup') ? ['yes', 'proxmox'] : []),
  ];
}

it.each(CASES.map((each) => ({ shape: 'dualNode' as const, release: '9.2' as const, ...each })))(
  'the commands for $code remove it on $shape with $release',
  ({ code, shape, release, extras, broken = [], prepared = [], costs = [], isFromTable }) => {
    const find = (cluster: Cluster) =>
      risksOf(cluster, isFromTable ? rowsOf(cluster) : []).find((risk) => risk.code === code);
    const { play, paste, watch, read } = soundCluster(shape, release, extras);
    play([...broken, '@ advance 40s']);
    const before = read();
    const risk = find(before);
    if (!risk) throw new Error(`The report has no ${code}.`);

    const predicted = withFix(before, risk) ?? before;
    expect(inventorySchema.safeParse(predicted.inventory).error).toBeUndefined();
    expect(predicted.inventory.read).toEqual(before.inventory.read);
    expect(find(predicted)).toBeUndefined();

    const { commands } = riskText(myClusterTexts('en'), before, risk);
    play(prepared);
    const harms = watch();
    for (const { node, lines, condition } of commandBlocks({ commands })) {
      for (const command of lines.flatMap(dangerousIn)) pastedKinds.add(kindOf(command));
      if (condition?.startsWith('Wait')) play([SETTLE]);
      expect(paste(node === 'QDevice' ? 'zeuge' : node, lines.flatMap(pastedLines))).not.toContain(FAILED);
      // Ceph needs this long for the third copy.
      if (lines.some((line) => line.endsWith(' size 3'))) play(['@ advance 20m']);
    }
    play([SETTLE]);
    const isStopAnnounced = commands.some(({ condition }) => condition?.includes('This stops each'));
    expect(harms().filter((id) => id !== 'outage' || !isStopAnnounced)).toEqual(costs);
    const after = read();
    expect(after.inventory.flaws ?? []).toEqual([]);
    expect(find(after)).toBeUndefined();
    const running = ({ inventory }: Cluster) => inventory.guests.map(({ isSeenRunning }) => isSeenRunning);
    if (code === 'strayDisk') expect(running(after)).toEqual(running(before));
    const present = (cluster: Cluster) => risksOf(cluster).map((each) => each.code);
    expect(present(after)).toEqual(present(predicted));
  },
);

it('the cases above have pasted every dangerous command that a fix can give', () => {
  const { commands } = LIST.tested['src/my-cluster/risks/remedies'];
  expect(commands.filter((kind) => !pastedKinds.has(kind))).toEqual([]);
});

it.each(['dualNode', 'ceph'] as const)('a healthy %s has only notes', (shape) => {
  const cluster = soundCluster(shape).read();
  expect(risksOf(cluster, rowsOf(cluster)).filter(({ severity }) => severity !== 'note')).toEqual([]);
});
