import { describe, expect, it } from 'vitest';
import { labStatus, withLabEvent } from '#course/exercise/credit.ts';
import { EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { tabOf } from '#course/web-interface/browser.ts';
import { hintsOf } from '#widgets/activities/lab/click/ClickMode.tsx';
import { openClickLab } from './click-learner.ts';

const CLUSTER = { host: 'PMX1', resource: 'datacenter', page: 'cluster', action: 'cluster.create' } as const;
const LINKS = { link0: '10.10.10.11', link1: '10.10.20.11' };

/** Types the steps before `stepId`, and skips its prediction. */
async function openAt(id: string, stepId: string) {
  const learner = await openClickLab(id);
  const index = learner.controller.lab.steps.findIndex((step) => step.id === stepId);
  for (let solved = 0; solved < index; solved++) {
    learner.solve();
    learner.answer();
  }
  expect(learner.view().stepIndex).toBe(index);
  if (learner.controller.isPredicting) learner.controller.predict('');
  return learner;
}

describe('the active tab', () => {
  it('is the web interface of the step’s node, or the terminal if the step has only Shell moves', async () => {
    expect((await openClickLab('L1.4')).browser().front).toBe('PMX2');
    const { browser, terminals } = await openClickLab('LAB-08');
    expect([browser().front, terminals.active.value]).toEqual([undefined, 'zeuge']);
  });

  it('changes after a prediction, when the learner is in the guide', async () => {
    const learner = await openClickLab('LAB-02');
    learner.make({ kind: 'tab', host: 'PMX1' });
    learner.controller.predict('refuses');
    expect(learner.browser().front).toBe('PMX2');
  });
});

describe('the hints', () => {
  async function firstHints(id: string) {
    const { controller, scene, clicks } = await openClickLab(id);
    const [step] = controller.lab.steps;
    return { written: step.hints, shown: hintsOf(step, { lang: 'en', controller, scene, clicks }) };
  }

  it('end with the full click path instead of the command', async () => {
    const { written, shown } = await firstHints('LAB-01');
    expect(shown).toMatchObject([written[0], { props: { detail: 'all' } }]);
  });

  it('stay as written in a step that has only Shell moves, whose task shows the commands', async () => {
    const { written, shown } = await firstHints('LAB-08');
    expect(shown).toEqual(written);
  });
});

describe('a request sent from a dialog', () => {
  it('passes LAB-01 with any name and both links, without counting as help', async () => {
    const learner = await openClickLab('LAB-01');
    learner.click({ ...CLUSTER, values: { clustername: 'office', ...LINKS } });
    expect([learner.view().stepIndex, learner.help()]).toEqual([1, []]);
  });

  it('gets advice on adding the second link in the dialog if it has only one', async () => {
    const learner = await openClickLab('LAB-01');
    learner.click({ ...CLUSTER, values: { clustername: 'office' } });
    expect(learner.warnings()).toEqual([expect.stringContaining('“Add” provides link 1')]);
    learner.controller.resetStep();
    learner.click({ ...CLUSTER, values: { clustername: 'office', ...LINKS } });
    expect(learner.view().stepIndex).toBe(1);
  });

  it('passes L7.1 with “Add Storage” left ticked, and gets advice for sharing that storage', async () => {
    const learner = await openClickLab('L7.1');
    const { click } = learner.clicks.moves.findLast((move) => move.click?.action === 'zfs.create');
    learner.click({ ...click, values: { ...click.values, add_storage: '1', compression: 'zstd' } });
    expect([learner.view().stepIndex, learner.warnings()]).toEqual([1, []]);
    const storage = { host: 'PMX1', resource: 'datacenter', page: 'storage', row: 'tank' } as const;
    learner.click({ ...storage, action: 'storage.edit', values: { nodes: 'PMX1,PMX2' } });
    expect(learner.warnings()).toEqual([expect.stringContaining('needs the ID vmdata')]);
    learner.clicks.showAnyway();
    learner.follow();
    expect(learner.view().stepIndex).toBe(2);
  });

  it('passes LAB-09 with a job that has another id', async () => {
    const learner = await openClickLab('LAB-09');
    learner.type('PMX1', "pvesr create-local-job 100-1 PMX2 --schedule '*/5'");
    learner.controller.predict('');
    learner.follow();
    learner.answer();
    learner.doIt();
    expect(learner.view().stepIndex).toBe(3);
  });
});

describe('Show me where', () => {
  it('names each gesture with the labels of the dialog', async () => {
    const learner = await openClickLab('LAB-01');
    expect(learner.follow()).toEqual([
      'Select “Cluster” in the menu.',
      'Select “Create Cluster”.',
      'In “Cluster Name”, enter `pve-cluster`.',
      'Select “Add” to get the field “Link 1”.',
      'Select “Create”.',
    ]);
    expect([learner.marker.value, learner.clicks.activity.value]).toEqual([undefined, undefined]);
  });

  it('continues after the moves that were typed or clicked before', async () => {
    const learner = await openClickLab('LAB-10');
    learner.type('PMX2', 'ha-manager add vm:100');
    learner.clicks.showWhere();
    expect(learner.sentence()).toBe('Select “Affinity Rules” in the menu.');
  });

  it('opens the terminal for a Shell move, and accepts the hosts in any order', async () => {
    const learner = await openAt('LAB-08', 'vote');
    learner.type('PMX2', 'apt install -y corosync-qdevice');
    learner.make({ kind: 'tab', host: 'PMX2' });
    learner.clicks.showWhere();
    expect([learner.browser().front, learner.terminals.active.value]).toEqual([undefined, 'PMX1']);
    expect(learner.follow().filter((sentence) => sentence.includes('PMX2'))).toEqual([]);
    expect(learner.view().stepIndex).toBe(2);
  });

  it('points at the button of a fault, and then at the clock', async () => {
    const learner = await openAt('LAB-10', 'isolate');
    expect(learner.follow()).toEqual(['Select “Disconnect PMX1” in the guide.', 'Select “Let time run”.']);
  });

  it('skips a move whose result the learner has reached in another way', async () => {
    const learner = await openAt('LAB-02', 'lose');
    learner.press({ kind: 'power-off', host: 'PMX2' });
    expect(learner.follow().join(' ')).not.toContain('PMX2');
    expect(learner.stage.world.shell.requests).toMatchObject([{ line: 'qm start 100', exitCode: 255 }]);
  });

  it('leads to the Shell where the page does not answer the question', async () => {
    const learner = await openAt('LAB-02', 'return');
    expect(learner.follow().at(-1)).toBe('In the terminal of PMX1, type `pvecm status`.');
  });
});

describe('Do it for me', () => {
  it('fills the dialog visibly, can be stopped, and goes on from there', async () => {
    const learner = await openClickLab('LAB-01');
    learner.clicks.doIt(false);
    learner.tickUntil(() => learner.marker.value?.control === 'field:link1');
    expect(learner.marker.value.style).toBe('pointer');
    learner.clicks.stop();
    expect(learner.sentence()).toContain('Stopped');
    expect(tabOf(learner.browser(), 'PMX1').dialog?.entered).toEqual({ clustername: 'pve-cluster' });
    expect(learner.controller.inputs).toEqual([]);
    learner.doIt();
    expect(learner.view().stepIndex).toBe(1);
  });

  it('stops when the learner types, and leaves no half line behind', async () => {
    const learner = await openClickLab('LAB-08');
    learner.clicks.doIt(false);
    learner.tickUntil(() => learner.terminals.shown.text !== '');
    learner.terminals.insert('zeuge', 'l');
    expect([learner.clicks.activity.value, learner.terminals.shown.text]).toEqual([undefined, 'l']);
  });

  it('skips what is done', async () => {
    const learner = await openClickLab('LAB-10');
    learner.click(learner.clicks.moves[0].click);
    learner.doIt();
    expect(learner.view().stepIndex).toBe(1);
    expect(learner.stage.world.shell.requests.map(({ exitCode }) => exitCode)).toEqual([0, 0]);
  });

  it('says so when it cannot go on', async () => {
    const learner = await openClickLab('LAB-01');
    learner.click({ ...CLUSTER, values: { clustername: 'office' } });
    learner.doIt();
    expect(learner.view().stepIndex).toBe(0);
    expect(learner.sentence()).toContain('Follow the advice');
  });

  it('waits for the prediction, and leaves the questions to the learner', async () => {
    const learner = await openClickLab('L1.4');
    learner.doIt();
    expect([learner.controller.inputs, learner.help()]).toEqual([[], []]);
    learner.controller.predict('reads');
    learner.doIt();
    expect(learner.view()).toMatchObject({ stepIndex: 0, settled: [] });
    expect(learner.sentence()).toContain('enter your answer');
  });

  it('keeps a lab from counting as unaided, even if it completes only the last step', async () => {
    const learner = await openAt('L7.1', 'storage');
    learner.doIt();
    const { lab } = learner.controller;
    const record = learner.events.reduce(
      (before, event) => withLabEvent(before, lab, event, 1),
      EMPTY_PROGRESS,
    );
    expect(labStatus(record, lab.id)).toBe('helped');
  });
});
