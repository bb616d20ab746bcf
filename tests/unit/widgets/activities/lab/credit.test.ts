import { expect, it } from 'vitest';
import { labStatus, withLabEvent } from '#course/exercise/credit.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { type Learner, openLab } from '../../../labs/learner.ts';

const lab = await loadExercise('LAB-02');

/** A browser with its own record. */
function browser(stored = EMPTY_PROGRESS) {
  let record = stored;
  return {
    status: () => labStatus(record, lab.id),
    open: (link?) =>
      openLab(lab, link, undefined, (event) => {
        record = withLabEvent(record, lab, event, 1);
      }),
  };
}

function solve(learner: Learner, from: number, to = lab.steps.length): void {
  for (let step = from; step < to; step++) {
    learner.solve();
    learner.answer();
  }
  expect(learner.view().stepIndex).toBe(to);
}

it('counts a lab that was finished in two sittings, and notes the help', async () => {
  const { open, status } = browser();
  const first = await open();
  solve(first, 0, 2);
  expect(status()).toBe('started');
  const second = await open(first.link());
  second.controller.showHint();
  solve(second, 2);
  expect(status()).toBe('helped');
  solve(await open(), 0);
  expect(status()).toBe('helped');
});

const look = (learner) => learner.type('PMX1', 'hostname');

it.each([
  [
    'unaided',
    'a prediction and a look at the past',
    ({ controller, scene }) => [
      controller.predict('x'),
      scene.rewindTo(scene.startMs.value),
      scene.returnToPresent(),
    ],
  ],
  ['unaided', 'an undo', ({ scene }) => scene.undo()],
  ['unaided', 'a reset of the step', ({ controller }) => controller.resetStep()],
  ['unaided', 'a reset of the lab', ({ scene }) => scene.reset()],
  ['unaided', 'a wrong answer', ({ controller }) => controller.countHelp('retries')],
  [
    'helped',
    'a shown answer and a reset',
    ({ controller, scene }) => [controller.revealAnswer(), scene.reset()][1],
  ],
  [
    'unaided',
    'continuing from the past',
    (learner) => [
      learner.scene.advance(1000),
      look(learner),
      learner.scene.rewindTo(learner.scene.startMs.value),
      look(learner),
    ],
  ],
])('calls a lab %s after %s', async (verdict, _, act) => {
  const { open, status } = browser();
  const learner = await open();
  look(learner);
  await act(learner);
  solve(learner, 0);
  expect(status()).toBe(verdict);
});

it('judges the results of earlier releases by their hints and solutions', async () => {
  const statusOf = (help: object) =>
    browser(
      withEntry(EMPTY_PROGRESS, 'labs', lab.id, { finishedAt: 1, hints: 0, solutions: 0, ...help }, 1),
    ).status();
  expect(statusOf({})).toBe('unaided');
  expect(statusOf({ undos: 2, resets: 1, retries: 3 })).toBe('unaided');
  expect(statusOf({ hints: 1, undos: 0, resets: 0, retries: 0 })).toBe('helped');
  const { open, status } = browser(
    withEntry(EMPTY_PROGRESS, 'runs', `lab:${lab.id}`, { done: '', hints: '0', solutions: '0' }, 1),
  );
  solve(await open(), 0);
  expect(status()).toBe('unaided');
});

it('gives no credit for a link to a finished lab, whatever step it names', async () => {
  const other = await browser().open();
  solve(other, 0);
  for (const step of ['0', '3', '4', '9']) {
    const { open, status } = browser();
    await open({ ...other.link(), step });
    expect(status()).toBe('new');
  }
});

it('does not count a lab whose questions were skipped by editing the link', () => {
  const outline = { id: lab.id, steps: [{ id: 'one', questions: [{ id: 'why' }] }] };
  const record = withLabEvent(EMPTY_PROGRESS, outline, { kind: 'done', step: 'one' }, 1);
  expect(labStatus(record, lab.id)).toBe('started');
  expect(
    labStatus(withLabEvent(record, outline, { kind: 'done', step: 'one', question: 'why' }, 1), lab.id),
  ).toBe('unaided');
});
