import { expect, it } from 'vitest';
import { lab } from '../../../../../labs/lose-quorum/lab.ts';
import { labStatus, withLabEvent } from '../../../../../src/course/exercise/credit.ts';
import { EMPTY_RECORD } from '../../../../../src/course/record/record.ts';
import { type Learner, openLab } from '../../../labs/learner.ts';

/** A browser with its own record. */
function browser() {
  let record = EMPTY_RECORD;
  return {
    status: () => labStatus(record, lab.id),
    open: (link?) =>
      openLab(lab, link, undefined, (event) => {
        record = withLabEvent(record, lab, event, 1);
      }),
  };
}

function solve(learner: Learner, from: number, to = lab.steps.length): void {
  for (const { faults = [], commands } of lab.steps.slice(from, to)) {
    for (const fault of faults) learner.press(fault);
    for (const { on, line, answers } of commands) learner.type(on, line, answers);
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
  second.guide.showHint();
  solve(second, 2);
  expect(status()).toBe('finished');
  solve(await open(), 0);
  expect(status()).toBe('unaided');
});

it('gives nothing for a link to a finished lab, whatever step it names', async () => {
  const other = await browser().open();
  solve(other, 0);
  for (const step of ['0', '3', '4', '9']) {
    const { open, status } = browser();
    await open({ ...other.link(), step });
    expect(status()).toBe('new');
  }
});

it.each([{ step: '1' }, { answered: lab.steps[0].questions.map(({ id }) => id).join('~') }])(
  'does not count a lab in which a question was skipped with %j',
  async (edit) => {
    const { open, status } = browser();
    const first = await open();
    first.press({ kind: 'power-off', host: 'PMX2' });
    solve(await open({ ...first.link(), ...edit }), 1);
    expect(status()).toBe('started');
  },
);
