import { describe, expect, it } from 'vitest';
import { memberCount } from '#course/exercise/facts/cluster.ts';
import { runAtOnce } from '#course/script/run.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { quickSave } from '#widgets/workbench/scene/quick-save.ts';
import { type Learner, openLab } from '../../../labs/learner.ts';

const [joinCluster, loseQuorum, healBitRot, askOtherNode] = await Promise.all(
  ['LAB-01', 'LAB-02', 'LAB-03', 'L1.4'].map((id) => loadExercise(id)),
);

const CREATE = 'pvecm create mein-cluster --link0 10.10.10.11 --link1 10.10.20.11';
const WRITE = 'dd if=/dev/urandom of=/ztest/t bs=1M count=64';

const missing = ({ view }: Learner) => view().goals.flatMap(({ isMet, id }) => (isMet ? [] : [id]));

async function withCluster(): Promise<Learner> {
  const learner = await openLab(joinCluster);
  learner.type('PMX1', CREATE);
  return learner;
}

describe('the guide of a lab', () => {
  it('starts after a setup that neither history nor undo reaches', async () => {
    const { scene, stage } = await openLab(loseQuorum);
    scene.undo();
    expect(memberCount(stage.world, 'PMX1')).toBe(2);
    expect([scene.canUndo.value, stage.world.shell.sessions.PMX1?.history]).toEqual([false, []]);
  });

  it('starts in the terminal of a running node', async () => {
    expect((await openLab(askOtherNode)).terminals.active.value).toBe('PMX2');
  });

  it('explains a near miss and accepts any way to the goal', async () => {
    const learner = await openLab(joinCluster);
    learner.type('PMX1', 'pvecm create mein-cluster');
    expect(learner.warnings()).toEqual([expect.stringContaining('does not have these two links')]);
    learner.controller.resetStep();
    expect(missing(learner)).toEqual(['cluster', 'links']);
    learner.type('PMX1', CREATE);
    expect(learner.view().stepIndex).toBe(1);
  });

  it('shows the mistake without losing the attempt', async () => {
    const learner = await withCluster();
    const { scene, controller, view, link } = learner;
    learner.type('PMX1', 'touch /root/mine');
    const before = [JSON.stringify(scene.world), link()];
    controller.showMistake();
    expect([view().aside, view().stepIndex]).toEqual(['mistake', 1]);
    expect(link()).toEqual(before[1]);
    await controller.restoreLearnerRun();
    expect([view().aside, view().stepIndex]).toEqual([undefined, 1]);
    expect([JSON.stringify(scene.world), link()]).toEqual(before);
  });

  it('shows the common mistake and its fix, also after a reload', async () => {
    const { controller, view, stage } = await openLab(joinCluster, (await withCluster()).link());
    controller.showMistake();
    expect(memberCount(stage.world, 'PMX1')).toBe(1);
    controller.showRecovery();
    expect(memberCount(stage.world, 'PMX1')).toBe(2);
    await controller.restoreLearnerRun();
    expect([view().stepIndex, view().hasFailed]).toEqual([1, undefined]);
  });

  it('reopens a step when its solution is undone', async () => {
    const { scene, view, type } = await withCluster();
    type('PMX1', 'hostname');
    scene.undo();
    expect(view().stepIndex).toBe(1);
    scene.undo();
    expect(view().stepIndex).toBe(0);
  });

  it('keeps the step during a rewind, and goes back only when the learner continues from there', async () => {
    const { scene, view, type, press, answer } = await openLab(loseQuorum);
    press({ kind: 'power-off', host: 'PMX2' });
    answer();
    type('PMX1', 'pvecm expected 1');
    type('PMX1', 'qm start 100');
    scene.rewindTo(scene.startMs.value);
    expect(view().stepIndex).toBe(3);
    scene.returnToPresent();
    expect(view().stepIndex).toBe(3);
    scene.rewindTo(scene.startMs.value);
    type('PMX1', 'hostname');
    expect(view().stepIndex).toBe(0);
  });

  it('starts over when the scene is reset', async () => {
    const { scene, controller, view } = await openLab(joinCluster, (await withCluster()).link());
    controller.showHint();
    await scene.reset();
    expect(view()).toMatchObject({ isReady: true, stepIndex: 0, hints: 0 });
  });
});

describe('the clock of a lab', () => {
  it('runs as long for a click as for its command', async () => {
    const [typing, clicking] = [await openLab(joinCluster), await openLab(joinCluster)];
    typing.type('PMX1', 'sleep 40');
    clicking.scene.apply({ kind: 'shell.request', host: 'PMX1', line: 'sleep 40' });
    clicking.untilPaused();
    expect(clicking.stage.world.shell.requests).toMatchObject([{ exitCode: 0 }]);
    expect(Math.abs(clicking.scene.nowMs.value - typing.scene.nowMs.value)).toBeLessThan(2000);
  });

  it('pauses soon after a command that reaches no goal', async () => {
    const { scene, type } = await openLab(healBitRot);
    type('PMX1', 'sleep 60');
    expect((scene.nowMs.value - scene.startMs.value) / 1000).toBeCloseTo(75, -1);
  });

  it('keeps running for the learner until a goal is reached', async () => {
    const { scene, terminals, view, type } = await openLab(healBitRot);
    scene.setPace('60');
    terminals.run('PMX1', 'ls');
    scene.advance(100_000);
    expect(scene.pace.value).toBe('60');
    type('PMX1', WRITE);
    expect(view().stepIndex).toBe(1);
  });

  it('runs for a command that is typed after a rewind', async () => {
    const { scene, view, type } = await openLab(healBitRot);
    type('PMX1', 'ls');
    scene.rewindTo(scene.startMs.value + 1000);
    type('PMX1', WRITE);
    expect(view().stepIndex).toBe(1);
  });
});

describe('a saved attempt', () => {
  it('opens from its uncompressed form with the same cluster and step', async () => {
    const { scene, controller } = await withCluster();
    const reopened = await openLab(joinCluster, { run: quickSave(scene) ?? '', ...controller.fields });
    expect([reopened.scene.save(), reopened.view().stepIndex]).toEqual([scene.save(), 1]);
  });

  it('keeps the answers and hints of an unfinished step', async () => {
    const { controller, link } = await openLab(askOtherNode);
    controller.settle('hit');
    controller.showHint();
    expect((await openLab(askOtherNode, link())).view()).toMatchObject({ settled: ['hit'], hints: 1 });
  });

  it.each(['2', '99'])('that claims step %s goes back to the step its replay reaches', async (step) => {
    const { view } = await openLab(joinCluster, { ...(await withCluster()).link(), step, marks: 'x~-1' });
    expect(view()).toMatchObject({ stepIndex: 1, isSetBack: true });
  });

  it('with the setup in its journal keeps the setup when the step is reset', async () => {
    const old = await openLab({ ...healBitRot, start: { cluster: healBitRot.start.cluster } });
    runAtOnce(healBitRot.setups[healBitRot.revision], old.stage);
    old.type('PMX1', 'zpool destroy ztest');
    const { controller, view, type } = await openLab(healBitRot, { run: old.scene.save() ?? '', step: '0' });
    controller.resetStep();
    type('PMX1', WRITE);
    expect([view().stepIndex, controller.taken.inputs]).toEqual([1, 1]);
  });
});
