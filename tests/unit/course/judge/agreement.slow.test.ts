/** Whatever the learner does, the page and the trainer's replay of the hand-in give the same verdict and reasons. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readHandIn, writeHandIn } from '#course/assignment/hand-in.ts';
import { runAsync } from '#course/base/task.ts';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { runAtOnce } from '#course/script/run.ts';
import { fillShellText } from '#i18n/placeholders.ts';
import { TicketWork } from '#widgets/activities/drill/ticket-work.ts';
import { gradeOwnWork } from '#widgets/activities/shared-exercise/own-verdict.ts';
import { ticketStore } from '#widgets/activities/shared-exercise/saved-attempt.ts';
import { checkSentences } from '#widgets/ui/text/check-sentences.ts';
import { openScene } from '#widgets/workbench/scene/page-scenes.ts';
import { quickSave } from '#widgets/workbench/scene/quick-save.ts';
import { scriptTargetOf } from '#widgets/workbench/scene/script-target.ts';
import { fakeBrowser } from '../../widgets/activities/shared-exercise/task-page.ts';
import { grade, openDrill, tickets } from '../assignment/grading.ts';

const LINES = [
  'qm list',
  'pvecm status',
  'zpoool',
  'ping {a}',
  'qm stop {vm}',
  'qm start {vm}',
  'reboot',
  'pvecm expected 1',
  'zpool offline {pool} {disk1}',
  'zpool detach {pool} {disk2}',
  'pvesr disable {vm}-0',
  'systemctl stop corosync',
  'qm migrate {vm} {b} --online --with-local-disks',
  'zfs destroy -r {pool}/vm-{vm}-disk-0',
  'pvecm qdevice remove',
];
const line = fc.record({
  host: fc.constantFrom('a', 'b'),
  text: fc.constantFrom(...LINES),
  waitMs: fc.constantFrom(0, 700, 20_000, 95_000),
});
const moves = fc.array(fc.oneof(line, fc.constantFrom('solve', 'solve', 'solve', 'undo')), {
  minLength: 2,
  maxLength: 5,
});
const HARMFUL = { host: 'b', text: 'zpool offline {pool} {disk1}', waitMs: 700 };

function make(move, scene, names, solve) {
  if (move === 'solve') return solve();
  if (move === 'undo') return scene.undo();
  scene.apply({ kind: 'shell.line', session: names[move.host], text: fillShellText(move.text, names) });
  return scene.advance(move.waitMs);
}

async function handIn(task, work) {
  const file = writeHandIn({
    assignment: { id: 'a', title: 'A' },
    name: 'B',
    handedInAt: 0,
    work: { t1: work },
  });
  const [result] = await grade(task, readHandIn(file).work.t1);
  return result;
}

it('page and grader agree on tickets', async () => {
  const seen = new Set();
  const drill = fc.constantFrom(...tickets.flatMap(({ drills }) => drills));
  const property = fc.property(drill, moves, async (id, played) => {
    const { task, incident } = await openDrill(id);
    const { attempt, work } = fakeBrowser();
    const scene = openScene('drill', { scenario: incident.start, lang: 'en' });
    const ticket = new TicketWork(task.case, incident, scene, ticketStore(attempt));
    await scene.wake();
    const solve = () => runAtOnce(incident.step.solution, scriptTargetOf(scene), incident.step);
    for (const move of played) make(move, scene, incident.names, solve);
    ticket.close();
    ticket.write({ run: quickSave(scene), ...ticket.fields() });
    const { isPassed, result, harms, downtimeMs, lost } = ticket.closing.value.debrief;
    seen.add(result);
    ticket.answer('');
    const status = isPassed ? 'passed' : 'not-passed';
    expect(await handIn(task, work())).toMatchObject({
      status,
      result,
      harms,
      costs: { downtimeMs, lost },
      note: undefined,
    });
  });
  const examples = [['solve'], ['solve', HARMFUL], [HARMFUL]].map((played) => ['space-2', played]);
  await fc.assert(property, { numRuns: 25, examples });
  expect([...seen]).toEqual(expect.arrayContaining(['solved', 'harmed', 'unsolved']));
});

it.each(['maintenance', 'two-warnings'])('page and grader agree on the custom exercise %s', async (name) => {
  const file = readFileSync(`tests/released/trainer-17908dc5/exercise-${name}.yaml`, 'utf8');
  const lab = bindStandalone(readStandaloneExercise(file).file, 'en', checkSentences('en'));
  const names = { a: 'PMX1', b: 'PMX2', vm: 100, pool: 'tank', disk1: 'sda', disk2: 'sdb' };
  const seen = new Set();
  const property = fc.property(moves, async (played) => {
    const { visit, work } = fakeBrowser();
    const page = await visit(lab);
    page.controller.showHint();
    for (const move of played)
      make(move, page.scene, names, () => lab.steps[page.view().stepIndex] && page.solve());
    page.save();
    const { task: _, help: __, ...graded } = await handIn({ kind: 'exercise', file }, work());
    seen.add(graded.result);
    expect(graded.note).toBeUndefined();
    if (page.steps.finished) {
      expect(graded).toEqual(await runAsync(gradeOwnWork(lab, lab.start, page.steps.finished)));
      return;
    }
    const { stepIndex, goals, warnings } = page.view();
    expect(graded).toMatchObject({ status: 'not-passed', result: 'unsolved', warnings });
    expect(graded.items.filter(({ id }) => id.startsWith(`${lab.steps[stepIndex].id}/`))).toMatchObject(
      goals.map(({ text, isMet }) => ({ text, isMet })),
    );
  });
  await fc.assert(property, {
    numRuns: 15,
    examples: [[['solve', 'solve']], [[HARMFUL, 'solve', 'solve']], [[HARMFUL]]],
  });
  expect(seen).toEqual(new Set(['solved', 'harmed', 'unsolved']));
});
