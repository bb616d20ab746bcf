/** In the ZFS labs, a wrong action ticks no goal and gets a warning, whose commands repair the mistake. */
import { describe, expect, it } from 'vitest';
import { Attempt } from '#course/exercise/attempt.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationTarget } from '#course/script/target.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';
import { openLab } from './learner.ts';

/** Opens a lab at the beginning of a step. */
async function open(id: string, stepId?: string) {
  const lab = await loadExercise(id, 'en');
  const stage = simulationTarget(await loadSimulation(lab.start, loadSetup));
  const attempt = new Attempt(lab, stage);
  const answer = () => {
    for (const question of attempt.evaluate().questions) attempt.markAnswered(question.id);
    expect(attempt.advance()).toBe(true);
  };
  attempt.begin();
  while (stepId && attempt.step?.id !== stepId) {
    expect(attempt.solve()).toBeUndefined();
    answer();
  }
  /** A line without a prompt or `@` is typed on PMX1. */
  const play = (...lines: readonly string[]) => {
    const script = lines.map((line) => (/^(@|PMX2#)/.test(line) ? line : `PMX1# ${line}`));
    expect(runAtOnce(parseSolution([...script, '@ advance 10s'].join('\n')), stage)).toBeUndefined();
    return attempt.evaluate();
  };
  const printedSince = (from: number) =>
    stage.world.output
      .slice(from)
      .map(({ text }) => text)
      .join('');
  return { lab, stage, attempt, answer, play, printedSince };
}

const rot = (disk: string, rest = 'count=400 seek=20 conv=notrunc') =>
  `dd if=/dev/urandom of=/root/${disk}.img bs=1M ${rest}`;
const RESTORE = 'cp /root/monday/accounts.dat /archive/';
const RESCRUB = 'zpool sync; zpool clear archive; zpool scrub -w archive';
const RAIDZ2 = 'zpool create -o ashift=12 z2 raidz2 /root/f{0..5}';
const STORAGE = 'pvesm add zfspool vmdata --pool tank';
const POWER_CUT = ['@ fault power-off PMX1', '@ fault power-on PMX1', '@ advance 2m'];

/** Lab, step, mistake, the ids of its warnings, and the commands that recover without a reset. */
const MISTAKES: [string, string, string[], string[], string[]?][] = [
  ['L0.1', 'pool', ['@ fault plug-disk PMX1 nvme1n1'], ['mended']],
  ['L0.1', 'mend', ['zpool detach tank nvme-B'], ['detached']],
  ['LAB-03', 'write', ['dd if=/dev/urandom of=/ztest/other bs=1M count=64'], []],
  ['LAB-03', 'rot', [rot('d0')], ['other-intact']],
  ['LAB-03', 'rot', [rot('d1', 'count=400 seek=20')], ['labels']],
  ['LAB-03', 'rot', [rot('d1', 'count=1 seek=480 conv=notrunc')], [], [rot('d1')]],
  ['LAB-03', 'rot', [`PMX2# ${rot('d1')}`], ['wrong-node'], [rot('d1')]],
  ['LAB-03', 'scrub', ['zpool scrub -w ztest; zpool clear ztest'], ['cleared']],
  ['LAB-03', 'clear', ['zpool detach ztest /root/d1.img'], ['mirror']],
  ['L4.4', 'safe', ['touch /tank/db.dump'], [], ['cp /srv/backup/db.dump /tank/']],
  ['L4.4', 'safe', ['mv /srv/backup/db.dump /tank/'], ['original']],
  ['L5.1', 'find', [RESTORE, RESCRUB], ['too-early']],
  ['L5.1', 'restore', [RESTORE, 'zpool clear archive'], [], [RESCRUB]],
  [
    'L5.1',
    'restore',
    ['cd /archive; rm accounts.dat; truncate -s 60M accounts.dat', RESCRUB],
    ['back'],
    [RESTORE],
  ],
  [
    'L5.1',
    'restore',
    ['cp /archive/*.dat /root/monday'],
    ['backup-lost'],
    [RESTORE.replace('monday', 'sunday'), RESCRUB],
  ],
  ['L5.2', 'sync', ['zfs set sync=always tank'], ['unchanged'], ['zfs set sync=standard tank/a']],
  ['L5.2', 'crash', ['echo ok >> /tank/b/log'], []],
  ['L5.2', 'crash', ['@ fault power-off PMX2'], ['cut']],
  ['L5.2', 'crash', ['@ advance 10s', ...POWER_CUT], ['loop-stopped']],
  ['LAB-04', 'snapshot', ['zfs create tank/demo; zfs snapshot tank/demo@one'], ['too-small']],
  [
    'LAB-04',
    'copy',
    ['zfs create ztest/demo'],
    ['target-exists'],
    ['zfs destroy -r ztest/demo', 'zfs send tank/demo@one | zfs recv ztest/demo'],
  ],
  ['LAB-04', 'change', ['zfs snapshot tank/demo@two'], ['too-early']],
  ['LAB-04', 'delta', ['zfs destroy tank/demo@two'], ['incremental']],
  [
    'L5.4',
    'compress',
    ['zfs snapshot data/logs@s; zfs set compression=on data/logs; zfs rewrite /data/logs/access.log'],
    ['snapshot'],
    ['zfs destroy data/logs@s'],
  ],
  [
    'L5.4',
    'limit',
    ['zfs set reservation=600M data/logs'],
    ['wrong-dataset'],
    ['zfs set reservation=none data/logs', 'zfs set reservation=600M data/db'],
  ],
  [
    'L5.4',
    'cache',
    ['PMX2# echo "options zfs zfs_arc_max=1073741824" > /etc/modprobe.d/zfs.conf'],
    ['next-boot'],
  ],
  ['LAB-05', 'pool', [RAIDZ2.replace('raidz2', 'raidz1')], ['other-layout'], ['zpool destroy z2', RAIDZ2]],
  ['LAB-05', 'pool', [RAIDZ2.replace('=12', '=9')], ['other-ashift'], ['zpool destroy z2', RAIDZ2]],
  ['LAB-05', 'pool', [RAIDZ2.replace('/root/f{0..5}', '/dev/sd{a..f}')], ['files']],
  ['LAB-05', 'small', ['zfs create -V 128M -b 8k z2/v8'], ['other-size']],
  ['LAB-05', 'small', ['zfs create -s -V 256M -b 8k z2/v8'], ['thin'], ['zfs set refreservation=auto z2/v8']],
  ['LAB-05', 'large', ['zfs create -V 256M -b 8k -o refreservation=260M z2/v16'], ['thin', 'small-blocks']],
  ['L6.2', 'snapshot', ['zfs set refreservation=none tank/vm-100-disk-0'], []],
  ['L6.2', 'snapshot', ['zfs destroy tank/vm-100-disk-0'], ['volume']],
  [
    'L6.2',
    'snapshot',
    ['zfs rollback tank/projects@before-move'],
    ['film-back'],
    ['rm /tank/projects/film.mov; zfs destroy tank/projects@before-move'],
  ],
  ['LAB-06', 'attach', ['zpool add -f r1 /root/f3'], ['added']],
  ['LAB-06', 'attach', ['zpool attach r1 raidz1-0 /root/f4'], ['other-disk']],
  ['LAB-06', 'rewrite', ['echo new > /r1/data'], ['data']],
  [
    'LAB-07',
    'remove',
    ['zpool detach m2 /root/f2'],
    ['detached'],
    ['zpool attach -w m2 /root/f3 /root/f2', 'zpool remove -w m2 mirror-1'],
  ],
  ['LAB-07', 'move', ['zpool destroy r1'], ['too-early']],
  [
    'LAB-07',
    'move',
    ['zfs create m2/r1; cp /r1/data /m2/r1; zpool export r1'],
    ['exported'],
    ['zpool import -d /root r1', 'zpool destroy r1'],
  ],
  [
    'L7.1',
    'pool',
    ['PMX2# zpool create data mirror sda sdb'],
    ['other-name'],
    ['PMX2# zpool export data; zpool import data tank'],
  ],
  [
    'L7.1',
    'pool',
    ['PMX2# zpool create tank sda sdb'],
    ['stripe'],
    ['PMX2# zpool destroy tank; zpool create tank mirror sda sdb'],
  ],
  [
    'L7.1',
    'storage',
    ['pvesm add dir vmdata --path /tank'],
    ['other-type'],
    ['pvesm remove vmdata', STORAGE],
  ],
  ['L7.1', 'storage', [`${STORAGE} --nodes PMX1`], ['one-node'], ['pvesm set vmdata --nodes PMX1,PMX2']],
];

it.each(MISTAKES)(
  '%s, %s: %j is not accepted and warns with %j',
  async (id, step, lines, warnings, wayOut) => {
    const { play } = await open(id, step);
    const state = play(...lines);
    expect([state.isReached, state.warnings.map((warning) => warning.id)]).toEqual([false, warnings]);
    if (wayOut) expect(play(...wayOut).isReached).toBe(true);
  },
);

describe.each([...new Set(MISTAKES.map(([id]) => id))])('%s', (id) => {
  it('prints every line that a step keeps in view', async () => {
    const { lab, stage, attempt, answer, printedSince } = await open(id);
    for (const { show } of lab.steps) {
      const from = stage.world.output.length;
      expect(attempt.solve()).toBeUndefined();
      for (const pattern of show) expect(printedSince(from)).toMatch(pattern);
      answer();
    }
  });
});

it.each([
  ['L4.4', 'down', 'PASSED', /test result: PASSED/],
  ['LAB-03', 'rot', 'No errors', /d1\.img +ONLINE +0 +0 +0/],
  ['LAB-03', 'scrub', 'CKSUM', /d1\.img +ONLINE +0 +0 +[1-9]/],
  ['L5.1', 'find', 'ONLINE (all disks work)', /state: ONLINE/],
  ['L5.2', 'crash', 'Only tank/a will lack the last few seconds.', /[1-7] \/tank\/a\/log\s+8 \/tank\/b\/log/],
  ['LAB-04', 'change', 'About the size of the second file', /estimated size is 4\.\d+M/],
  ['L5.4', 'compress', 'More than 100', /compressratio +1\d\d\.\d+x/],
  ['LAB-05', 'pool', 'Just under 6\u00a0GiB', /z2 +5\.\d+G/],
  ['LAB-05', 'small', 'About twice its size', /refreservation +5\d\dM/],
  ['L6.2', 'snapshot', 'A snapshot still contains the file.', /@before-move +300M/],
  ['LAB-07', 'move', 'There is not enough space.', /cannot remove raidz1-0: out of space/],
])('%s, %s: the prediction "%s" agrees with the output', async (id, step, right, output) => {
  const { stage, attempt, answer, printedSince } = await open(id, step);
  expect(attempt.evaluate().outcome).toBeUndefined();
  const from = stage.world.output.length;
  attempt.solve();
  answer();
  expect(printedSince(from)).toMatch(output);
  expect(attempt.history.finished.at(-1)?.outcome?.options.find((option) => option.right)?.text).toBe(right);
});

it('asks for the prediction of a step that has only questions', async () => {
  const { controller } = await openLab('L4.4');
  expect(controller.isPredicting).toBe(true);
  controller.predict('failed');
  expect([controller.isPredicting, controller.view.value.outcome]).toEqual([false, undefined]);
});
