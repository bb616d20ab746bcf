/** The verdicts from pasted output agree with the exercise's own grading of the cluster that printed it. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bindExercise } from '#course/exercise/bind.ts';
import { CHECKS } from '#course/exercise/checks/index.ts';
import { judgeLab } from '#my-cluster/lab-check/judge.ts';
import { COURSE_NAMES, namesIn, valuesOf } from '#my-cluster/lab-check/names.ts';
import { SHOWN_CHECKS } from '#my-cluster/lab-check/observable-checks.ts';
import { storedResult } from '#my-cluster/lab-check/result.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import type { ShellWorld } from '#shell/types.ts';
import { testSeed } from '../../../seed.ts';
import { importOrThrow } from '../support.ts';
import { build, collect, exercise, STEP_IDS } from './builds.ts';

const NEVER_SEEN = ['failover/recovered'];

function judge(text: string) {
  const { inventory } = importOrThrow(text);
  const part = judgeLab({ exercise, inventory });
  if (part.kind === 'error') throw new Error(part.message);
  const goals = Object.fromEntries(part.tasks.flatMap((task) => task.goals).map((goal) => [goal.key, goal]));
  return { ...storedResult(part.tasks, 0), tasks: part.tasks, goals, names: namesIn(inventory) };
}

/** Grades the output, and fails if any verdict differs from the goal's real state in `world`. */
function judgeAndVerify(world: ShellWorld, text = collect(world)) {
  const result = judge(text);
  const { steps } = bindExercise(exercise, {}, valuesOf(result.names));
  const reached = steps.flatMap(({ id, goals }) =>
    goals.filter(({ isMet }) => isMet(world)).map((goal) => `${id}/${goal.id}`),
  );
  expect(result.met.filter((key) => !reached.includes(key))).toEqual([]);
  expect(result.unmet.filter((key) => reached.includes(key))).toEqual([]);
  return result;
}

