import { expect, it, onTestFinished, vi } from 'vitest';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { Ownership } from '#widgets/ui/progress/ownership.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { stubProperty } from '../../../support/dom.ts';

it.each([
  ['takes over the work that it has read', 'first', { reloads: 0, claims: 1 }],
  ['reloads if the work has changed meanwhile', 'second', { reloads: 1, claims: 0 }],
])('a prerendered lab waits until it is opened, and then %s', (_name, latest, expected) => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  const post = vi.spyOn(BroadcastChannel.prototype, 'postMessage');
  const effects = () => ({ reloads: reload.mock.calls.length, claims: post.mock.calls.length });
  let saved = 'first';
  stubProperty(document, 'prerendering', true);
  onTestFinished(new Ownership({ key: 'lab', saved: () => saved }, new ProgressStore(localBackend)).watch());
  saved = latest;
  expect(effects()).toEqual({ reloads: 0, claims: 0 });

  document.prerendering = false;
  document.dispatchEvent(new Event('prerenderingchange'));
  expect(effects()).toEqual(expected);
});
