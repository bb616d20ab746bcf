/** In the cluster and Ceph labs, a wrong action ticks no goal that it has not reached, and gets a response that helps. */
import { describe, expect, it } from 'vitest';
import { Attempt } from '#course/exercise/attempt.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationTarget } from '#course/script/target.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import type { Start } from '#course/start/start.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';

/** Solves the lab up to a step, or to its end. */
async function openAt(id: string, stepId?: string, start?: Start) {
  const lab = await loadExercise(id);
  const simulation = await loadSimulation(start ?? (lab.start as Start), loadSetup);
  const attempt = new Attempt(lab, simulationTarget(simulation));
  attempt.begin();
  while (attempt.step && attempt.step.id !== stepId) {
    expect(attempt.solve()).toBeUndefined();
    for (const question of attempt.evaluate().questions) attempt.markAnswered(question.id);
    expect(attempt.advance()).toBe(true);
  }
  function play(...lines: string[]) {
    expect(runAtOnce(parseSolution(lines.join('\n')), simulation)).toBeUndefined();
    const { goals, warnings, isReached } = attempt.evaluate();
    return {
      isReached,
      ticked: goals.filter(({ isMet }) => isMet).map((goal) => goal.id),
      warned: warnings.map((warning) => ('other' in warning ? warning.other : warning.id)),
      text: warnings.map((warning) => ('text' in warning ? warning.text : '')).join(' '),
    };
  }
  return { attempt, simulation, play };
}

const LOGIN = '@ answer "password" proxmox\n@ answer "yes/no" yes';
const QUOTA = 'zfs set quota=$(zfs get -Hpo value used tank) tank';
const DISK = 'tank/vm-100-disk-0';
const install = (host: string, name: string) => `${host}# apt install -y ${name}`;
const cut = (host: string, wait: string) => `@ fault power-off ${host}\n@ advance ${wait}`;

describe('a wrong action', () => {
  it.each<[lab: string, step: string, script: string, ticked: string[], warned: string[]]>([
    ['LAB-01', 'create', 'PMX1# pvecm create c1', ['cluster'], ['other-links']],
    ['LAB-01', 'create', 'PMX2# pvecm create c1', [], ['free']],
    ['LAB-01', 'join', 'PMX2# pvecm create c1\n@ advance 5s', [], ['own-cluster']],
    ['LAB-01', 'share', 'PMX1# touch probe.txt', [], ['local-file']],
    ['L1.2', 'vm', 'PMX1# qm shutdown 100', [], ['stopped']],
    ['LAB-02', 'lose', cut('PMX1', '30s'), [], ['PMX1']],
    ['LAB-02', 'lose', '@ fault partition PMX1 PMX2\n@ advance 30s', ['blocked'], ['disconnected']],
    ['LAB-02', 'expected', '@ fault power-on PMX2\n@ advance 2m', [], ['off']],
    ['L2.4', 'other', cut('PMX1', '5m'), [], ['wrong-node']],
    ['L2.4', 'other', 'PMX2# ha-manager migrate vm:100 PMX1\n@ advance 2m', ['first'], ['failover']],
    ['LAB-08', 'witness', install('PMX1', 'corosync-qnetd'), [], ['PMX1']],
    ['LAB-08', 'without', 'PMX1# systemctl stop corosync-qdevice\n@ advance 30s', [], ['wrong-service']],
    ['LAB-09', 'job', 'PMX1# pvesr create-local-job 101-0 PMX2\n@ advance 2m', [], ['other-guest']],
    ['LAB-09', 'break', cut('PMX2', '7m'), [], ['target-off']],
    ['LAB-09', 'break', `PMX1# ${QUOTA}\n@ advance 7m`, [], ['source']],
    ['LAB-10', 'isolate', '@ fault partition PMX2 PMX1,zeuge\n@ advance 3m', [], ['PMX2']],
    ['LAB-10', 'isolate', 'PMX1# qm stop 100\n@ advance 30s', [], ['wanted']],
    ['LAB-10', 'recover', '@ fault heal\n@ advance 5m', [], ['too-early']],
    ['LAB-11', 'plug', cut('PMX2', '5m'), [], ['PMX2']],
    ['LAB-11', 'hold', 'PMX2# ha-manager set vm:100 --state stopped\n@ advance 2m', [], ['started']],
    ['LAB-11', 'rescue', `PMX2# zfs rename ${DISK} tank/old`, [], ['live']],
    ['LAB-11', 'rescue', `PMX1# zfs snapshot ${DISK}@rescue`, [], []],
    ['LAB-11', 'rescue', 'PMX1# zfs create -V 1G tank/old-vm-100-disk-0', [], []],
    [
      'L8.4',
      'pool',
      'PMX1# ceph osd pool set vm_nvme min_size 1; ceph osd pool set cephfs_data min_size 2',
      [],
      ['other-setting'],
    ],
    ['L10.1', 'monitors', 'PMX1# pveceph init --network 10.10.10.0/24', [], ['network']],
    ['L10.1', 'disks', 'PMX2# pveceph osd create /dev/sda', [], ['second-disk']],
    ['LAB-12', 'one', cut('PMX3', '2m'), [], ['PMX3']],
    ['LAB-12', 'one', '@ fault pull-disk PMX2 nvme0n1\n@ advance 2m', [], []],
    ['LAB-12', 'two', cut('PMX1', '1m'), [], ['PMX1']],
    ['L9.1', 'tie', '@ fault partition PMX1 PMX2,zeuge\n@ advance 1m', [], ['no-tie']],
  ])('%s, %s: %j', async (lab, step, script, ticked, warned) => {
    const { play } = await openAt(lab, step);
    expect(play(script)).toMatchObject({ isReached: false, ticked, warned });
  });
});

