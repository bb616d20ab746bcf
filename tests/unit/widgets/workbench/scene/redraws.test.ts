import { expect, it } from 'vitest';
import { TICK_MS } from '#widgets/workbench/scene/page-clock.ts';
import { type ClusterScene, openScene } from '#widgets/workbench/scene/page-scenes.ts';

function redrawsWithin(scene: ClusterScene, realMs: number): number {
  const before = scene.redraws.value;
  for (let ms = 0; ms < realMs; ms += TICK_MS) scene.tick(TICK_MS);
  return scene.redraws.value - before;
}

async function quietScene(line = 'true'): Promise<ClusterScene> {
  const scene = openScene('redraws', { scenario: 'empty-pair', lang: 'en', pace: '1' });
  await scene.wake();
  scene.apply({ kind: 'shell.line', session: 'PMX1', text: line });
  redrawsWithin(scene, 3000);
  return scene;
}

it('draws once per second while only time passes, and loses no time', async () => {
  const scene = await quietScene();
  const fromMs = scene.nowMs.value;
  expect(redrawsWithin(scene, 5000)).toBe(5);
  expect(scene.nowMs.value - fromMs).toBe(5000);
});

it('draws every tick again after output', async () => {
  const scene = await quietScene('sleep 4; echo done');
  redrawsWithin(scene, 1500);
  expect(redrawsWithin(scene, 1000)).toBe(1000 / TICK_MS);
});

it.each<[string, (scene: ClusterScene) => void]>([
  [
    'an input',
    (scene) => scene.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } }),
  ],
  ['a pause', (scene) => scene.setPace('paused')],
  ['an undo', (scene) => scene.undo()],
  ['a jump in time', (scene) => scene.advance(1)],
])('draws %s at once', async (_name, act) => {
  const scene = await quietScene();
  const before = scene.redraws.value;
  act(scene);
  expect(scene.redraws.value).toBeGreaterThan(before);
});
