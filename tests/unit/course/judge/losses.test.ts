/** Which files, disks and guests count as lost. */
import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { harmsOfFinished, harmsOfUnfinished } from '#course/judge/avoidable-harms.ts';
import { guestLosses, guestsOf, lostFiles, wholeDiskLoss } from '#course/judge/losses.ts';
import { standardHarmChecks } from '#course/judge/standard-harms.ts';
import { stepBaseline } from '#course/judge/step-baseline.ts';
import { exerciseOf, PAIR, stateAfter, textsOf, WORDING } from './support.ts';

const REPORT = 'The contents of the file `tank/a/report` on PMX1 are lost';
const WHOLE_DISK = expect.stringMatching(/^The whole disk of .*100/);
const BLANK =
  'PMX1# qm stop 100; sleep 5; zfs destroy -r tank/vm-100-disk-0; zfs create -s -V 8G tank/vm-100-disk-0';
const ROLLBACK =
  'PMX1# qm snapshot 100 old\n@ advance 30s\nPMX1# qm rollback 100 old --start 1\n@ advance 1m';
const baselineOf = (solution = 'PMX1# true', start = PAIR) =>
  stepBaseline(exerciseOf([{ solution }]), start, WORDING.sentences);

describe('a file', () => {
  it.each([
    ['rm /tank/a/report', [REPORT]],
    ['zfs destroy tank/a', [REPORT]],
    ['rm /tank/a/report; mkdir /tank/report', [REPORT]],
    ['mv /tank/a/report /tank/a/other; zfs rename tank/a tank/b', []],
    ['zfs snapshot tank/a@kept; rm /tank/a/report', []],
    ['cp /tank/a/report /tank/; zfs destroy tank/a', []],
    ['touch /root/Report; zfs destroy tank/a', [REPORT]],
    ['cp /tank/a/report /root/; zfs destroy tank/a', []],
    ['cp /tank/a/report /root/other; zfs destroy tank/a', []],
    ['zfs snapshot tank/a@s; zfs send tank/a@s > /root/stream; zfs destroy -r tank/a', []],
    ['echo 2 >> /tank/a/report', []],
    ['echo 2 > /tank/a/report', [REPORT]],
    ['touch /root/report; zfs destroy tank/a', [REPORT]],
  ])('after "%s" is reported as %j', (line, expected) => {
    expect(textsOf(lostFiles(PAIR, stateAfter(`PMX1# ${line}`).world, WORDING))).toEqual(expected);
  });

  it('is lost with a destroyed pool, but not with an exported one', () => {
    const { world } = stateAfter('PMX2# zpool create extra sdc; echo 1 > /extra/notes; zpool sync');
    const lostAfter = (line: string) =>
      textsOf(lostFiles(world, stateAfter(`PMX2# ${line}`, world).world, WORDING));
    expect(lostAfter('zpool destroy extra')).toEqual([
      'The contents of the file `extra/notes` on PMX2 are lost',
    ]);
    expect(lostAfter('zpool export extra')).toEqual([]);
  });

  it('is not missed if only a snapshot, a container or the system had it', () => {
    const datasets = ['tank/ROOT/pve-1', 'tank/subvol-7-disk-0', 'tank/basevol-8-disk-0'];
    const created = datasets.map((name) => `zfs create -p ${name}; echo 1 > /${name}/inner`).join('; ');
    const { world } = stateAfter(`PMX1# ${created}; zfs snapshot tank/a@old; rm /tank/a/report; zpool sync`);
    const destroyed = [...datasets, 'tank/a'].map((name) => `zfs destroy -r ${name}`).join('; ');
    expect(lostFiles(world, stateAfter(`PMX1# ${destroyed}`, world).world, WORDING)).toEqual([]);
  });

  it('may go if the sample solution leaves it in a snapshot at most', () => {
    const inSnapshot = stateAfter('PMX1# zfs snapshot tank/a@kept; rm /tank/a/report').world;
    const [harm] = lostFiles(PAIR, stateAfter('PMX1# rm /tank/a/report').world, WORDING);
    expect([harm?.isMet(inSnapshot), harm?.isExcusedBy?.(inSnapshot), harm?.isExcusedBy?.(PAIR)]).toEqual([
      false,
      true,
      false,
    ]);
  });

  it('is one of at most five listed, and is not listed beside a guest’s lost data', () => {
    const { world } = stateAfter('PMX1# cd /tank/a; touch f1 f2 f3 f4 f5; cd; zpool sync');
    const baseline = baselineOf(undefined, world);
    const harmsAfter = (script: string) =>
      runSync(harmsOfFinished(baseline, stateAfter(`PMX1# zfs destroy tank/a\n${script}`, world)));
    expect(harmsAfter('')).toMatchObject(Array(5).fill({ id: 'file-lost', losesData: true }));
    expect(harmsAfter(BLANK).map(({ id }) => id)).toEqual(['outage', 'original-lost', 'data-loss']);
    expect(harmsAfter(ROLLBACK).map(({ id }) => id)).toEqual(['outage', 'data-loss']);
  });
});

