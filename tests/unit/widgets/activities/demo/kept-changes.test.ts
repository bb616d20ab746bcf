import { describe, expect, it } from 'vitest';
import { loadExercise } from '../../../../../src/site/exercises/index.ts';
import { DemoPlayback } from '../../../../../src/widgets/activities/demo/demo-playback.ts';
import { noticeOf } from '../../../../../src/widgets/activities/demo/model.ts';
import { demoTexts } from '../../../../../src/widgets/activities/demo/texts.ts';
import { clusterView } from '../../../../../src/widgets/workbench/picture/model/index.ts';
import { yieldToPage } from '../../../../../src/widgets/workbench/scene/script-target.ts';
import { TerminalController } from '../../../../../src/widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

const { steps } = await loadExercise('live-demo');
const indexOf = (step: string) => steps.findIndex(({ id }) => id === step);

async function setUp(step: number) {
  const scene = openScene('demo', { scenario: 'empty-pair', lang: 'en', pace: 'paused' });
  const terminals = new TerminalController(scene, ['PMX1', 'PMX2', 'zeuge']);
  await scene.wake();
  const playback = new DemoPlayback(steps, scene, terminals, { lang: 'en', prefersReducedMotion: false });
  scene.runs.subscribe(() => {
    const fields = playback.kept.takeRestoredFields();
    if (fields) void playback.begin(fields);
  });
  await playback.jump(step);
  return {
    scene,
    playback,
    hasNote: () => scene.world?.os.PMX1?.files['/root/note'] !== undefined,
    offersUndo: () => playback.kept.discarded.value !== undefined,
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

describe('discarded changes', () => {
  it.each([
    ['a seek ahead', true, (demo: DemoPlayback) => demo.seek(4)],
    ['a seek back', true, (demo: DemoPlayback) => demo.seek(0)],
    ['two seeks', true, (demo: DemoPlayback) => demo.seek(4).then(() => demo.seek(1))],
    ['the previous step', true, (demo: DemoPlayback) => demo.back()],
    ['a seek under manual control', false, (demo: DemoPlayback) => demo.seek(4)],
  ])('come back after %s', async (_, isKept, jump) => {
    const { playback, writeNote, hasNote, offersUndo } = await setUp(2);
    await writeNote();
    if (isKept) playback.handBack();
    await jump(playback);
    expect([hasNote(), offersUndo()]).toEqual([false, true]);
    await playback.kept.undo();
    await yieldToPage();
    expect([hasNote(), offersUndo()]).toEqual([true, false]);
    expect(playback.play.value).toMatchObject({
      stepIndex: 2,
      state: { kind: isKept ? 'paused' : 'taken-over' },
    });
  });

  it('are not reported if there were none, they survived, or the viewer asked for it', async () => {
    const { playback, writeNote, hasNote, offersUndo } = await setUp(1);
    await playback.seek(2);
    expect(offersUndo()).toBe(false);
    await writeNote();
    await playback.returnToStep();
    await playback.seek(2);
    expect([hasNote(), offersUndo()]).toEqual([false, false]);
    await writeNote();
    playback.handBack();
    await playback.jump(4);
    await playback.back();
    expect([hasNote(), offersUndo()]).toEqual([true, false]);
  });

  it('are reported after a reload in a later step', async () => {
    const { playback, writeNote, offersUndo } = await setUp(2);
    await writeNote();
    playback.handBack();
    await playback.jump(4);
    await playback.begin(playback.linkFields);
    expect(offersUndo()).toBe(false);
    await playback.seek(4);
    expect(offersUndo()).toBe(true);
  });
});

it('asks for a host that the script needs, and does not take a migration for its failover', async () => {
  const { scene, playback, power } = await setUp(indexOf('migrate-live'));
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
}, 60_000);
