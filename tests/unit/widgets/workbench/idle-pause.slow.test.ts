import { expect, it } from 'vitest';
import { replayJournal } from '#course/assignment/grade/replay-journal.ts';
import { journalOf } from '#course/assignment/journal.ts';
import { runSync } from '#course/base/task.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { expectWait, IDLE_MS, pauseWhenIdle } from '#widgets/workbench/idle-pause.ts';
import { openScene } from '#widgets/workbench/scene/page-scenes.ts';

async function watchedScene(isGraded = false) {
  const scene = openScene('idle', { scenario: 'empty-pair', lang: 'en', pace: '60' });
  await scene.wake();
  pauseWhenIdle(scene, isGraded);
  const type = (text: string, session = 'PMX1') => scene.apply({ kind: 'shell.line', session, text });
  return { scene, type, state: () => [scene.pace.value, scene.notice.value?.code] };
}

it('pauses a clock that runs without input, with a notice until the next input', async () => {
  const { scene, type, state } = await watchedScene();
  scene.advance(IDLE_MS - 1);
  type('true');
  scene.advance(IDLE_MS - 1);
  expect(state()).toEqual(['60', undefined]);
  scene.advance(1);
  scene.apply({ kind: 'shell.resize', session: 'PMX1', columns: 90, rows: 20 });
  expect(state()).toEqual(['paused', 'idle']);
  type('true');
  expect(state()).toEqual(['60', undefined]);
});

it('lets the learner restart the clock, and keeps a manual pause', async () => {
  const { scene, type, state } = await watchedScene();
  scene.advance(IDLE_MS);
  scene.setPace('10');
  scene.advance(IDLE_MS - 1);
  expect(state()).toEqual(['10', undefined]);
  scene.setPace('paused');
  scene.advance(2 * IDLE_MS);
  type('true');
  expect(state()).toEqual(['paused', undefined]);
});

it('lets a step wait for as long as it needs', async () => {
  const { scene, state } = await watchedScene();
  expectWait(scene, scene.nowMs.value + 2 * IDLE_MS);
  scene.advance(2 * IDLE_MS);
  expect(state()).toEqual(['60', undefined]);
  scene.advance(1);
  expect(state()).toEqual(['paused', 'idle']);
});

it.each([
  [100, 'true'],
  [30, 'ping 127.0.0.1'],
  [30, 'watch -n 1 "date | cat"'],
])('keeps a run gradable over %i breaks after `%s`', async (breaks, line) => {
  const { scene, type } = await watchedScene(true);
  type(line, 'PMX2');
  for (let count = 0; count < breaks; count++) {
    while (scene.pace.value !== 'paused') scene.advance(3000);
    type('true');
  }
  const { start } = scene;
  const journal = journalOf(scene.run ?? expect.unreachable());
  expect(journal.endMs).toBeLessThan(20 * 3_600_000);
  expect(
    runSync(replayJournal(simulationOf(start), { start, journal, isAllowed: () => true })),
  ).toBeUndefined();
});

it('counts the work of earlier visits, but not that of other runs on the page', async () => {
  const [{ scene, type }, other] = [await watchedScene(), await watchedScene()];
  type('ping 127.0.0.1');
  scene.advance(100_000);
  expect(scene.shellWork.steps).toBeGreaterThanOrEqual(100);
  expect(other.scene.shellWork.steps).toBe(0);
  await other.scene.open(scene.save() ?? '');
  expect(other.scene.shellWork.steps / scene.shellWork.steps).toBeCloseTo(1, 1);
});
