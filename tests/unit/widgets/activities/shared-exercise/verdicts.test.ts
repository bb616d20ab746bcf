/** However the learner gets there, grading agrees with what the page of the task shows. */
import { describe, expect, it } from 'vitest';
import { runStatusOf } from '#course/assignment/run-work.ts';
import { runAsync } from '#course/base/task.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { gradeOwnWork } from '#widgets/activities/shared-exercise/own-verdict.ts';
import { grade } from '../../../course/assignment/grading.ts';
import {
  customExercise,
  POWER_OFF_SCRIPT,
  powerOffStep,
  recoverStep,
} from '../../../course/assignment/own-exercise.ts';
import { fakeBrowser } from './task-page.ts';

const options = { yes: { quorate: 'PMX1' }, no: { not: { quorate: 'PMX1' } } };
const up = { ...recoverStep, goals: recoverStep.goals.slice(0, 1) };
const POWER_OFF = { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } };

async function open(steps: readonly object[], more: object = {}) {
  const { task, exercise } = customExercise(steps, more);
  const { visit, fields, work } = fakeBrowser();
  const page = await visit(exercise);
  return {
    ...page,
    answer(id: string) {
      const question = page.view().questions.find((one) => one.id === id);
      page.controller.settle(id, rightAnswer(question, 'en'));
    },
    async handIn() {
      page.save();
      const [result] = await grade(task, work());
      return { ...result, shown: runStatusOf(fields()) };
    },
  };
}

const PASSED = { shown: 'done', status: 'passed', note: undefined };
const OPEN = { shown: 'started', status: 'not-passed', note: undefined };

describe('an answer', () => {
  const asking = { ...powerOffStep, questions: ['first', 'second'].map((id) => ({ id, options })) };

  it('counts when it comes long after the goals, and the right one has changed', async () => {
    const page = await open([asking]);
    page.scene.apply(POWER_OFF);
    page.answer('first');
    page.scene.advance(3_600_007);
    page.answer('second');
    expect(await page.handIn()).toMatchObject(PASSED);
  });

  it('is required again after an undo to before it was given', async () => {
    const page = await open([asking]);
    page.scene.apply(POWER_OFF);
    page.scene.advance(60_000);
    page.answer('first');
    page.scene.undo();
    page.scene.apply(POWER_OFF);
    page.answer('second');
    expect(await page.handIn()).toMatchObject(OPEN);
    page.answer('first');
    expect(await page.handIn()).toMatchObject(PASSED);
  });

  it('counts when it is given while the timeline shows an earlier step', async () => {
    const lost = { ...powerOffStep, goals: [{ id: 'lost', not: { quorate: 'PMX1' } }] };
    const page = await open([lost, { id: 'look', questions: [{ id: 'quorum', options }] }]);
    page.solve();
    page.scene.rewindTo(page.scene.startMs.peek() + 7);
    page.answer('quorum');
    page.scene.returnToPresent();
    expect(await page.handIn()).toMatchObject(PASSED);
  });
});

describe('a step', () => {
  it('that was reset, or rewound and done differently, passes', async () => {
    const page = await open([powerOffStep, up]);
    page.solve();
    page.type('PMX1', 'poweroff');
    page.controller.resetStep();
    page.scene.advance(2000);
    page.type('PMX1', 'poweroff');
    page.scene.rewindTo(page.scene.startMs.peek() + 1000);
    page.solve();
    expect(await page.handIn()).toMatchObject({ ...PASSED, help: { resets: 1 } });
  });

  it('that needs nothing but waiting passes', async () => {
    const wait = { id: 'wait', solution: '@ advance 1m', goals: [{ id: 'lost', not: { quorate: 'PMX1' } }] };
    const page = await open([wait], { start: { cluster: 'pair', setup: POWER_OFF_SCRIPT } });
    expect(page.view().stepIndex).toBe(0);
    page.controller.clock.wait();
    page.untilPaused();
    expect(await page.handIn()).toMatchObject(PASSED);
  });

  it('whose setup only waits passes', async () => {
    const page = await open([
      powerOffStep,
      { id: 'look', setup: '@ advance 1h', questions: [{ id: 'q', options }] },
    ]);
    page.solve();
    page.answer('q');
    expect(await page.handIn()).toMatchObject(PASSED);
  });

  it('gets its setup again when the learner rewinds to before it and types', async () => {
    const repair = {
      id: 'repair',
      setup: '@ advance 5s\nPMX1# systemctl stop corosync\n@ advance 1m',
      solution: 'PMX1# systemctl start corosync',
      goals: [{ id: 'runs', 'service-runs': { host: 'PMX1', unit: 'corosync' } }],
    };
    const page = await open([repair]);
    page.scene.rewindTo(page.scene.startMs.peek() + 1000);
    page.type('PMX1', 'true');
    expect(await page.handIn()).toMatchObject(OPEN);
    page.solve();
    expect(await page.handIn()).toMatchObject(PASSED);
  });
});

it.each([
  ['PMX2', 'systemctl start corosync', 0],
  ['PMX1', 'pvecm expected 1', 1],
])('a drill with steps shows the harm that grading finds after %s# %s', async (host, line, count) => {
  const fix = {
    id: 'fix',
    solution: 'PMX2# systemctl start corosync',
    goals: [{ id: 'q', quorate: 'PMX1' }],
  };
  const start = { cluster: 'pair', setup: 'PMX2# systemctl stop corosync\n@ advance 1m' };
  const page = await open([fix], { kind: 'drill', start });
  page.type(host, line);
  const result = await page.handIn();
  const { lab } = page.controller;
  expect(result).toMatchObject({ shown: 'done', status: count ? 'not-passed' : 'passed' });
  expect(result.harms).toHaveLength(count);
  const { status, harms } = await runAsync(gradeOwnWork(lab, lab.start, page.steps.finished));
  expect(result).toMatchObject({ status, harms });
});
