import { expect, it } from 'vitest';
import { outcomeOf } from '#course/run/outcome.ts';
import { decodeRun } from '#course/run/saved-run.ts';
import { openScene } from '#widgets/workbench/scene/page-scenes.ts';
import { quickSave } from '#widgets/workbench/scene/quick-save.ts';

async function sceneAfter(lines: readonly string[]) {
  const scene = openScene('test', { scenario: 'pair', lang: 'en' });
  await scene.wake();
  for (const text of lines) {
    scene.apply({ kind: 'shell.line', session: 'PMX1', text });
    scene.advance(1000);
  }
  return scene;
}

it('records the outcome, which a replay reaches again', async () => {
  const scene = await sceneAfter(['qm list', 'false']);
  const saved = quickSave(scene) ?? '';
  expect(decodeRun(saved)).toMatchObject({
    run: { outcome: outcomeOf(scene.world ?? expect.unreachable()) },
  });
  await scene.open(saved);
  expect(scene.notice.value).toBeUndefined();
  await scene.open(saved.replace('"false"', '"true"'));
  expect(scene.notice.value).toEqual({ code: 'changed' });
});

it('compresses a long run only when the page is left', async () => {
  const scene = await sceneAfter(Array(60).fill(`: ${'a'.repeat(3500)}`));
  const [plain = '', packed = ''] = [quickSave(scene), quickSave(scene, true)];
  expect(plain.length).toBeGreaterThan(200_000);
  expect(packed.length).toBeLessThan(10_000);
  expect(decodeRun(plain)).toMatchObject({ ok: true, run: { entries: scene.run?.entries } });
});
