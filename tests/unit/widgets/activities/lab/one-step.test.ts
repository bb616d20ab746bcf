import { describe, expect, it, vi } from 'vitest';
import { tabOf } from '#course/web-interface/browser.ts';
import { nextHelp, stepButtons } from '#widgets/activities/lab/next-move.ts';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { openClickLab } from '../../../labs/click-learner.ts';
import { openLab } from '../../../labs/learner.ts';

const open = (id, mode = 'click') => openClickLab(id, { mode, goesOn: false });
const reopen = (learner) => openLab(learner.controller.lab, learner.link(), undefined, undefined, false);
const position = ({ view }) => [view().openIndex, view().stepIndex];

/** Solves the lab up to step `id` and stops at its result. */
function finish(learner, id) {
  for (const step of learner.controller.lab.steps) {
    learner.solve();
    if (learner.controller.question) learner.answer();
    if (step.id === id) return;
    learner.controller.next();
  }
}

describe('a result', () => {
  it('stays until Next, also after a reload', async () => {
    const learner = await open('LAB-01');
    learner.solve();
    expect([position(learner), learner.controller.step]).toEqual([[0, 1], undefined]);
    expect(position(await reopen(learner))).toEqual([0, 1]);
    learner.controller.next();
    learner.controller.next();
    expect(position(await reopen(learner))).toEqual([1, 1]);
  });

  it('is replaced by its task after an undo', async () => {
    const learner = await open('LAB-01');
    learner.solve();
    learner.scene.undo();
    expect(position(learner)).toEqual([0, 0]);
  });

  it('is shown for each step that the learner did ahead', async () => {
    const learner = await open('LAB-01');
    learner.solve();
    learner.solve();
    learner.controller.next();
    expect(position(learner)).toEqual([1, 2]);
  });

  it('holds back the next fault, whatever is typed meanwhile', async () => {
    const learner = await open('first-hour');
    finish(learner, 'power-on');
    const sshRuns = ({ stage, controller }) => controller.lab.steps.at(-1).goals[0].isMet(stage.world);
    for (const line of ['hostname', 'uptime', 'date']) learner.type('PMX1', line);
    for (const one of [learner, await reopen(learner)]) {
      const ask = vi.fn().mockResolvedValueOnce(false).mockResolvedValueOnce(true);
      one.scene.guard.ask = ask;
      const next = () => {
        one.controller.next();
        return yieldToPage();
      };
      await next();
      expect([sshRuns(one), one.controller.step]).toEqual([true, undefined]);
      await next();
      expect(ask.mock.calls).toEqual([['experiments'], ['experiments']]);
      expect([sshRuns(one), one.controller.step.id]).toEqual([false, 'find']);
    }
  });
});

describe('the view', () => {
  it('stays on the task viewer until Next, and then switches to where the next step happens', async () => {
    const learner = await open('LAB-01');
    finish(learner, 'create');
    learner.controller.next();
    learner.follow();
    expect(learner.browser().front).toBe('PMX2');
    expect(tabOf(learner.browser(), 'PMX2').task).toContain('clusterjoin');
    learner.controller.next();
    expect([learner.browser().front, learner.terminals.active.value]).toEqual([undefined, 'PMX1']);
    expect(tabOf(learner.browser(), 'PMX2').task).toBeUndefined();
  });

  it.each(['click', 'type'])('shows the picture for a step that is watched, in mode %s', async (mode) => {
    const learner = await open('LAB-10', mode);
    const { controller, clicks, stage } = learner;
    const front = () => learner.browser().front ?? controller.paneSwitcher.front.value.pane;
    const primary = () =>
      stepButtons(controller, controller.step, clicks, { world: stage.world, isPaused: true }).primary;
    finish(learner, 'arm');
    controller.next();
    controller.predict('');
    expect([front(), primary()]).toEqual(['cluster', controller.step.buttons[0]]);
    controller.inject(controller.step.buttons[0].fault);
    expect(primary()).toBe('wait');
    learner.make({ kind: 'tab', host: 'PMX2' });
    controller.wait();
    learner.untilPaused();
    expect([front(), position(learner)]).toEqual(['cluster', [1, 2]]);
  });
});

