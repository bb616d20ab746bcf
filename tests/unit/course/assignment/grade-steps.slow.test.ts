import { describe, expect, it } from 'vitest';
import { stepBaseline } from '#course/judge/step-baseline.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { openLab } from '../../labs/learner.ts';
import {
  grade,
  gradeClass,
  itemStates,
  labTask,
  play,
  recorder,
  statuses,
  truncateJournal,
} from './grading.ts';
import {
  customExercise,
  POWER_OFF_SCRIPT,
  POWER_ON_SCRIPT,
  powerOffStep,
  recoverStep,
  START_VM,
} from './own-exercise.ts';

const DAY_MS = 86_400_000;

const outage = customExercise([powerOffStep, recoverStep]);

describe('steps', () => {
  it('count in order, even if a goal held only for an instant', async () => {
    const results = await grade(
      outage.task,
      await play(outage.start, POWER_OFF_SCRIPT, POWER_ON_SCRIPT, START_VM),
      await play(outage.start, POWER_OFF_SCRIPT, POWER_ON_SCRIPT),
      await play(outage.start, START_VM),
      await play(outage.start, START_VM, POWER_OFF_SCRIPT),
    );
    expect(statuses(results)).toEqual(['passed', 'not-passed', 'not-passed', 'not-passed']);
    expect(itemStates(results[1])).toEqual({ 'off/down': 'met', 'back/up': 'met', 'back/vm': 'missed' });
    expect(itemStates(results[2])).toEqual({
      'off/down': 'missed',
      'back/up': 'unreached',
      'back/vm': 'unreached',
    });
  });

  it('stay finished, whatever follows', async () => {
    const work = await play(
      outage.start,
      POWER_OFF_SCRIPT,
      POWER_ON_SCRIPT,
      START_VM,
      '@ fault power-off PMX1',
    );
    work.journal.endMs += 90 * DAY_MS;
    expect(await grade(outage.task, work)).toMatchObject([{ status: 'passed', note: undefined }]);
  });

  it('detect a goal that holds only in the middle of a long wait', async () => {
    const { task, start } = customExercise([
      { ...powerOffStep, goals: [{ id: 'gone', not: { quorate: 'PMX1' } }] },
    ]);
    const work = await play(start, '@ advance 1h\nPMX2# reboot\n@ advance 1h');
    expect(statuses(await grade(task, work))).toEqual(['passed']);
  });

  it('detect a goal that is reached early in an endless wait', async () => {
    const { task, start } = customExercise([
      { ...powerOffStep, goals: [{ id: 'gone', not: { quorate: 'PMX1' } }] },
    ]);
    const { journal } = await play(start, POWER_OFF_SCRIPT);
    expect(statuses(await grade(task, { journal: { ...journal, endMs: 8e15 } }))).toEqual(['passed']);
  });

  it('do not count while a guard is broken', async () => {
    const { task, start } = customExercise([
      { ...powerOffStep, guards: [{ id: 'alive', 'host-up': 'PMX1' }] },
    ]);
    const [result] = await grade(task, await play(start, '@ fault power-off PMX1', POWER_OFF_SCRIPT));
    expect([result.status, itemStates(result)]).toEqual(['not-passed', { 'off/down': 'met' }]);
    expect(result.warnings).toEqual([{ id: 'alive', text: 'Not like that.' }]);
  });

  it('are reopened by an undo, as on the page', async () => {
    const learner = await openLab(outage.exercise);
    const { work } = recorder(learner);
    learner.solve();
    const before = work();
    learner.scene.undo();
    expect(learner.view().stepIndex).toBe(0);
    const results = await grade(outage.task, before, work());
    expect(results.map((result) => itemStates(result)['off/down'])).toEqual(['met', 'missed']);
  });

  it('ignore marks, help and results that a hand-in claims', async () => {
    const claims = {
      marks: { back: { position: 0, atMs: 0 }, _end: { position: 999, atMs: 1 } },
      isRead: true,
      status: 'passed',
      items: [],
    };
    const works = [
      await play(outage.start, POWER_OFF_SCRIPT, POWER_ON_SCRIPT, START_VM),
      await play(outage.start, POWER_OFF_SCRIPT),
    ];
    const edited = await grade(outage.task, ...works.map((work) => ({ ...work, ...claims })));
    expect(edited).toEqual(await grade(outage.task, ...works));
    expect(statuses(edited)).toEqual(['passed', 'not-passed']);
  });
});

