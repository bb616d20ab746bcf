/** Quiz question templates whose terminal output or correct answer comes from running the simulated cluster. */
import { majorityOf } from '#simulator/quorum/votequorum.ts';
import { DUAL_NODE } from '../../start/presets.ts';
import type { GuestSpec, Start } from '../../start/start.ts';
import { template } from '../template.ts';
import { clockTime } from './numbers.ts';
import { begin, isQuorate, predict, read, runsGuest } from './play.ts';

const nodeNames = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, at) => `PMX${from + at}`);
const fault = (words: string) => `@ fault ${words}`;
const unplugCorosync = (host: string) => [fault(`unplug ${host} eno2`), fault(`unplug ${host} eno3`)];

/** Converts a result for each of two sides into flags for the four answer options, of which exactly one is true. */
const sides = (first: boolean, second: boolean) => ({
  isFirst: first && !second,
  isSecond: second && !first,
  isBoth: first && second,
  isNeither: !first && !second,
});

const minutesOf = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5));

const EVENTS = {
  qdeviceThenNode: {
    de: 'Erst fällt das QDevice aus, eine Minute später verliert PMX1 den Strom.',
    en: 'The QDevice fails, and a minute later PMX1 loses power.',
    faults: [fault('power-off zeuge'), '@ advance 1m', fault('power-off PMX1')],
  },
  qdevice: {
    de: 'Das QDevice verliert den Strom.',
    en: 'The QDevice loses power.',
    faults: [fault('power-off zeuge')],
  },
  corosync: {
    de: 'Jemand zieht beide Corosync-Kabel von PMX1. Beide Nodes erreichen das QDevice weiter über das LAN.',
    en: 'Someone unplugs both Corosync cables from PMX1. Both nodes still reach the QDevice over the LAN.',
    faults: unplugCorosync('PMX1'),
  },
  isolated: {
    de: 'Jemand zieht alle Netzwerkkabel von PMX1. Der Server selbst läuft weiter.',
    en: 'Someone unplugs all network cables from PMX1. The server itself stays powered on.',
    faults: [fault('unplug PMX1 eno1'), ...unplugCorosync('PMX1')],
  },
};
const ALL_EVENTS = [EVENTS.qdeviceThenNode, EVENTS.qdevice, EVENTS.corosync, EVENTS.isolated] as const;

const WITHOUT_QDEVICE: Start = { ...DUAL_NODE, cluster: 'pair' };

function withGuest(id: number, cluster: string, options: Partial<GuestSpec> = {}): Start {
  const guest: GuestSpec = { id, type: 'vm', name: 'erp', memoryMib: 2048, storage: 'vmdata', diskGib: 16 };
  return { cluster, workload: { ...DUAL_NODE.workload, guests: [{ ...guest, ...options }] } };
}

