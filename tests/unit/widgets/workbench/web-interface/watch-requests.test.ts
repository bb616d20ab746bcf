import { describe, expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { tabOf } from '#course/web-interface/browser.ts';
import { makeGesture } from '#course/web-interface/make-gesture.ts';
import { clickTargetOf } from '#widgets/workbench/web-interface/click-target.ts';
import { watchRequests } from '#widgets/workbench/web-interface/watch-requests.ts';
import { openScene } from '../scene/open-scene.ts';

/** Sends a request that takes simulated time and starts no task. */
async function withOpenRequest() {
  const scene = openScene('test', { scenario: DUAL_NODE, lang: 'en' });
  await scene.wake();
  const stage = clickTargetOf(scene, 'en');
  watchRequests(scene, stage.text);
  makeGesture(stage, { kind: 'tab', host: 'PMX1' });
  const sent = { number: 1, action: 'replication.add' };
  stage.browser = { ...stage.browser, tabs: { PMX1: { ...tabOf(stage.browser, 'PMX1'), sent } } };
  scene.advance(1000);
  scene.apply({ kind: 'shell.request', host: 'PMX1', line: 'sleep 5; echo refused >&2; false' });
  const tab = () => tabOf(stage.browser, 'PMX1');
  expect(tab().sent).toEqual(sent);
  return { scene, tab };
}

describe('a pending request', () => {
  it('gets its response as time passes', async () => {
    const { scene, tab } = await withOpenRequest();
    scene.advance(6000);
    expect(tab()).toMatchObject({ sent: undefined, error: 'refused' });
  });

  it.each([
    ['an undo', (scene) => scene.undo()],
    ['a rewind', (scene) => scene.rewindTo(0)],
    ['a reset', (scene) => scene.reset()],
  ])('is discarded after %s', async (_, takeBack) => {
    const { scene, tab } = await withOpenRequest();
    await takeBack(scene);
    expect([tab().sent, tab().error]).toEqual([undefined, undefined]);
  });
});
