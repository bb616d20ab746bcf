/** Grading gives the page's verdict for every drill, and for clicked labs. `labs/from-hints` grades every typed lab. */
import { expect, it } from 'vitest';
import { openClickLab } from '../../labs/click-learner.ts';
import { openLab } from '../../labs/learner.ts';
import {
  expectGradedAsShown,
  grade,
  labTask,
  openDrill,
  play,
  recorder,
  statuses,
  tickets,
  truncateJournal,
} from './grading.ts';

const isFinished = ({ controller, view }) => view().stepIndex === controller.lab.steps.length;

/** Hands in after each step, and compares the finished steps with those of the page. */
async function expectAgreement(learner, takeStep: () => void) {
  const { lab } = learner.controller;
  const { answer, work } = recorder(learner);
  const handedIn = [{ work: work(), shown: learner.view().stepIndex }];
  for (const [index] of lab.steps.entries()) {
    if (learner.view().stepIndex > index) continue;
    learner.goOn();
    if (learner.controller.isPredicting) learner.controller.predict('');
    takeStep();
    answer();
    handedIn.push({ work: work(), shown: learner.view().stepIndex });
  }
  expect(isFinished(learner)).toBe(true);
  await expectGradedAsShown(lab, handedIn);
}

it('credits a copy that was handed in at once, when zfs send took no time', async () => {
  const learner = await openLab('LAB-11');
  const { lab } = learner.controller;
  const { answer, work } = recorder(learner);
  const rescue = lab.steps.findIndex(({ id }) => id === 'rescue');
  learner.stage.world.shell.hasInstantStreams = true;
  while (learner.view().stepIndex <= rescue) {
    learner.goOn();
    if (learner.controller.isPredicting) learner.controller.predict('');
    learner.solve();
    answer();
  }
  const [{ items, note }] = await grade(labTask(lab), work());
  expect(note).toBeUndefined();
  expect(items.find(({ id }) => id === 'rescue/saved')?.isMet).toBe(true);
});

it.each(['first-hour', 'LAB-09'])('%s agrees with the page for clicked work', async (id) => {
  const learner = await openClickLab(id);
  await expectAgreement(learner, learner.follow);
});

it('agrees with the page after "Do it for me"', async () => {
  const learner = await openClickLab('LAB-01');
  await expectAgreement(learner, () => learner.doIt());
});

it.each(tickets.flatMap(({ drills }) => drills))(
  '%s is passed by its solution, and its trap does harm',
  async (id) => {
    const { task, incident } = await openDrill(id);
    const { start, step, trap } = incident;
    const solution = await play(
      start,
      step.solution,
      [{ kind: 'until', conditions: step.goals }],
      '@ advance 3m',
    );
    const { entries } = solution.journal;
    const logins = start.cluster.hosts.length;
    const half = { journal: truncateJournal(solution.journal, logins + ((entries.length - logins) >> 1)) };
    const [solved, ...others] = await grade(
      task,
      solution,
      await play(start, trap.script, '@ advance 3m'),
      half,
      await play(start),
    );
    expect(solved).toMatchObject({ status: 'passed', harms: [], note: undefined });
    expect(solved.items.filter(({ isMet, text }) => !isMet || /[{}]/.test(text))).toEqual([]);
    expect(others[0].harms.map((harm) => harm.id)).toContain(trap.harm);
    expect(statuses(others.slice(1))).toEqual(['not-passed', 'not-passed']);
  },
);
