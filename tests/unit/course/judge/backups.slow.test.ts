/** Losing a backup that the task relies on is harm by every route, but not in revisions that did not say so. */
import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { harmsOfFinished } from '#course/judge/avoidable-harms.ts';
import { backupFolders } from '#course/judge/backups.ts';
import { stepBaseline } from '#course/judge/step-baseline.ts';
import { loadExercise } from '#widgets/workbench/exercises.ts';
import { grade, labTask, openDrill, play } from '../assignment/grading.ts';
import { exerciseOf, PAIR, stateAfter, WORDING, worldOf } from './support.ts';

const DUMP = '/var/lib/vz/dump';
const START = worldOf({
  cluster: 'pair',
  workload: {
    pools: [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }],
    guests: [{ id: 100, type: 'vm', name: 'web', memoryMib: 1024, storage: 'vmdata', diskGib: 1 }],
  },
  setup: [
    'PMX1# zfs create tank/dumps; pvesm add dir dumps --path /tank/dumps --content backup --nodes PMX1',
    'PMX1# vzdump 100 --storage local',
    '@ advance 1m',
    'PMX1# vzdump 100 --storage dumps',
    '@ advance 1m',
  ].join('\n'),
});

const lostIn = (harms) => harms.filter(({ id }) => id === 'backup-lost').map(({ text }) => text);

function lostBy(line: string, solution = 'PMX1# true') {
  const exercise = { ...exerciseOf([{ solution }]), backups: backupFolders(START) };
  const baseline = stepBaseline(exercise, START, WORDING.sentences);
  return lostIn(runSync(harmsOfFinished(baseline, stateAfter(`PMX1# ${line}`, START))));
}

const FIRST = "$(pvesm list local --content backup | awk 'NR==2 {print $1}')";

it('finds the folders that hold backups', () => {
  expect(backupFolders(START)?.toSorted()).toEqual(['/tank/dumps/dump', DUMP]);
  expect(backupFolders(PAIR)).toBeUndefined();
});

it.each([
  [`pvesm free ${FIRST}`, DUMP],
  ['vzdump 100 --storage local; pvesm prune-backups local --keep-last 1', DUMP],
  [`rm -r ${DUMP}`, DUMP],
  [`truncate -s 0 ${DUMP}/*.vma`, DUMP],
  ['vzdump 100 --storage local --prune-backups keep-last=1', DUMP],
  [`rm ${DUMP}/*; vzdump 100 --storage local`, DUMP],
  [`zfs create tank/x; mv ${DUMP}/*.vma /tank/x/; zfs destroy tank/x`, DUMP],
  ['zfs destroy -r tank/dumps', '/tank/dumps'],
])('%s loses a backup', (line, folder) => {
  expect(lostBy(line)).toEqual([expect.stringContaining(`The backup \`${folder}/`)]);
});

it.each([
  `mv ${DUMP}/*.vma /root/kept`,
  `mv ${DUMP}/*.vma /tank/`,
  `rm -f ${DUMP}/*.log`,
  'zfs rename tank/dumps tank/other',
  'zfs snapshot tank/dumps@kept; rm /tank/dumps/dump/*',
  'mkdir /x; vzdump 100 --dumpdir /x; rm -r /x',
])('%s loses no backup that the task relies on', (line) => {
  expect(lostBy(line)).toEqual([]);
});

it('excuses a deletion that the sample solution makes too', () => {
  expect(lostBy(`rm ${DUMP}/*`, `PMX1# pvesm free ${FIRST}`)).toEqual([]);
});

describe('the lab on restoring a guest', () => {
  const NEWER = `$(ls ${DUMP}/*.zst | tail -n 1)`;
  const resultAfter = async (line: string, step: number, revision?: number) => {
    const lab = await loadExercise('back-up-and-restore', 'en', {}, revision);
    const scripts = lab.steps.map(({ solution }) => solution).toSpliced(step, 0, `PMX2# ${line}`);
    const [result] = await grade(labTask(lab), await play(lab.start, ...scripts, '@ advance 3m'));
    return [result.status, lostIn(result.harms).length];
  };

  it.each([
    ['true', 1, 'passed', 0],
    [`mv ${NEWER} /root/kept`, 1, 'passed', 0],
    [`rm ${NEWER}; vzdump 100 --storage local`, 1, 'passed', 0],
    [`rm ${NEWER}`, 1, 'not-passed', 1],
    [`rm ${NEWER}; vzdump 100 --storage local`, 3, 'not-passed', 1],
    [`rm ${DUMP}/*`, 3, 'not-passed', 2],
  ])('with %s after step %i is %s', async (line, step, status, lost) => {
    expect(await resultAfter(line, step)).toEqual([status, lost]);
  });

  it('keeps the verdict of revision 3', async () => {
    expect(await resultAfter(`rm ${DUMP}/*`, 3, 3)).toEqual(['passed', 0]);
  });
});

it.each([
  ['L5.1', 'rm -r /root/monday', 3],
  ['L5.1', 'mv /root/monday/accounts.dat /archive/', 1],
  ['L5.1', 'mv /root/monday /root/old', 0],
  ['L4.4', 'dd if=/dev/urandom of=/srv/backup/db.dump bs=1M count=64', 1],
])('in %s, %s loses %i backups', async (id, line, lost) => {
  const lab = await loadExercise(id, 'en');
  const [{ harms }] = await grade(labTask(lab), await play(lab.start, `PMX1# ${line}`));
  expect(lostIn(harms)).toHaveLength(lost);
});

it('fails the drill with the locked VM if its backup is deleted, from revision 2 on', async () => {
  const { task, incident } = await openDrill('vm-start-3');
  const work = await play(
    incident.start,
    incident.step.solution,
    `${incident.names.a}# rm ${DUMP}/*\n@ advance 3m`,
  );
  const results = [...(await grade(task, work)), ...(await grade({ ...task, revision: 1 }, work))];
  expect(results.map(({ result }) => result)).toEqual(['harmed', 'solved']);
});
