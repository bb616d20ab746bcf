import { describe, expect, it, vi } from 'vitest';
import { loadExercise } from '#site/exercises/index.ts';
import { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { noticeOf } from '#widgets/activities/demo/model.ts';
import { demoTexts } from '#widgets/activities/demo/texts.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { yieldToPage } from '#widgets/workbench/scene/script-target.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const { steps } = await loadExercise('live-demo');
const indexOf = (step: string) => steps.findIndex(({ id }) => id === step);

async function setUp(step: number) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'en', pace: 'paused' });
  const terminals = new TerminalController(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  const playback = new DemoPlayback(steps, scene, terminals, { lang: 'en', prefersReducedMotion: false });
  const ask = vi.fn(async () => false);
  scene.guard.ask = ask;
  await playback.jump(step);
  return {
    scene,
    playback,
    hasNote: () => scene.world?.os.PMX1?.files['/root/note'] !== undefined,
    ask,
    async reload(fields = playback.linkFields) {
      scene.guard.release();
      await scene.open(scene.save());
      await playback.begin(fields);
    },
    async writeNote() {
      terminals.run('PMX1', 'touch note');
      await yieldToPage();
    },
    async power(kind: 'power-on' | 'power-off', host: string) {
      scene.apply({ kind: 'hardware.fault', fault: { kind, host } });
      await yieldToPage();
    },
  };
}

describe('the viewer’s changes', () => {
  it.each([
    ['a seek ahead', true, (demo: DemoPlayback) => demo.seek(4)],
    ['a seek back', true, (demo: DemoPlayback) => demo.seek(0)],
    ['the previous step', true, (demo: DemoPlayback) => demo.back()],
    ['a seek under manual control', false, (demo: DemoPlayback) => demo.seek(4)],
    ['the return to the demo', false, (demo: DemoPlayback) => demo.returnToStep()],
  ])('go with %s only if the viewer agrees', async (_, isKept, jump) => {
    const { playback, writeNote, hasNote, ask } = await setUp(2);
    await writeNote();
    if (isKept) playback.handBack();
    await jump(playback);
    expect(hasNote()).toBe(true);
    expect(playback.play.value).toMatchObject({ stepIndex: 2, state: { kind: 'taken-over' } });
    ask.mockResolvedValue(true);
    await jump(playback);
    expect([hasNote(), playback.play.value.state.kind]).toEqual([false, 'paused']);
    expect(ask.mock.calls).toEqual([['demo'], ['demo']]);
  });

  it('cause no question if there are none or they survive', async () => {
    const { scene, playback, writeNote, hasNote, ask } = await setUp(1);
    await playback.seek(3);
    await scene.reset();
    await playback.begin();
    await playback.seek(2);
    playback.takeOver();
    await playback.returnToStep();
    await writeNote();
    playback.handBack();
    await playback.jump(4);
    await playback.back();
    expect([hasNote(), ask.mock.calls]).toEqual([true, []]);
  });

  it.each([false, true])('are protected in the window that takes the lead (kept: %s)', async (isKept) => {
    const leader = await setUp(2);
    await leader.writeNote();
    if (isKept) leader.playback.handBack();
    const { scene, playback, hasNote, ask } = await setUp(0);
    scene.follow(leader.scene.shown);
    playback.follow(leader.playback.shown);
    await playback.takeLead();
    expect(ask).not.toHaveBeenCalled();
    await playback.back();
    expect([hasNote(), ask.mock.calls]).toEqual([true, [['demo']]]);
  });

  it('are not kept by a clicker’s Next while the question is open', async () => {
    const { playback, writeNote } = await setUp(2);
    await writeNote();
    const seeking = playback.seek(0);
    playback.next();
    await seeking;
    expect(playback.play.value).toMatchObject({ stepIndex: 2, state: { kind: 'taken-over' } });
  });

  it('stay when the input mode changes after their step', async () => {
    const { playback, writeNote, hasNote, ask } = await setUp(2);
    await writeNote();
    playback.handBack();
    await playback.jump(3, true);
    await playback.chooseInputMode('click');
    expect([hasNote(), playback.play.value.form, ask.mock.calls]).toEqual([true, 'click', []]);
  });

  it.each([
    ['a reload', (fields) => fields],
    ['a link that names only the changed step', ({ own, ...fields }) => ({ ...fields, changed: '2' })],
  ])('are still told from the script’s after %s', async (_, stored) => {
    const { playback, writeNote, hasNote, ask, reload } = await setUp(2);
    await writeNote();
    playback.handBack();
    await playback.jump(4);
    await reload(stored(playback.linkFields));
    await playback.jump(5);
    await playback.jump(4);
    expect(ask).not.toHaveBeenCalled();
    await playback.seek(4);
    expect([hasNote(), ask.mock.calls]).toEqual([true, [['demo']]]);
  });
});

it('asks for a host that the script needs, and does not take a migration for its failover', async () => {
  const { scene, playback, power, ask } = await setUp(indexOf('migrate-live'));
  ask.mockResolvedValue(true);
  const notice = () => noticeOf(demoTexts('de'), 'de', playback.play.value);
  await power('power-off', 'PMX2');
  playback.handBack();
  expect(notice()).toMatch(/^Schalten Sie PMX2 ein/);
  await power('power-on', 'PMX2');
  scene.advance(120_000);
  await yieldToPage();
  playback.handBack();
  expect(notice()).toBeUndefined();

  await playback.seek(indexOf('arm'));
  await power('power-off', 'PMX2');
  scene.advance(30_000);
  const summary = scene.world && clusterView(scene.world, 'de').summary;
  expect(summary?.text).not.toContain('läuft jetzt');
  expect(summary?.counters[0]).toMatchObject({ id: 'downtime', ms: 0 });

  // Here the script itself has switched off PMX1.
  await playback.seek(indexOf('recovery'));
  expect(scene.world && clusterView(scene.world, 'en').summary?.text).toMatch(
    /s left\)\. Fencing follows\.$/,
  );
  await power('power-off', 'PMX2');
  playback.handBack();
  expect(notice()).toMatch(/^Schalten Sie PMX2 ein/);
});