export const clusterRunTemplates = {
  'partition-quorum': template(4, (pick) => {
    const [first, second] = pick([
      [2, 2],
      [2, 3],
      [3, 1],
      [1, 4],
    ] as const);
    const nodes = first + second;
    const groups = [nodeNames(1, first), nodeNames(first + 1, nodes)].map((group) => group.join(','));
    const { world, watch } = predict(
      { cluster: `${nodes}-nodes` },
      [fault(`partition ${groups.join(' ')}`)],
      '40s',
    );
    const outcome = sides(isQuorate(world, 'PMX1'), isQuorate(world, `PMX${nodes}`));
    return { nodes, first, second, quorum: majorityOf(nodes), watch, ...outcome };
  }),
  'cluster-status': template(3, (pick) => {
    const [nodes, alive] = pick([
      [4, 2],
      [5, 2],
      [5, 3],
    ] as const);
    const { simulation, play } = begin({ cluster: `${nodes}-nodes` });
    play(...nodeNames(alive + 1, nodes).map((host) => fault(`power-off ${host}`)), '@ advance 40s');
    const output = play('PMX1# pvecm status | grep -A6 "^Votequorum"');
    const hasQuorum = isQuorate(simulation.world, 'PMX1');
    return {
      output,
      alive,
      quorum: Number(read(output, /Quorum: +(\d+)/)),
      hasQuorum,
      lacksQuorum: !hasQuorum,
    };
  }),
  'storage-missing': template(2, (pick) => {
    const storage = pick(['nvme-data', 'guests']);
    const setup = [
      'PMX1# zpool create tank mirror sda sdb',
      `PMX1# pvesm add zfspool ${storage} --pool tank`,
    ];
    const output = begin({ cluster: 'pair', setup }).play('PMX2# pvesm status');
    read(output, /inactive/);
    return { storage, output };
  }),
  'qdevice-quorum': template(4, (pick) => {
    const { faults, ...event } = pick(ALL_EVENTS);
    const { world, watch } = predict({ cluster: 'pair-qdevice' }, faults, '1m');
    return { event, watch, ...sides(isQuorate(world, 'PMX1'), isQuorate(world, 'PMX2')) };
  }),
  'failover-place': template(3, (pick) => {
    const { faults, ...event } = pick([EVENTS.qdeviceThenNode, EVENTS.corosync, EVENTS.isolated]);
    const { world, watch } = predict(DUAL_NODE, faults, '5m');
    return { event, watch, ...sides(runsGuest(world, 'PMX1', 100), runsGuest(world, 'PMX2', 100)) };
  }),
  'failover-without-qdevice': template(2, (pick) => {
    const host = pick(['PMX1', 'PMX2']);
    const { world, watch } = predict(WITHOUT_QDEVICE, [fault(`power-off ${host}`)], '5m');
    return { host, watch, ...sides(runsGuest(world, 'PMX1', 100), runsGuest(world, 'PMX2', 100)) };
  }),
  'link-status': template(2, (pick) => {
    const { play } = begin({ cluster: 'pair-qdevice' });
    play(fault(`unplug PMX2 ${pick(['eno2', 'eno3'])}`), '@ advance 20s');
    const output = play('PMX1# corosync-cfgtool -s');
    const down = Number(read(output, /LINK ID (\d)(?:(?!LINK).)*disconnected/s));
    return { output, down, up: 1 - down };
  }),
  'qdevice-status': template(2, (pick) => {
    const host = pick(['PMX1', 'PMX2']);
    const { play } = begin({ cluster: 'pair-qdevice' });
    play(fault('power-off zeuge'), '@ advance 1m');
    const output = play(`${host}# pvecm status | grep -A14 "^Votequorum"`);
    read(output, /Quorate Qdevice.*A,NV/s);
    return { output };
  }),
  'replication-status': template(3, (pick) => {
    const { play } = begin(DUAL_NODE);
    play('PMX2# systemctl stop ssh', `@ advance ${pick([24, 41, 52])}m`);
    const output = play('PMX1# date +%H:%M', 'PMX1# pvesr status --guest 100');
    const [now, last] = [read(output, /^(\d\d:\d\d)$/m), read(output, /_(\d\d:\d\d):/)].map(minutesOf);
    const answer = (now ?? 0) - (last ?? 0);
    const failures = Number(read(output, /\d\.\d+ +([1-9]\d*) /));
    return { output, answer, failures, last: clockTime(last ?? 0), byCount: failures * 5 };
  }),
  'migration-refused': template(2, (pick) => {
    const id = pick([120, 205]);
    const { play } = begin(withGuest(id, 'pair'));
    const output = play(`PMX1# qm migrate ${id} PMX2 --online`);
    read(output, /local disks/);
    return { id, output };
  }),
  'fence-status': template(2, (pick) => {
    const id = pick([120, 205]);
    const { play } = begin(withGuest(id, 'pair-qdevice', { replication: { schedule: '*/5' }, ha: true }));
    // The master stays on PMX1: only then is the state `fence` visible for a while.
    play(`PMX1# ha-manager migrate vm:${id} PMX2`, '@ advance 2m', fault('power-off PMX2'), '@ advance 90s');
    const output = play('PMX1# ha-manager status');
    read(output, /\(PMX2, fence\)/);
    return { output, id };
  }),
  'ceph-status': template(2, (pick) => {
    const host = pick(['PMX2', 'PMX3']);
    const { play } = begin({ cluster: 'trio-ceph' });
    play(fault(`power-off ${host}`), '@ advance 2m');
    const output = play('PMX1# ceph -s');
    read(output, /HEALTH_WARN.*active\+undersized\+degraded/s);
    return { host, output };
  }),
};