describe('the moves on offer', () => {
  const buttons = ({ controller, clicks, stage }, situation = {}) =>
    stepButtons(controller, controller.step, clicks, { world: stage.world, isPaused: true, ...situation });

  async function openAfter(lab, id, mode = 'click') {
    const learner = await open(lab, mode);
    finish(learner, id);
    learner.controller.next();
    return learner;
  }

  it('are only Reset after a mistake in "Build a cluster", and then the fault again', async () => {
    const learner = await openAfter('first-hour', 'join');
    const { controller } = learner;
    const [fault] = controller.step.buttons;
    controller.predict('');
    controller.inject({ ...fault.fault, host: 'PMX1' });
    learner.untilPaused();
    expect(buttons(learner)).toEqual({ primary: 'reset', moves: ['reset'] });
    controller.resetStep();
    expect(buttons(learner)).toEqual({ primary: fault, moves: [fault] });
  });

  it.each([
    ['LAB-01', 'pvecm create demo'],
    ['LAB-06', 'zpool add -f r1 /root/f3'],
  ])('are only Reset after a mistake in %s, which waiting cannot undo', async (lab, line) => {
    const learner = await open(lab, 'type');
    learner.type('PMX1', line);
    expect(buttons(learner)).toEqual({ primary: undefined, moves: ['reset'] });
  });

  it.each([
    ['LAB-06', 'zpool add r1 /root/f3'],
    ['LAB-06', 'zpool attach r1 /root/f0 /root/f3'],
    ['L1.2', 'qm migrate 100 PMX2 --online'],
  ])('leave out Wait in %s after the refused `%s`, and the clock stops with it', async (lab, line) => {
    const learner = await open(lab, 'type');
    const beforeMs = learner.scene.nowMs.value;
    learner.type('PMX1', line);
    expect(buttons(learner).moves).toEqual([]);
    expect(learner.scene.nowMs.value - beforeMs).toBeLessThan(5000);
  });

  it('leave out Wait after only looking, and keep it once something is under way', async () => {
    const learner = await open('L1.2', 'type');
    learner.type('PMX1', 'qm list');
    expect(buttons(learner).moves).toEqual([]);
    learner.type('PMX1', 'ha-manager add vm:100');
    learner.type('PMX1', 'qm start 999');
    expect(buttons(learner).moves).toEqual(['wait']);
  });

  it('begin with the fault that is due', async () => {
    const learner = await openAfter('L9.1', 'patience');
    const [first, second] = learner.controller.step.buttons;
    learner.controller.predict('');
    expect(buttons(learner).moves).toEqual([first, second]);
    learner.controller.inject(first.fault);
    expect(buttons(learner).moves).toEqual([second, 'wait']);
  });

  it.each(['click', 'type'])('leave out Wait after a typo in "Build a cluster", in mode %s', async (mode) => {
    const learner = await openAfter('first-hour', 'start', mode);
    learner.type('zeuge', 'apt install -y corosync-qnet');
    expect(buttons(learner).moves).toEqual([]);
    expect(buttons(learner, { marked: 'lab-wait' }).moves).toEqual(['wait']);
  });
});

describe('Help', () => {
  it('goes from the hints to showing where, and then to doing it', async () => {
    const { controller, clicks } = await open('LAB-01');
    const offers = [
      () => {},
      () => controller.showHint(),
      () => clicks.showWhere(),
      () => clicks.doIt(false),
      () => clicks.stop(),
    ].map((take) => {
      take();
      return nextHelp(controller, clicks, 1);
    });
    expect(offers).toEqual(['hint', 'where', 'do', 'stop', 'do']);
  });

  it('does not ask to close the window of a task that was undone', async () => {
    const { clicks, follow, scene, sentence } = await open('LAB-01');
    follow();
    scene.undo();
    clicks.showWhere();
    expect(sentence()).toBe('Select “Create Cluster”.');
  });

  it('redoes a step that went wrong', async () => {
    const { controller, type } = await open('LAB-01', 'type');
    expect(nextHelp(controller, undefined, 0)).toBe('do');
    type('PMX1', 'pvecm create demo');
    expect(nextHelp(controller, undefined, 0)).toBe('redo');
  });

  it('ends by revealing the answer, which counts as a solution and must still be entered', async () => {
    const { controller, clicks, doIt, help, view } = await open('L1.4', 'type');
    controller.predict('');
    doIt();
    expect(nextHelp(controller, clicks, 0)).toBe('answer');
    controller.revealAnswer();
    expect([nextHelp(controller, clicks, 0), help(), view().settled]).toEqual([
      undefined,
      ['solutions', 'solutions'],
      [],
    ]);
  });
});
