import { effect, untracked } from '@preact/signals';
import { withTab } from '#course/web-interface/browser.ts';
import type { LabelText } from '#course/web-interface/labels.ts';
import { withResponses } from '#course/web-interface/press.ts';
import { findRequest } from '#shell/requests.ts';
import { browserOf } from '../browser.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';

const watched = new WeakSet<ClusterScene>();

/**
 * Delivers the results of web interface requests to the simulated browser, and stops waiting for requests removed by
 * an undo, a rewind or a new run. It runs for the scene's lifetime, because all of this can also happen while the web
 * interface is hidden.
 */
export function watchRequests(scene: ClusterScene, text: LabelText): void {
  if (watched.has(scene)) return;
  watched.add(scene);
  const { state } = browserOf(scene);
  let seen = { generation: scene.generation.peek(), run: scene.runs.peek() };
  effect(() => {
    const now = { generation: scene.generation.value, run: scene.runs.value, version: scene.version.value };
    const { world } = scene;
    if (!world || scene.pending.value) return;
    let browser = state.peek();
    for (const [host, { sent }] of Object.entries(browser.tabs)) {
      if (!sent || now.generation === seen.generation) continue;
      if (now.run !== seen.run || !findRequest(world, sent.number))
        browser = withTab(browser, host, { sent: undefined });
    }
    seen = now;
    state.value = untracked(() => withResponses(browser, world, text));
  });
}
