/**
 * The parts of the live demo that labs written in TypeScript import as their setup. They stay as they were released.
 * A setup is never shown, so the steps have no texts.
 */

import type { World } from '../../course/exercise/exercise.ts';
import * as facts from '../../course/exercise/facts/cluster.ts';
import type { DemoStep, TypedCommand } from './screenplay.ts';

type Check = DemoStep['checks'][number];

export const ROOT_PASSWORD = 'proxmox';
export const CREATE_POOL =
  'zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B';

const SHOW_VOTES = "pvecm status | grep -E 'votes:|Quorum:|Flags'";
const TIMEOUT_MS = 600_000;
const NODES = ['PMX1', 'PMX2'];
const ANSWERS = [
  { to: 'password', line: ROOT_PASSWORD },
  { to: 'yes/no', line: 'yes' },
  { to: '[Y/n]', line: 'y' },
];

const on = (host: string, ...lines: string[]): TypedCommand[] =>
  lines.map((line) => ({ on: host, line, answers: ANSWERS }));

const areGuestsOn = (world: World, node: string) =>
  ['100', '101'].every((vmid) => facts.answersOn(world, node, vmid));

function readOnlyStep(id: string, commands: readonly TypedCommand[], isMet?: Check['isMet']): DemoStep {
  const name = { de: id, en: id };
  const checks = isMet ? [{ id, isMet, reason: name }] : [];
  return {
    id,
    title: name,
    caption: name,
    say: name,
    commands,
    checks,
    isMilestone: false,
    timeoutMs: TIMEOUT_MS,
  };
}

function milestoneStep(id: string, commands: readonly TypedCommand[], isMet: Check['isMet']): DemoStep {
  return { ...readOnlyStep(id, commands, isMet), isMilestone: true };
}

export const buildCluster: readonly DemoStep[] = [
  readOnlyStep('look-around', [
    ...on('PMX1', 'pveversion', 'timedatectl | grep synchronized', 'ping -c3 10.10.10.12 | tail -n 2'),
    ...on('PMX2', 'pveversion', 'timedatectl | grep synchronized', 'ping -c3 10.10.10.11 | tail -n 2'),
  ]),
  milestoneStep(
    'create',
    on('PMX1', 'pvecm create pve-cluster --link0 10.10.10.11 --link1 10.10.20.11'),
    (world) => facts.isInCluster(world, 'PMX1', 'pve-cluster'),
  ),
  readOnlyStep('alone', on('PMX1', SHOW_VOTES), (world) => facts.isQuorate(world, 'PMX1')),
  milestoneStep(
    'join',
    on('PMX2', 'pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12'),
    (world) =>
      NODES.every((node) => facts.memberCount(world, node) === 2) && facts.connectedLinks(world, 'PMX1') >= 2,
  ),
  readOnlyStep('two-of-two', on('PMX1', SHOW_VOTES), (world) => facts.isQuorate(world, 'PMX1')),
];

export const addWitness: readonly DemoStep[] = [
  milestoneStep('witness', on('zeuge', 'apt install corosync-qnetd'), (world) =>
    facts.isRunning(world, 'zeuge', 'corosync-qnetd'),
  ),
  milestoneStep(
    'packages',
    NODES.flatMap((node) => on(node, 'apt install corosync-qdevice')),
    (world) => NODES.every((node) => facts.hasPackage(world, node, 'corosync-qdevice')),
  ),
  milestoneStep(
    'qdevice',
    on('PMX1', 'pvecm qdevice setup 192.0.2.20'),
    (world) =>
      facts.votes(world, 'PMX1')?.total === 3 &&
      NODES.every((node) => facts.hasDeviceVote(world, node) && facts.isQuorate(world, node)),
  ),
];