const sectionsOf = (text: string) => text.split(/^(?=root@\S+:~# )/m);
const without = (text: string, prompt: RegExp) =>
  sectionsOf(text)
    .filter((section) => !prompt.test(section))
    .join('');

it('has rules only for checks that exist', () => {
  expect(Object.keys(SHOWN_CHECKS).filter((name) => !(name in CHECKS))).toEqual([]);
});

describe('the solution', () => {
  it.each(STEP_IDS.slice(0, -1))('meets exactly the goals up to the step “%s”', (last) => {
    const { met, unmet, unseen, byHand } = judgeAndVerify(build(last));
    const isDone = (key: string) => STEP_IDS.indexOf(key.split('/')[0]) <= STEP_IDS.indexOf(last);
    expect([unseen, byHand]).toEqual([[], NEVER_SEEN]);
    expect([met.filter((key) => !isDone(key)), unmet.filter(isDone)]).toEqual([[], []]);
  });

  it('meets no goal on a standalone node', () => {
    const { met, unmet, goals } = judgeAndVerify(build(undefined));
    expect(met).toEqual([]);
    expect(unmet).toContain('cluster/members');
    expect(goals['pools/healthy-second'].blind).toEqual([{ kind: 'stranger', node: 'PMX2' }]);
  });

  it('leaves the guest unjudged while a node is off', () => {
    const world = build('failover');
    const { met, unmet, goals } = judgeAndVerify(world, collect(world, 'PMX2'));
    expect(unmet).toEqual(['cluster/members', 'cluster/connected']);
    expect(met).toContain('qdevice/vote');
    expect(goals['ha/started'].blind).toEqual([{ kind: 'failure' }]);
  });

  it('is met after the failover, which the learner must confirm by hand', () => {
    const world = build('failover', '@ fault power-on PMX1\n@ advance 12m');
    const { unmet, unseen, byHand, goals, names } = judgeAndVerify(world);
    expect([unmet, unseen, byHand]).toEqual([[], [], NEVER_SEEN]);
    expect(names).toMatchObject({ home: 'PMX2', target: 'PMX1' });
    expect(goals['failover/recovered'].evidence).toEqual(['journalctl -u pve-ha-crm']);
  });
});

const ONE_LINK = `PMX1# pvecm create lab
@ advance 10s
PMX2# pvecm add 192.0.2.11
@ answer "password" proxmox
@ answer "yes/no" yes
@ advance 30s`;

describe('a wrong build', () => {
  it.each([
    [undefined, ONE_LINK, 'cluster/links', 'only one Corosync link'],
    ['ha', '@ fault power-off zeuge\n@ advance 2m', 'qdevice/vote', 'runs on 192.0.2.20'],
    ['qdevice', 'PMX2# zpool create tank sda sdb', 'pools/redundant-second', 'zpool attach tank'],
    ['ha', '@ fault pull-disk PMX1 nvme0n1\n@ advance 1m', 'pools/healthy-first', 'zpool status tank'],
    ['storage', 'PMX1# pvesm set vmdata --nodes PMX1', 'storage/active-second', '--nodes PMX1,PMX2'],
    ['storage', 'PMX1# pvesm set vmdata --disable 1', 'storage/active-first', '--disable 0'],
    ['storage', 'PMX2# zpool destroy tank', 'storage/active-second', 'needs the pool `tank` on PMX2'],
    [
      'storage',
      'PMX1# pvesm set local --content images\nPMX1# qm create 100 --scsi0 local:4',
      'guest/disk',
      'qm disk move 100',
    ],
    ['ha', 'PMX1# pvesr disable 100-0', 'replication/replicates', 'pvesr enable 100-0'],
    ['ha', "PMX1# pvesr update 100-0 --schedule '*/30'", 'replication/replicates', 'pauses of more'],
    ['ha', 'PMX2# zpool destroy -f tank\n@ advance 6m', 'replication/replicates', 'last run failed'],
    ['ha', 'PMX1# ha-manager set vm:100 --state ignored\n@ advance 1m', 'ha/started', '--state started'],
    ['ha', 'PMX1# ha-manager set vm:100 --state stopped\n@ advance 3m', 'ha/started', '--state started'],
  ])('after “%s” and “%s” misses %s, with advice', (last, script, key, advice) => {
    const { goals, unseen } = judgeAndVerify(build(last, script));
    expect(goals[key]).toMatchObject({ verdict: 'unmet', advice: [expect.stringContaining(advice)] });
    expect(unseen).toEqual([]);
  });

  it('misses the connected links while a corosync cable is unplugged', () => {
    const { unmet } = judgeAndVerify(build('ha', '@ fault unplug PMX2 eno3\n@ advance 1m'));
    expect(unmet).toEqual(['cluster/connected']);
  });

  it('keeps its replication goal when the guest is stopped', () => {
    const { unmet } = judgeAndVerify(build('replication', 'PMX1# qm stop 100'));
    expect(unmet).toEqual(['guest/started', 'ha/started']);
  });

  it('gets no credit for a job that has only run in the simulated copy', () => {
    const world = build(
      'guest',
      "PMX1# systemctl stop pvescheduler\nPMX1# pvesr create-local-job 100-0 PMX2 --schedule '*/5'",
    );
    expect(judgeAndVerify(world).unmet).toContain('replication/replicates');
  });
});

describe('the learner’s own names', () => {
  const OWN = `PMX1# zpool create fast raidz1 sda sdb sdc
PMX2# zpool create fast mirror sda sdb
PMX1# zfs create fast/guests
PMX2# zfs create fast/guests
PMX1# pvesm add zfspool disks --pool fast/guests
PMX1# qm create 100 --name unrelated
PMX2# pct create 4711 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs disks:2
PMX2# pct start 4711
PMX2# pvesr create-local-job 4711-3 PMX1 --schedule '*/10'
PMX2# ha-manager add ct:4711
@ advance 11m`;
  const renamed = (text: string) =>
    text.replaceAll('PMX1', 'castor').replaceAll('PMX2', 'pollux').replaceAll('192.0.2.', '172.16.9.');

  it('meet the same goals', () => {
    const world = build('qdevice', OWN);
    expect(judgeAndVerify(world).unmet).toEqual([]);
    const { unmet, unseen, tasks } = judge(renamed(collect(world)));
    expect([unmet, unseen]).toEqual([[], []]);
    expect(JSON.stringify(tasks)).not.toMatch(/PMX|tank|vmdata|\{\w+\}/);
  });

  it('are in the advice, and not in the stored result', () => {
    const world = build('qdevice', `${OWN}\nPMX2# pvesr disable 4711-3\nPMX1# pvesm set disks --nodes PMX2`);
    const { goals, tasks } = judge(renamed(collect(world)));
    expect(goals['replication/replicates'].advice).toEqual([expect.stringContaining('pvesr enable 4711-3')]);
    expect(goals['storage/active-first'].advice).toEqual([
      expect.stringContaining('pvesm set disks --disable 0 --nodes castor,pollux'),
    ]);
    expect(JSON.stringify(storedResult(tasks, 0))).not.toMatch(/castor|pollux|fast|disks|4711|172/);
  });

  it.each([
    ['sda3 ONLINE 0 0 0', { pool: 'tank', storage: 'vmdata' }],
    [
      'mirror-0 ONLINE 0 0 0\n\t    sda3 ONLINE 0 0 0\n\t    sdb3 ONLINE 0 0 0',
      { pool: 'rpool', storage: 'local-zfs' },
    ],
  ])('include the system pool only if it is redundant', (vdevs, names) => {
    const status = `  pool: rpool\n state: ONLINE\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\trpool ONLINE 0 0 0\n\t  ${vdevs}\n`;
    const { inventory } = importOrThrow(
      `${status}\nerrors: No known data errors\n\nzfspool: local-zfs\n\tpool rpool/data\n`,
    );
    expect(namesIn(inventory)).toMatchObject(names);
  });

  it('may be the course’s names the other way round', () => {
    const { names } = judge(collect(build(undefined), 'PMX2'));
    expect(names).toMatchObject({ first: COURSE_NAMES.second, second: COURSE_NAMES.first });
  });
});

describe('incomplete output', () => {
  it.each([
    [/^root@PMX2:~# zpool /, 'pools/healthy-second', { command: 'zpool status', node: 'PMX2' }],
    [/^root@PMX2:~# pvesm status/, 'storage/active-second', { command: 'pvesm status', node: 'PMX2' }],
    [/^root@PMX1:~# pvesr status/, 'replication/replicates', { command: 'pvesr status', node: 'PMX1' }],
    [/^root@\S+ pvecm status/, 'qdevice/vote', { command: 'pvecm status' }],
    [/^root@\S+ ha-manager status/, 'ha/started', { command: 'ha-manager status' }],
    [/^root@\S+ grep -H/, 'guest/disk', { command: 'qm config 100' }],
  ])('without %s cannot show %s, and says what is missing', (prompt, key, blind) => {
    const world = build('ha');
    const { goals, unmet } = judgeAndVerify(world, without(collect(world), prompt));
    expect(goals[key]).toMatchObject({ verdict: 'unseen', blind: [blind] });
    expect(unmet).toEqual([]);
  });

  it.each([
    ['a sound build', ''],
    [
      'a damaged one',
      'PMX2# zpool destroy -f tank\n@ fault power-off zeuge\n@ advance 6m\nPMX1# qm stop 100\n@ advance 3m',
    ],
  ])('of %s is never judged wrongly', async (_, script) => {
    const world = build('ha', script);
    const sections = sectionsOf(collect(world));
    const kept = fc.array(fc.nat(2), { minLength: sections.length, maxLength: sections.length });
    for (const draw of await fc.sample(kept, { seed: testSeed(5), numRuns: 15 })) {
      const text = sections.filter((_, at) => draw[at] > 0).join('');
      if (importCluster(text).ok) judgeAndVerify(world, text);
    }
  });
});
