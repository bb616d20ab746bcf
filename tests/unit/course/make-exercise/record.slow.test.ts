import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { checkExercise } from '#cli/exercise/check.ts';
import { marksWithin } from '#course/make-exercise/marks.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { PAIR, SCENARIOS } from './scenarios.ts';
import { check, click, fault, fileOf, line, MARK, record, sentences, type, wait } from './trainer.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-make-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The goal that is suggested for the first step. */
const SUGGESTED = {
  service: '`pveproxy` is running on PMX1',
  quorum: 'PMX1 has quorum',
  qdevice: 'PMX1 has the vote of the QDevice',
  disk: 'Pool `tank` on PMX1 is `ONLINE`',
  replication: 'The last replication of VM 100 succeeded',
  failingReplication: 'PMX2 has a pool `tank`',
  ha: 'VM 100 is an HA resource',
  failover: 'VM 100 responds on PMX2',
  migration: 'VM 100 responds on PMX2',
  twoClicks: 'VM 100 does not respond',
  snapshot: 'The snapshot `tank/vm-100-disk-0@before-update` exists on PMX1',
  rollback: '`tank/data` on PMX1 has `compression=zstd`',
  editor: '`/etc/hosts` on PMX1 contains `10.0.0.9 bücher # {x}:`',
  hereDocument: '`/root/note` exists on PMX1',
  interrupted: 'PMX1 has 1 connected Corosync link',
  typedAhead: '`pveproxy` is not running on PMX1',
  reboot: '`pveproxy` is not running on PMX2',
  join: 'PMX2 has quorum',
  crashedGuest: 'contains `memory: 1024`',
  cable: 'Corosync connects PMX1 and PMX2 over at least two networks',
  fullPool: 'Replication is disabled for VM 100',
  afterFencing: '`corosync` starts when PMX1 boots',
  rateLimit: 'contains `rate 10`',
  osd: 'Ceph reports `HEALTH_OK` on PMX1',
  newGuest: '200.conf` exists on PMX1',
  otherHost: 'PMX1 has no quorum',
  afterDemo: 'PMX1 and PMX2 are online and form one working cluster',
};

describe('a recorded exercise', () => {
  it.each(Object.keys(SCENARIOS))('%s: has a fitting goal and passes `exercise check`', async (name) => {
    const recorded = await record(...SCENARIOS[name]);
    expect(recorded.differs).toBe(false);
    expect(sentences(recorded.steps[0])[0]).toContain(SUGGESTED[name]);
    const path = join(folder, `${name}.exercise.yaml`);
    writeFileSync(path, fileOf(recorded));
    expect(await checkExercise(path)).toEqual([]);
  });

  it('drops idle time, and marks a failed setup command as allowed to fail', async () => {
    const { start, steps } = await record(...SCENARIOS.service);
    expect(start.setup).toBe('PMX1# systemctl stop pveproxy\n? PMX1# ls /missing\n');
    expect(steps[0].solution).toBe('PMX1# systemctl start pveproxy\n');
  });

  it('keeps a wait that the setup needs', async () => {
    const { start } = await record(
      DUAL_NODE,
      fault('power-off PMX1'),
      wait(400),
      MARK,
      fault('power-on PMX1'),
    );
    expect(Number(/@ advance (\d+)s/.exec(start.setup)[1])).toBeGreaterThan(120);
  });
});

describe('the usual mistakes', () => {
  it('no start is marked', async () => {
    expect(await record(PAIR, type('PMX1', 'systemctl stop pveproxy'))).toEqual({ problem: 'empty' });
  });

  it.each([
    ['only looks', 'pvecm status'],
    ['does what was true at the start', 'systemctl start pveproxy'],
    ['takes its own change back', 'systemctl stop pveproxy; systemctl start pveproxy'],
  ])('a solution that %s has no goal', async (_, command) => {
    const { steps } = await record(PAIR, MARK, type('PMX1', command));
    expect(steps[0].offers).toEqual([]);
  });

  it('a goal reached by waiting alone is marked, and refused by the check', async () => {
    const recorded = await record(DUAL_NODE, fault('power-off PMX1'), MARK, type('PMX2', 'uptime', 400));
    expect(sentences(recorded.steps[0])).toContain('VM 100 responds (waiting)');
    const { problems } = await check(fileOf(recorded, { goals: [[recorded.steps[0].offers[0].check]] }));
    expect(problems).toMatchObject([{ cause: 'too-easy', step: 1 }]);
  });

  it('the check distinguishes a goal that is already true from one that is never reached', async () => {
    const recorded = await record(...SCENARIOS.service);
    const causeWith = async (goal) => (await check(fileOf(recorded, { goals: [[goal]] }))).problems[0].cause;
    expect(await causeWith({ quorate: 'PMX1' })).toBe('too-easy');
    expect(await causeWith({ 'powered-off': 'PMX1' })).toBe('solution');
    expect(await causeWith({ quorate: 'PMX9' })).toBe('other');
  });

  it.each([
    ['unfinished', [line('PMX1', 'nano /etc/hosts')]],
    ['long-line', [line('PMX1', `echo ${'x'.repeat(9000)}`), wait(1)]],
    ['picture-only', [{ kind: 'guests.kill', host: 'PMX1', vmid: '100' }]],
    ['busy-click', [type('PMX1', 'ssh PMX2'), click('PMX1', 'systemctl stop pveproxy'), wait(5)]],
  ])('a solution that no script can repeat is refused as %s', async (problem, actions) => {
    expect(await record(DUAL_NODE, MARK, ...actions)).toEqual({ problem, host: 'PMX1', step: 1 });
  });

  it('an undo removes the later marks', () => {
    const marks = [
      { position: 1, afterMs: 10 },
      { position: 2, afterMs: 30 },
    ];
    expect(marksWithin(marks, { entries: [{}, {}], startMs: 100, endMs: 130 })).toEqual(marks);
    expect(marksWithin(marks, { entries: [{}], startMs: 100, endMs: 130 })).toEqual([marks[0]]);
    expect(marksWithin(marks, { entries: [{}, {}], startMs: 100, endMs: 105 })).toEqual([]);
  });
});