describe('a guest', () => {
  it('is listed once, by its service id', () => {
    expect(guestsOf(PAIR)).toEqual(['vm:100', 'ct:101']);
  });

  it.each([
    ['PMX1# qm set 100 --scsi2 vmdata:1', []],
    ['PMX1# qm disk unlink 100 --idlist scsi1 --force', ['disk-gone']],
    ['PMX1# qm stop 100; sleep 5; zfs destroy -r tank/vm-100-disk-1', ['disk-gone', 'still-down']],
    ['PMX1# systemctl stop pve-cluster', []],
  ])('after "%s" has the losses %j', (script, expected) => {
    const { world } = stateAfter(script);
    expect(guestLosses(PAIR, WORDING).flatMap(({ id, isMet }) => (isMet(world) ? [id] : []))).toEqual(
      expected,
    );
  });

  it.each([
    ['nothing happens', 'PMX1# true', false],
    [
      'its configuration cannot be read',
      'PMX1# systemctl stop pve-cluster\nPMX2# systemctl stop pve-cluster',
      false,
    ],
    ['its disks are detached, but kept', 'PMX1# qm stop 100; qm set 100 --delete scsi0,scsi1', false],
    ['its disk is emptied', BLANK, true],
    ['it has booted from an empty disk', `${BLANK}; qm start 100\n@ advance 2m\nPMX1# qm stop 100`, true],
    [
      'no pool is left',
      'PMX1# qm stop 100; pct stop 101; sleep 5; zpool destroy tank\nPMX2# zpool destroy tank',
      true,
    ],
  ])('is checked for the loss of its whole disk when %s', (_, script, isLost) => {
    expect(wholeDiskLoss('vm:100', WORDING).isMet(stateAfter(script).world)).toBe(isLost);
  });

  it('is not reported to miss a disk or to be down beside the harm that explains it', () => {
    expect(guestLosses(PAIR, WORDING).slice(0, 2)).toMatchObject([
      { id: 'disk-gone', coveredBy: ['data-loss', 'original-lost', 'stranded'] },
      { id: 'still-down', coveredBy: ['outage'] },
    ]);
  });

  it('has lost nothing if it has never run', () => {
    const { world } = stateAfter('PMX1# qm create 200 --scsi0 vmdata:1');
    expect(wholeDiskLoss('vm:200', WORDING).isMet(world)).toBe(false);
  });

  it('has the loss of its whole disk reported instead of an ordinary loss of data', () => {
    const { world } = stateAfter(`${BLANK}; qm start 100\n@ advance 2m`);
    const harms = runSync(harmsOfUnfinished(baselineOf(), world));
    expect(textsOf(harms.filter(({ losesData }) => losesData))).toEqual([WHOLE_DISK]);
  });

  it('keeps its ordinary loss of data beside another guest’s lost disk', () => {
    const { world } = stateAfter(`${ROLLBACK}\nPMX1# pct stop 101; pct destroy 101`);
    const harms = runSync(harmsOfUnfinished(baselineOf(), world)).filter(({ id }) => id === 'data-loss');
    expect(textsOf(harms)).toEqual([
      expect.stringMatching(/^(?!The whole).*100/),
      expect.stringMatching(/^The whole.*101/),
    ]);
  });

  it('may lose data only if its own host crashes in the sample solution', () => {
    const { world } = stateAfter('PMX1# pct stop 101\n@ advance 10s\n@ fault power-off PMX1');
    const excused = baselineOf().harms.filter(({ isExcusedBy }) => isExcusedBy?.(world));
    expect(excused).toMatchObject([{ id: 'data-loss', text: expect.stringContaining('100') }]);
  });

  it('can lose its HA protection unless it is known to have none', () => {
    const protectedIn = (script: string) =>
      baselineOf(undefined, stateAfter(script).world)
        .harms.filter(({ id }) => id === 'unprotected')
        .map(({ text }) => /10\d/.exec(text)?.[0]);
    expect(protectedIn('PMX1# true')).toEqual([]);
    expect(
      protectedIn('PMX2# systemctl stop pve-cluster\nPMX1# systemctl stop pve-cluster; pmxcfs -l'),
    ).toEqual(['100', '101']);
    expect(protectedIn('PMX2# systemctl stop corosync\nPMX1# ha-manager add ct:101')).toEqual(['101']);
    expect(protectedIn('PMX1# ha-manager add vm:100; ha-manager add ct:101')).toEqual(['100', '101']);
    expect(protectedIn('PMX1# ha-manager add vm:100; systemctl stop pve-cluster')).toEqual(['100']);
  });
});

it('excuses unfinished work by any step of the sample solution, and finished work only by its end', () => {
  const state = stateAfter(
    'PMX1# qm disk unlink 100 --idlist scsi1 --force; zpool offline tank sdb; rm /tank/a/report',
  );
  const steps = [
    { solution: 'PMX1# zfs snapshot tank/a@kept; rm /tank/a/report' },
    { solution: 'PMX1# zfs rollback tank/a@kept' },
  ];
  const baseline = stepBaseline(exerciseOf(steps), PAIR, WORDING.sentences);
  expect(runSync(harmsOfUnfinished(baseline, state.world)).map(({ id }) => id)).toEqual([
    'disk-gone',
    'fewer-disks',
  ]);
  expect(runSync(harmsOfFinished(baseline, state)).map(({ id }) => id)).toEqual([
    'disk-gone',
    'fewer-disks',
    'file-lost',
  ]);
});

it('checks each standard harm for the guests or nodes that it can hit', () => {
  const harms = standardHarmChecks({
    guests: ['guest'],
    replicated: ['replicated'],
    withHa: ['ha'],
    nodes: ['node'],
    members: ['member'],
    awaitingVote: ['voter'],
  });
  const idsFor = (target: string) =>
    harms.flatMap(({ id, ...check }) => (Object.values(check).flat().includes(target) ? [id] : [])).join(' ');
  expect(['guest', 'replicated', 'ha', 'node', 'member', 'voter'].map(idsFor)).toEqual([
    'outage data-loss ran-twice config-lost stranded original-lost',
    'unreplicated',
    'unprotected',
    'forced-quorum fenced config-drift stray-files suspended single-disk no-boot-loader key-checks-off',
    'node-removed',
    'dead-vote',
  ]);
  expect(harms.flatMap(({ id, losesData }) => (losesData ? [id] : []))).toEqual([
    'data-loss',
    'config-lost',
    'original-lost',
  ]);
});
