import { describe, expect, it } from 'vitest';
import {
  type Attempt,
  continuePractical,
  readAttempts,
  startAttempt,
  startPractical,
  submitPractical,
  withAttempt,
} from '#course/exam/attempt.ts';
import { isPracticalPassed, practicalStart, TASKS } from '#course/exam/tasks.ts';
import { playStep } from '#course/exercise/play.ts';
import { EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { candidate } from './candidate.ts';
import { compiledExam } from './solution.ts';

/** An attempt whose practical part is open, as it comes back from the learner record. */
function openAttempt(seed: number): Attempt {
  const written = { ...startAttempt([], seed, 0), clock: undefined, written: { finishedAt: 0, missed: [] } };
  const attempt = startPractical(written, seed, 0);
  return { ...attempt, practical: { seed, run: 'saved', reports: { downtimeS: '1', lostS: '2' } } };
}

const stored = (attempt: Attempt) => readAttempts(withAttempt(EMPTY_PROGRESS, attempt, 0))[0];

describe('the practical part', () => {
  it('has the graded tasks and the same Start as the exam exercise', () => {
    expect(compiledExam.steps.map(({ id }) => id)).toEqual(TASKS);
    expect(practicalStart(4)).toEqual({ ...compiledExam.start, seed: 5, isExam: true });
  });

  it.each([1, 2, 7])('has all tasks met at once after their solutions, with seed %i', (seed) => {
    const { tasks, stage, open } = candidate(seed);
    for (const task of tasks) expect(playStep(task, stage), task.id).toBeUndefined();
    expect(open()).toEqual([]);
  });

  it('does not accept a QDevice on one of the nodes', () => {
    const { solveUntil, type, print, wait, open } = candidate(1);
    solveUntil('qdevice');
    type('PMX2', 'apt install -y corosync-qnetd corosync-qdevice');
    type('PMX1', 'apt install -y corosync-qdevice', 'pvecm qdevice setup 192.0.2.12\n@ answer "yes/no" yes');
    wait(60);
    expect(print('PMX1', 'pvecm status')).toMatch(/Total votes: +3/);
    expect(open()).toContain('qdevice');
  });

  it('does not count a failover onto an empty volume', () => {
    const { solveUntil, type, print, wait, power, open, pool, vmid } = candidate(1);
    solveUntil('replication');
    type('PMX2', `zfs create -s -V 16G ${pool}/vm-${vmid}-disk-0`);
    type('PMX1', `ha-manager add vm:${vmid} --state started`);
    wait(120);
    power('power-off', 'PMX1');
    wait(600);
    expect(print('PMX2', `qm status ${vmid}`)).toContain('running');
    expect(open()).toEqual(expect.arrayContaining(['failover', 'master-failover']));
  });

  it('starts with nothing done, and waiting does not help', () => {
    const { wait, open, passes } = candidate(1);
    wait(3600);
    expect([open(), passes('0', '0')]).toEqual([TASKS, false]);
  });

  it.each([1, 2, 3])('can be solved in full with seed %i', (seed) => {
    const { build, open, power, type, wait, last, passes, pool, vmid } = candidate(seed);
    const disk = `${pool}/vm-${vmid}-disk-0`;
    build();
    expect(open()).toEqual(['failover', 'master-failover', 'rescue']);
    expect(passes('0', '0')).toBe(false);
    power('power-off', 'PMX1');
    const first = last();
    type('PMX2', `pvesr disable ${vmid}-0`);
    power('power-on', 'PMX1');
    expect(open()).toContain('rescue');
    type('PMX1', `zfs snapshot ${disk}@rescue`, `zfs send ${disk}@rescue | zfs recv ${pool}/rescue`);
    type('PMX2', `pvesr enable ${vmid}-0`);
    wait(400);
    // PMX2 is the master now. Fail whichever node covers the case (master or not) that the first failover did not.
    if (first.wasMaster) type('PMX2', `ha-manager migrate vm:${vmid} PMX1`);
    wait(400);
    const host = first.wasMaster ? 'PMX1' : 'PMX2';
    power('power-off', host);
    power('power-on', host, 2000);
    expect(open()).toEqual([]);
    const { downtimeS, lostS } = last();
    expect(passes(`${downtimeS + 4.9}`.replace('.', ','), `${lostS} s`)).toBe(true);
    expect([passes(`${downtimeS + 6}`, `${lostS}`), passes(`${downtimeS}`, `${lostS + 3}`)]).toEqual([
      false,
      false,
    ]);
  });

  it('is passed with one failover timed in the picture, once the node is back', () => {
    const { build, power, print, wait, stage, open, passes } = candidate(4);
    const epoch = (line: string) => Number(/\d{10}/.exec(print('PMX2', line))?.[0]);
    const isRunning = () =>
      clusterView(stage.world, 'en', true).nodes[1]?.guests.some(({ status }) => status === 'running');
    build();
    const cut = epoch('date +%s');
    power('power-off', 'PMX1', 1);
    for (let second = 0; second < 400 && !isRunning(); second++) wait(1);
    const downtime = epoch('date +%s') - cut;
    const lost = cut - epoch('zfs list -t snapshot');
    expect(print('PMX2', 'explain')).toContain('on zeuge: cat /var/log/client.log');
    expect(print('PMX2', 'explain --all')).not.toMatch(/\d+ s/);
    expect(passes(downtime, lost)).toBe(false);
    power('power-on', 'PMX1', 2000);
    expect([open().length, passes(downtime, lost)]).toEqual([2, true]);
  });

  it('counts data loss from the first write if the replica is older, and accepts the snapshot too', () => {
    const { solveUntil, type, wait, power, readLog, measure, grade, stage, vmid } = candidate(8);
    solveUntil('failover');
    type('PMX1', `pvesr run --id ${vmid}-0`, `pvesr disable ${vmid}-0`);
    wait(160);
    const atRisk = clusterView(stage.world, 'en').summary?.counters.find(({ id }) => id === 'unreplicated');
    power('power-off', 'PMX1');
    const firstAnswer = /(\d+) \d+ UP +on PMX1/.exec(readLog())?.[1];
    expect(readLog()).toContain(`${vmid} data lost since ${firstAnswer}`);
    const { downtimeS, lostS } = measure('PMX1');
    const verdicts = [lostS, lostS + 20, lostS + 40].map((typed) => grade(downtimeS, typed).isRight.lostS);
    expect(verdicts).toEqual([true, false, true]);
    expect(Math.abs(Number(atRisk?.ms) / 1000 - lostS)).toBeLessThanOrEqual(1);
  });

  it('keeps the client log on zeuge, where it can be found but not changed', () => {
    const { build, print, readLog } = candidate(2);
    build();
    const before = readLog();
    expect(print('zeuge', 'ls /var/log')).toContain('client.log');
    expect(print('zeuge', 'tail -n 1 /var/log/client.log')).toContain('UP   on PMX1');
    expect(print('zeuge', 'rm -f /var/log/client.log')).toContain('Operation not permitted');
    expect(print('zeuge', 'echo x > /var/log/client.log')).toContain('Permission denied');
    expect(print('PMX1', 'cat /var/log/client.log')).toContain('No such file');
    expect(readLog()).toBe(before);
  });

  it('explains a wrong figure, and then grades only a new failover on the same cluster', () => {
    const { build, power, wait, measure, grade, minutes } = candidate(4);
    build();
    power('power-off', 'PMX1');
    power('power-on', 'PMX1', 2000);
    const { downtimeS, lostS, cutS } = measure('PMX1');
    const mistakes = (downtime: number | string, lost: number | string) =>
      Object.values(grade(downtime, lost).mistakes ?? {});
    expect(mistakes(downtimeS - 40, minutes * 60)).toEqual(['withoutBoot', 'interval']);
    expect(mistakes(downtimeS + lostS, downtimeS + lostS)).toEqual(['wholeGap', 'wholeGap']);
    expect(mistakes(lostS, downtimeS)).toEqual(['swapped', 'swapped']);
    expect(mistakes(cutS, '')).toEqual(['timestamp', 'noDuration']);
    expect(mistakes(9000, lostS - 10)).toEqual(['tooHigh', 'tooLow']);

    const failed = stored(submitPractical(openAttempt(4), grade(downtimeS - 40, lostS)));
    expect(failed.practical?.result).toMatchObject({
      times: { lostFromS: cutS - lostS, cutS, startedS: cutS + downtimeS - 40, backS: cutS + downtimeS },
      mistakes: { downtimeS: 'withoutBoot' },
    });
    const reopened = stored(continuePractical(failed, 0));
    const { run, reports, revealedUntilS } = reopened.practical ?? {};
    expect([run, reports, reopened.clock?.usedMs]).toEqual(['saved', { downtimeS: '', lostS: '2' }, 0]);
    const retyped = grade(downtimeS, lostS, revealedUntilS);
    expect(isPracticalPassed(retyped)).toBe(false);
    expect(continuePractical(submitPractical(reopened, retyped), 0).practical).toMatchObject({
      revealedUntilS,
    });

    wait(17);
    power('power-off', 'PMX2');
    power('power-on', 'PMX2', 2000);
    expect(grade(downtimeS, lostS, revealedUntilS).mistakes?.lostS).toBe('earlierFailover');
    const second = measure('PMX2');
    const passed = submitPractical(reopened, grade(second.downtimeS, second.lostS, revealedUntilS));
    expect(isPracticalPassed(passed.practical?.result)).toBe(true);
    expect(passed.practical?.result?.measured).toEqual({ downtimeS: second.downtimeS, lostS });
  });

  it('keeps right figures when only tasks were missing', () => {
    const result = { finishedAt: 0, met: [], isRight: { downtimeS: true, lostS: true } };
    const times = { lostFromS: 1, cutS: 3, startedS: 3, backS: 4 };
    const reopened = continuePractical(submitPractical(openAttempt(1), { ...result, times }), 0);
    expect(reopened.practical).toMatchObject({ ...openAttempt(1).practical, result: undefined });
    expect(reopened.practical?.revealedUntilS).toBeUndefined();
  });

  it('does not count a migration or a short power cut as a failover, or a late copy as a rescue', () => {
    const { build, power, type, wait, open, last, pool, vmid } = candidate(5);
    build();
    power('power-off', 'PMX1', 1);
    power('power-on', 'PMX1');
    type('PMX1', `ha-manager migrate vm:${vmid} PMX2`);
    wait(415);
    expect(last()).toBeUndefined();
    power('power-off', 'PMX2');
    power('power-on', 'PMX2', 2000);
    const disk = `${pool}/vm-${vmid}-disk-0`;
    type('PMX2', `zfs snapshot ${disk}@late`, `zfs send ${disk}@late | zfs recv ${pool}/late`);
    expect([last() !== undefined, open().includes('rescue')]).toEqual([true, true]);
  });

  it('does not count a copy that was cut off as a rescue', () => {
    const { build, power, type, open, pool, vmid } = candidate(5);
    const disk = `${pool}/vm-${vmid}-disk-0`;
    build();
    power('power-off', 'PMX1');
    type('PMX2', `pvesr disable ${vmid}-0`);
    power('power-on', 'PMX1');
    type('PMX1', `zfs snapshot ${disk}@rescue`, `zfs send ${disk}@rescue | zfs recv ${pool}/rescue`);
    expect(open()).not.toContain('rescue');
    type('PMX1', `zfs set volsize=1G ${pool}/rescue`);
    expect(open()).toContain('rescue');
  });

  it('notices a slow schedule, a disabled job and a mirror without redundancy', () => {
    const { build, type, open, pool, vmid } = candidate(6);
    build();
    type('PMX1', `pvesr update ${vmid}-0 --schedule '*/15'`);
    expect(open()).toContain('replication');
    for (const schedule of ['1,2', 'mon..fri */1', '0..11:*/1']) {
      type(
        'PMX1',
        `pvesr update ${vmid}-0 --schedule '*/1'`,
        `pvesr update ${vmid}-0 --schedule '${schedule}'`,
      );
      expect(open(), schedule).toContain('replication');
    }
    type('PMX1', `pvesr update ${vmid}-0 --schedule '*/1'`);
    expect(open()).not.toContain('replication');
    type('PMX1', `pvesr disable ${vmid}-0`, `zpool detach ${pool} /dev/disk/by-id/nvme-B`);
    expect(open().slice(0, 2)).toEqual(['pools', 'replication']);
  });
});
