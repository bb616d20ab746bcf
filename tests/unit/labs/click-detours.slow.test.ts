/** Tests the help in Click mode when the learner deviates from the solution. */
import { describe, expect, it } from 'vitest';
import { tabOf } from '#course/web-interface/browser.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { openClickLab } from './click-learner.ts';

const CREATE = { host: 'PMX1', resource: 'datacenter', page: 'cluster', action: 'cluster.create' } as const;

/** LAB-10 at its third step, with PMX1 isolated by its cables. */
async function openUnplugged() {
  const learner = await openClickLab('LAB-10');
  learner.solve();
  learner.controller.predict('');
  for (const { name } of learner.stage.world.hardware.hosts.PMX1.nics)
    learner.press({ kind: 'unplug', host: 'PMX1', nic: name });
  expect(learner.follow()).toEqual(['Select “Let time run”.']);
  learner.controller.predict('');
  expect(learner.view().stepIndex).toBe(2);
  return learner;
}

describe('a node that was unplugged in the picture', () => {
  it.each([
    ['the button', (learner) => learner.follow()],
    ['“Do it for me”', (learner) => learner.doIt()],
  ])('is reconnected by %s', async (_, reconnect) => {
    const learner = await openUnplugged();
    learner.doIt();
    learner.answer();
    reconnect(learner);
    expect(
      learner.controller.lab.steps[3].goals.map(({ isMet }) => isMet(learner.stage.world)),
    ).not.toContain(false);
  });
});

describe('Show me where', () => {
  it('refers to the advice first, until the step is reset', async () => {
    const { click, clicks, controller, marker, sentence } = await openClickLab('LAB-01');
    clicks.showWhere();
    click({ ...CREATE, host: 'PMX2', values: { clustername: 'office' } });
    expect([sentence(), marker.value]).toEqual([
      expect.stringContaining('First follow the advice'),
      undefined,
    ]);
    controller.resetStep();
    expect(sentence()).toBe('Open the browser tab of PMX1.');
  });

  it('accepts any valid cluster name, and opens the page on request', async () => {
    const { clicks, make, sentence, browser } = await openClickLab('LAB-01');
    make({ kind: 'tab', host: 'PMX2' });
    clicks.showWhere();
    clicks.openPage();
    expect([browser().front, tabOf(browser(), 'PMX1').dialog]).toEqual(['PMX1', undefined]);
    expect(sentence()).toBe('Select “Create Cluster”.');
    make({ kind: 'button', action: CREATE.action });
    make({ kind: 'field', name: 'clustername', value: 'my cluster' });
    expect(sentence()).toContain('Cluster Name');
    make({ kind: 'field', name: 'clustername', value: 'prod' });
    expect(sentence()).toContain('Link 1');
  });

  it('accepts the node’s System Log for the log of a service', async () => {
    const learner = await openUnplugged();
    learner.click({ host: 'PMX2', resource: 'node/PMX2', page: 'syslog' });
    expect(learner.follow()).toEqual(['Select “Let time run”.']);
    expect(learner.sentence()).toContain('enter your answer');
  });
});

it('explains a wrong password until the next attempt', async () => {
  const learner = await openClickLab('LAB-01');
  learner.solve();
  const [copy, join] = learner.clicks.moves.map(({ click }) => click);
  learner.click(copy);
  learner.click({ ...join, values: { ...join.values, password: 'wrong' } });
  expect(learner.clicks.failure.value).toContain('the password was wrong');
  learner.follow();
  expect([learner.view().stepIndex, learner.clicks.failure.value]).toEqual([2, undefined]);
});

it.each(['de', 'en'] as const)('leaves the commands out of a task that needs no Shell (%s)', async (lang) => {
  const lab = await loadExercise('LAB-10', lang);
  expect((await openClickLab(lab)).clicks.task).toMatch(/^[^`]*(higher one|die höhere)\.$/);
  expect((await openClickLab(lab, { mode: 'type' })).clicks.task).toBe(lab.steps[0].task);
});