describe('the setup of a step', () => {
  const corosync = { host: 'PMX1', unit: 'corosync' };
  const repair = {
    id: 'repair',
    setup: '@ advance 5s\nPMX1# systemctl stop corosync\n@ advance 1m',
    solution: 'PMX1# systemctl start corosync',
    goals: [{ id: 'runs', 'service-runs': corosync }],
  };

  it.each([[[powerOffStep, repair]], [[repair]]])(
    'must be in the journal, and be over before goals count',
    async (steps) => {
      const { task, exercise } = customExercise(steps);
      const learner = await openLab(exercise);
      const { work } = recorder(learner);
      if (steps.length > 1) learner.solve();
      const waiting = work();
      learner.type('PMX1', 'true');
      learner.controller.resetStep();
      learner.solve();
      expect(learner.view().stepIndex).toBe(steps.length);
      const { entries, endMs } = work().journal;
      const without = { entries: entries.filter(({ input }) => input.kind !== 'shell.request'), endMs };
      const results = await grade(task, work(), waiting, { journal: without });
      expect(statuses(results)).toEqual(['passed', 'not-passed', 'not-passed']);
      expect(results.map((result) => itemStates(result)['repair/runs'])).toEqual([
        'met',
        'missed',
        'unreached',
      ]);
      expect(results[2].items.filter(({ isMet }) => isMet)).toHaveLength(steps.length - 1);
    },
  );
});

describe('a question', () => {
  const options = { yes: { quorate: 'PMX1' }, no: { not: { quorate: 'PMX1' } } };
  const up = { ...recoverStep, goals: recoverStep.goals.slice(0, 1) };
  const { task, start } = customExercise([{ ...powerOffStep, questions: [{ id: 'quorum', options }] }, up]);
  const answered = (option: number, atMs?: number, position = 4) => ({
    answers: {
      'off/quorum': { answer: { kind: 'choice', chosen: [option] }, at: atMs && { position, atMs } },
    },
  });

  it('is graded against the cluster at the moment of its answer', async () => {
    const work = await play(start, POWER_OFF_SCRIPT, '@ advance 1m', POWER_ON_SCRIPT);
    const given = [answered(0, 7), answered(1, 7), answered(0, 50_001), answered(1, 50_001), {}];
    const results = await grade(task, ...given.map((answer) => ({ ...work, ...answer })));
    expect(statuses(results)).toEqual(['passed', 'not-passed', 'not-passed', 'passed', 'not-passed']);
    expect(itemStates(results[1])).toMatchObject({ 'off/quorum': 'missed', 'back/up': 'unreached' });
  });

  it('is checked at any moment of its step if the time of its answer is missing from the journal', async () => {
    const work = await play(start, POWER_OFF_SCRIPT, '@ advance 1m', POWER_ON_SCRIPT);
    const results = await grade(task, { ...work, ...answered(1) }, { ...work, ...answered(1, 9, 40) });
    expect(statuses(results)).toEqual(['passed', 'passed']);
  });

  it('does not count before the goals of its step', async () => {
    const [result] = await grade(task, { ...(await play(start, 'PMX1# true')), ...answered(0, 7) });
    expect(itemStates(result)).toMatchObject({ 'off/down': 'missed', 'off/quorum': 'unreached' });
  });
});

describe('a journal', async () => {
  const { journal } = await play(outage.start, POWER_OFF_SCRIPT, '@ advance 1m', POWER_ON_SCRIPT, START_VM);
  // The power-on is entry 4, after three logins and the power cut.
  const withPowerOn = (change: object) => ({
    journal: { ...journal, entries: journal.entries.with(4, { ...journal.entries[4], ...change }) },
  });

  it('passes nothing if it is empty or missing', async () => {
    const results = await grade(outage.task, { journal: truncateJournal(journal, 0) }, {});
    expect(statuses(results)).toEqual(['not-passed', 'not-begun']);
    expect(results.flatMap(({ items }) => items).map(({ isMet }) => isMet)).toEqual(Array(6).fill(false));
  });

  it.each([
    [truncateJournal(journal, 4), undefined],
    [
      { ...journal, endMs: 1000 },
      { reason: 'bad-input', position: 4 },
    ],
    [withPowerOn({ input: { kind: 'shell.line', text: 7 } }).journal, { reason: 'bad-input', position: 4 }],
    [withPowerOn({ input: { kind: 'constructor' } }).journal, { reason: 'bad-input', position: 4 }],
    [
      withPowerOn({ input: { kind: 'hardware.fault', fault: { kind: 'heal' } } }).journal,
      { reason: 'forbidden-input', position: 4 },
    ],
  ])('is graded up to its end or its first invalid input (%#)', async (broken, note) => {
    const [result] = await grade(outage.task, { journal: broken });
    expect(result).toMatchObject({ status: 'not-passed', note });
    expect(itemStates(result)).toEqual({ 'off/down': 'met', 'back/up': 'missed', 'back/vm': 'missed' });
  });

  it.each(
    ['__proto__', 'constructor'].flatMap((name) => [
      { kind: 'shell.resize', session: name, columns: 80, rows: 24 },
      { kind: 'hardware.fault', fault: { kind: 'power-on', host: name } },
      { kind: 'guests.kill', host: name, vmid: '100' },
    ]),
  )('cannot pollute prototypes or the next hand-in through a reserved name (%#)', async (input) => {
    expect(await grade(outage.task, withPowerOn({ input }), { journal })).toMatchObject([
      { status: 'not-passed', note: { reason: 'bad-input', position: 4 } },
      { status: 'passed' },
    ]);
    expect([...Object.keys(Object.prototype), ...Object.keys(Object)]).toEqual([]);
  });

  it('ends where its times go backwards', async () => {
    const entries = journal.entries.with(5, { ...journal.entries[5], atMs: 1 });
    const [result] = await grade(outage.task, { journal: { ...journal, entries } });
    expect(result).toMatchObject({ status: 'not-passed', note: { reason: 'bad-input', position: 5 } });
  });

  it.each([
    ['true', 90],
    ['while true; do :; done', 1],
  ])('cannot be judged if `%s` is followed by %d days', async (text, days) => {
    const entries = [
      ...truncateJournal(journal, 4).entries,
      { atMs: 0, input: { kind: 'shell.line', session: 'PMX1', text } },
    ];
    const [result] = await grade(outage.task, { journal: { entries, endMs: days * DAY_MS } });
    expect(result).toMatchObject({ status: 'cannot-tell', note: { reason: 'too-long', position: 5 } });
    expect(itemStates(result)['off/down']).toBe('met');
  });
});