export const shareStorage: readonly DemoStep[] = [
  milestoneStep(
    'pools',
    NODES.flatMap((node) => on(node, CREATE_POOL)),
    (world) => NODES.every((node) => facts.isPoolHealthy(world, node, 'tank')),
  ),
  readOnlyStep('pool-status', [
    ...on('PMX2', 'zpool status tank'),
    ...on('PMX1', 'zfs get compression tank', 'zpool status tank | grep ONLINE'),
  ]),
  milestoneStep(
    'storage',
    on('PMX1', 'pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1 --nodes PMX1,PMX2'),
    (world) => facts.isStorageActive(world, 'PMX1', 'vmdata'),
  ),
  readOnlyStep('storage-everywhere', on('PMX2', 'pvesm status'), (world) =>
    facts.isStorageActive(world, 'PMX2', 'vmdata'),
  ),
];

export const addGuests: readonly DemoStep[] = [
  milestoneStep(
    'vm',
    on(
      'PMX1',
      'qm create 100 --name W2016-BCST --memory 4096 --cores 2 --ostype win10 --scsihw virtio-scsi-single --scsi0 vmdata:32,discard=on,iothread=1 --net0 virtio,bridge=vmbr0',
      'qm start 100',
    ),
    (world) => facts.answersOn(world, 'PMX1', '100'),
  ),
  milestoneStep(
    'container',
    on(
      'PMX1',
      'pveam list local',
      'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --hostname test --rootfs vmdata:8 --memory 512 --unprivileged 1 --features nesting=1 --net0 name=eth0,bridge=vmbr0,ip=dhcp',
      'pct start 101',
    ),
    (world) => facts.answersOn(world, 'PMX1', '101'),
  ),
  readOnlyStep('heartbeat', on('PMX1', 'sleep 3; pct exec 101 -- tail -n 3 /root/heartbeat')),
  milestoneStep(
    'replicate',
    on(
      'PMX1',
      "pvesr create-local-job 100-0 PMX2 --schedule '*/5'",
      "pvesr create-local-job 101-0 PMX2 --schedule '*/5'",
      'pvesr schedule-now 100-0',
    ),
    (world) => facts.isReplicated(world, 'PMX1', '100-0', '101-0'),
  ),
  readOnlyStep(
    'snapshots',
    on('PMX1', 'zfs list -H -t snapshot -o name', 'ssh PMX2 zfs list -H -t snapshot -o name'),
  ),
];

export const loseNode: readonly DemoStep[] = [
  milestoneStep(
    'arm',
    on(
      'PMX1',
      'ha-manager add vm:100 --state started',
      'ha-manager add ct:101 --state started',
      'ha-manager rules add node-affinity home --resources vm:100,ct:101 --nodes PMX1:2,PMX2:1',
      'sleep 20; ha-manager status',
    ),
    (world) => facts.isStartedByHa(world, 'PMX1', 'PMX1', 'vm:100', 'ct:101'),
  ),
  {
    ...milestoneStep(
      'plug',
      [],
      (world) => facts.votes(world, 'PMX2')?.total === 2 && facts.isQuorate(world, 'PMX2'),
    ),
    faults: [{ kind: 'power-off', host: 'PMX1' }],
  },
  milestoneStep('recovery', [], (world) => facts.isStartedByHa(world, 'PMX2', 'PMX2', 'vm:100', 'ct:101')),
  milestoneStep('boot', [], (world) => areGuestsOn(world, 'PMX2')),
  readOnlyStep(
    'measure',
    on(
      'PMX2',
      'pct exec 101 -- awk \'NR > 1 && $1 > last + 1 { print "gap:", $1 - last, "s" } { last = $1 }\' /root/heartbeat',
      'explain | tail -n 5',
    ),
  ),
];

export const isBack: Check = {
  id: 'back',
  isMet: (world) => facts.isUp(world, 'PMX1') && facts.votes(world, 'PMX1')?.total === 3,
  reason: {
    de: 'PMX1 ist noch nicht mit drei Stimmen zurück im Cluster.',
    en: 'PMX1 is not back in the cluster with three votes yet.',
  },
};

export const areHome: Check = {
  id: 'home',
  isMet: (world) => areGuestsOn(world, 'PMX1'),
  reason: {
    de: 'Mindestens ein Gast läuft nicht wieder auf PMX1.',
    en: 'At least one guest is not back on PMX1.',
  },
};