describe('the command in a warning repairs the mistake', () => {
  it.each<[lab: string, step: string, mistake: string, command: string, wayOut: string]>([
    [
      'LAB-08',
      'vote',
      `${install('PMX1', 'corosync-qdevice')}\nPMX1# pvecm qdevice setup 192.0.2.20\n${LOGIN}\n${install('PMX2', 'corosync-qdevice')}`,
      'pvecm qdevice setup 192.0.2.20 --force',
      'PMX1# COMMAND',
    ],
    [
      'LAB-09',
      'job',
      'PMX1# pvesr create-local-job 100-0 PMX2',
      "pvesr update 100-0 --schedule '*/5'",
      'PMX1# COMMAND',
    ],
    [
      'LAB-10',
      'arm',
      'PMX1# ha-manager add vm:100; ha-manager rules add node-affinity NAME --resources vm:100 --nodes PMX1:1,PMX2:2\n@ advance 2m',
      'ha-manager rules set node-affinity NAME --nodes PMX1:2,PMX2:1',
      'PMX1# COMMAND',
    ],
    [
      'L10.1',
      'pool',
      'PMX1# pveceph pool create vm_nvme --size 2 --min_size 1',
      'pveceph pool set vm_nvme --size 3 --min_size 2',
      'PMX1# COMMAND',
    ],
  ])('%s, %s', async (lab, step, mistake, command, wayOut) => {
    const { play } = await openAt(lab, step);
    expect(play(mistake).text).toContain(`\`${command}\``);
    expect(play(wayOut.replace('COMMAND', command), '@ advance 3m').isReached).toBe(true);
  });

  it('and the last hint of LAB-08 names it too', async () => {
    for (const lang of ['de', 'en'] as const)
      expect((await loadExercise('LAB-08', lang)).steps[1]?.hints.at(-1)).toContain('--force');
  });
});

describe('the commands that the web interface sends reach the goals', () => {
  it.each([
    ['LAB-09', 'job', "PMX2# pvesr create-local-job 100-0 PMX2 --schedule '*/5'"],
    [
      'LAB-10',
      'arm',
      'PMX2# ha-manager add vm:100; ha-manager rules add node-affinity ha-rule-1 --resources vm:100 --nodes PMX1:1,PMX2 --strict 1',
    ],
    [
      'LAB-11',
      'hold',
      'PMX2# pvesr update 100-0 --disable 1; pvesr update 101-0 --disable 1; ha-manager set vm:100 --state ignored; ha-manager set ct:101 --state ignored',
    ],
  ])('%s, %s', async (lab, step, script) => {
    const { play } = await openAt(lab, step);
    expect(play(script, '@ advance 2m').isReached).toBe(true);
  });
});

describe.each([
  ['LAB-10', 'heal'],
  ['L2.4', 'back'],
])('%s', (id, afterFailover) => {
  it('starts its VM from a replica after the failover', async () => {
    const { simulation } = await openAt(id, afterFailover);
    expect(simulation.world.guests.lostData['100']).toHaveLength(1);
  });

  it('can still be finished with the VM of its first revision', async () => {
    const { attempt } = await openAt(id, undefined, { cluster: 'pair-qdevice', setup: [{ lab: id }] });
    expect(attempt.step).toBeUndefined();
  });
});

it('L2.4 does not accept a deleted replication job in place of a new replica', async () => {
  const { play } = await openAt('L2.4', 'back');
  const result = play('PMX1# pvesr delete 100-0 --force', '@ fault power-on PMX2', '@ advance 3m');
  expect(result).toMatchObject({ isReached: false, warned: ['job'] });
});

it('L2.4 waits for a new replica before the second failover', async () => {
  const { play } = await openAt('L2.4', 'back');
  expect(play('@ fault power-on PMX2', '@ advance 1m').ticked).toEqual(['up', 'votes']);
  expect(play('PMX1# pvesr schedule-now 100-0', '@ advance 90s').isReached).toBe(true);
});
