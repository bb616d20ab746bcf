/** The attempt saved by a task's page contains everything that grading needs. */
import { describe, expect, it } from 'vitest';
import { runStatusOf, runWorkOf } from '#course/assignment/run-work.ts';
import { runSync } from '#course/base/task.ts';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { NO_HELP } from '#course/progress/help.ts';
import { runAtOnce } from '#course/script/run.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { TicketWork } from '#widgets/activities/drill/ticket-work.ts';
import { StepsStore, ticketStore } from '#widgets/activities/shared-exercise/saved-attempt.ts';
import { openScene } from '#widgets/workbench/scene/page-scenes.ts';
import { quickSave } from '#widgets/workbench/scene/quick-save.ts';
import { scriptTargetOf } from '#widgets/workbench/scene/script-target.ts';
import { grade, labTask, openDrill } from '../../../course/assignment/grading.ts';
import { SHARED_DRILL, SHARED_PAPER_LAB } from '../../../course/exercise/shared-files.ts';

import { ATTEMPT_KEY, fakeBrowser } from './task-page.ts';

const bound = (text: string) => bindStandalone(readStandaloneExercise(text).file, 'en', {});

describe('the work on a lab', () => {
  it.each(['LAB-02', 'L0.1'])('passes for %s, with a reload after each step', async (id) => {
    const lab = await loadExercise(id, 'de');
    const { store, visit, fields, work } = fakeBrowser();
    for (const _ of lab.steps) (await visit(lab)).finishStep();
    const asked = lab.steps.flatMap((step) => step.questions.map((one) => `${step.id}/${one.id}`));
    expect(asked.length).toBeGreaterThan(1);
    expect(Object.keys(work().answers)).toEqual(asked);
    expect(Object.keys(work().marks)).toEqual([...lab.steps.slice(1).map((step) => step.id), '_end']);
    expect(runStatusOf(fields())).toBe('done');
    const [whole, unanswered] = await grade(labTask(lab), work(), { ...work(), answers: {} });
    expect([whole.status, unanswered.status]).toEqual(['passed', 'cannot-tell']);
    expect(Object.keys(store.record.sections)).toEqual(['runs']);
    expect(Object.keys(store.record.sections.runs)).toEqual([ATTEMPT_KEY]);
  });

  it('keeps the help and drops the answers when the lab begins again', async () => {
    const lab = await loadExercise('LAB-02');
    const { visit, fields, work } = fakeBrowser();
    const page = await visit(lab);
    while (Object.keys(fields() ? work().answers : {}).length === 0) page.finishStep();
    page.controller.showHint();
    page.controller.countHelp('retries');
    await page.scene.reset();
    page.save();
    expect(work()).toMatchObject({ help: { ...NO_HELP, hints: 1, retries: 1, resets: 1 } });
    expect(work().answers).toEqual({});
    expect(runStatusOf(fields())).toBe('started');
  });

  it('passes for a paper exercise without a cluster', async () => {
    const paper = bound(SHARED_PAPER_LAB);
    const { attempt, work } = fakeBrowser();
    const steps = new StepsStore(attempt, paper);
    steps.report({
      kind: 'done',
      step: 'count',
      question: 'majority',
      answer: { kind: 'number', typed: '3' },
    });
    steps.write({ step: '_end' });
    expect(await grade({ kind: 'exercise', file: SHARED_PAPER_LAB }, work())).toMatchObject([
      { status: 'passed' },
    ]);
  });

  it('is handed in with its readable parts if it is damaged', () => {
    expect(runSync(runWorkOf({ run: '2-cut', help: '{"hints":2}', answers: '{"a":1}' }))).toEqual({
      answers: {},
      help: { ...NO_HELP, hints: 2 },
    });
  });
});

describe('the work on a drill', () => {
  it('is judged where a recorded drill was solved, and may include any job on offer', async () => {
    const { visit, work } = fakeBrowser();
    const page = await visit(bound(SHARED_DRILL));
    page.scene.apply({ kind: 'hardware.fault', fault: { kind: 'heal' } });
    page.finishStep();
    const { journal } = work();
    page.type('PMX1', 'pvecm expected 1');
    page.save();
    expect(work().journal.entries.length).toBeGreaterThan(journal.entries.length);
    expect(await grade({ kind: 'exercise', file: SHARED_DRILL }, work())).toMatchObject([
      { status: 'passed', harms: [] },
    ]);
  });

  it('ends at the closing of a ticket, and counts the debrief as help for the next attempt', async () => {
    const { task, incident } = await openDrill('space-2');
    const { store, attempt, fields, work } = fakeBrowser();
    const scene = openScene('drill', { scenario: incident.start, lang: 'en' });
    const ticket = new TicketWork(task.case, incident, scene, ticketStore(attempt));
    scene.onTakeBack((kind) => ticket.count(kind));
    await scene.wake();
    const save = () => ticket.fields() && ticket.write({ run: quickSave(scene), ...ticket.fields() });
    ticket.showHint();
    runAtOnce(incident.step.solution, scriptTargetOf(scene), { goals: incident.step.goals });
    ticket.close();
    save();
    const { journal } = work();
    expect(runStatusOf(fields())).toBe('started');
    ticket.answer(incident.cause.id);
    scene.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: incident.names.a } });
    save();
    expect(work().journal).toEqual(journal);
    expect(runStatusOf(fields())).toBe('done');
    expect(await grade(task, work())).toMatchObject([
      { status: 'passed', isCauseRight: true, help: { ...NO_HELP, hints: 1 } },
    ]);
    expect(Object.keys(store.record.sections)).toEqual(['runs']);
    await ticket.restart();
    expect(work()).toEqual({ answers: {}, help: { ...NO_HELP, hints: 1, solutions: 1, resets: 1 } });
  });
});
