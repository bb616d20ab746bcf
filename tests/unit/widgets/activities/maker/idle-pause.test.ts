import { expect, it } from 'vitest';
import { IDLE_MINUTES, pauseWhenIdle } from '../../../../../src/widgets/activities/maker/idle-pause.ts';
import { toyScene } from '../../workbench/scene/toy-scene.ts';

const IDLE_MS = IDLE_MINUTES * 60_000;

async function watchedScene() {
  const scene = toyScene();
  await scene.wake();
  const reports: boolean[] = [];
  pauseWhenIdle(scene, (isIdle) => reports.push(isIdle));
  return { scene, reports };
}

it('pauses a clock that runs without inputs, until the next one', async () => {
  const { scene, reports } = await watchedScene();
  scene.advance(IDLE_MS - 1);
  scene.apply({ kind: 'toy.stop' });
  scene.advance(IDLE_MS - 1);
  expect(scene.pace.value).toBe('1');
  scene.advance(1);
  expect(scene.pace.value).toBe('paused');
  scene.apply({ kind: 'toy.stop' });
  expect(scene.pace.value).toBe('1');
  expect(reports).toEqual([true, false]);
});

it('lets the trainer start the clock again, and pause it for good', async () => {
  const { scene } = await watchedScene();
  scene.advance(IDLE_MS);
  scene.setPace('60');
  scene.advance(IDLE_MS - 1);
  expect(scene.pace.value).toBe('60');
  scene.setPace('paused');
  scene.apply({ kind: 'toy.stop' });
  expect(scene.pace.value).toBe('paused');
});