describe('a built-in lab', () => {
  it('is replayed from the Start of the assignment, and an error does not affect the other tasks', async () => {
    const lab = await loadExercise('LAB-02');
    const learner = await openLab(lab);
    const { answer, work } = recorder(learner);
    for (const _ of lab.steps) {
      learner.solve();
      answer();
    }
    const tasks = [
      { ...labTask(lab), start: { ...lab.start, setup: [{ lab: lab.id, revision: 99 }] } },
      { ...labTask(lab), lab: 'LAB-99' },
      labTask(lab),
    ];
    const parts = await gradeClass(tasks, [{ t1: work(), t2: work(), t3: work() }]);
    expect(parts.map(({ result }) => [result.task, result.status, result.note?.reason])).toEqual([
      ['t1', 'cannot-tell', 'error'],
      ['t2', 'cannot-tell', 'unknown-task'],
      ['t3', 'passed', undefined],
    ]);
  });
});

describe('a custom drill', () => {
  const setup = 'PMX1# qm create 100\nPMX1# qm start 100\nPMX2# systemctl stop corosync\n@ advance 1m';
  const drill = (solution: string, kind = 'drill') =>
    customExercise([{ id: 'fix', solution, goals: [{ id: 'quorum', quorate: 'PMX1' }] }], {
      kind,
      start: { cluster: 'pair', setup },
    });
  const FORCE = 'PMX1# pvecm expected 1\n@ advance 10s';
  const RESTART = 'PMX2# systemctl start corosync\n@ advance 30s';

  it.each(['drill', 'exam'])('is not passed with harm for the kind %s', async (kind) => {
    const { task, start } = drill(RESTART, kind);
    const results = await grade(
      task,
      await play(start, RESTART),
      await play(start, FORCE),
      await play(start),
    );
    expect(results.map(({ status, harms }) => [status, harms.map(({ id }) => id)])).toEqual([
      ['passed', []],
      ['not-passed', ['forced-quorum']],
      ['not-passed', []],
    ]);
  });

  it.each([
    { kind: 'hardware.fault', fault: { kind: 'kill-unit', host: 'PMX1', unit: 'corosync' } },
    { kind: 'guests.kill', host: 'PMX1', vmid: '100' },
  ])('stops at $kind, which only the picture of a lab can send', async (input) => {
    const { task, start } = drill(RESTART);
    const { journal } = await play(start, RESTART);
    const entries = [{ atMs: 0, input }, ...journal.entries];
    expect(await grade(task, { journal: { ...journal, entries } })).toMatchObject([
      { status: 'not-passed', note: { reason: 'forbidden-input', position: 0 } },
    ]);
  });

  it('yields to the page regularly while its solution is played', async () => {
    const { exercise, start } = drill(`${RESTART}\n@ advance 10m`);
    const run = await loadSimulation(start);
    const pauses = [...stepBaseline(exercise, run.world, {}).sample()];
    expect(pauses.length).toBeGreaterThanOrEqual(600_000 / 5000);
  });

  it('does not count harm that its own solution causes', async () => {
    const { task, start } = drill(FORCE);
    expect(await grade(task, await play(start, FORCE))).toMatchObject([{ status: 'passed', harms: [] }]);
  });
});
