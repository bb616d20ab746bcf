/** Tests when a run is saved, and which of several tabs saves it. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Ownership } from '#widgets/ui/progress/ownership.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { Autosave } from '#widgets/workbench/scene/autosave.ts';
import { asOwner, ownerships } from '#widgets/workbench/scene/owner.ts';
import { toyScene } from './toy-scene.ts';

let stored: string | null;
let channels: Channel[];
const reload = vi.fn();

class Channel {
  onmessage = (_: { data: unknown }) => {};
  constructor() {
    channels.push(this);
  }
  postMessage(data: unknown) {
    for (const other of channels) if (other !== this) other.onmessage({ data });
  }
  close() {
    channels = channels.filter((other) => other !== this);
  }
}

/** Gets no storage events, like a page in the back/forward cache. */
const newStore = () =>
  new ProgressStore(() => ({
    load: () => stored,
    save(text) {
      stored = text;
      return true;
    },
    subscribe: () => () => {},
  }));
const saved = () => newStore().get('runs', 'work');
const wait = (ms = 60_000) => vi.advanceTimersByTime(ms);

async function openTab(name: string, { hidden = false, isBegunElsewhere = false } = {}) {
  const page = Object.assign(new EventTarget(), { hidden });
  vi.stubGlobal('document', page);
  const store = newStore();
  const scene = toyScene();
  const ownership = new Ownership({ key: 'work', saved: () => store.get('runs', 'work') }, store);
  ownerships.set(scene, ownership);
  const write = () => store.set('runs', 'work', { name, atMs: String(scene.nowMs.value) });
  const stops = [ownership.watch(isBegunElsewhere), new Autosave(scene, write).watch()];
  await scene.wake();
  return {
    scene,
    ownership,
    state: () => ownership.state.value,
    act: () => scene.apply({ kind: 'toy.stop' }),
    setHidden(isHidden: boolean) {
      vi.stubGlobal('document', Object.assign(page, { hidden: isHidden }));
      page.dispatchEvent(new Event('visibilitychange'));
    },
    close() {
      for (const stop of stops) stop();
    },
  };
}

beforeEach(() => {
  stored = null;
  channels = [];
  reload.mockClear();
  vi.useFakeTimers();
  vi.stubGlobal('BroadcastChannel', Channel);
  vi.stubGlobal('location', { reload });
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, () => {});
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('does not save a run in which only time has passed', async () => {
  const tab = await openTab('a');
  tab.scene.advance(5000);
  wait();
  tab.scene.pauseUntilInput();
  tab.close();
  expect(saved()).toBeUndefined();
});

it('saves the time that the learner has waited, as soon as the clock stops', async () => {
  const { scene } = await openTab('a');
  wait();
  scene.setPace('60');
  scene.advance(5000);
  scene.setPace('paused');
  wait(1000);
  expect(saved()?.atMs).toBe('5000');
});

it('lets only the tab that was opened last write or count help', async () => {
  const first = await openTab('a');
  const second = await openTab('b');
  expect([first.state(), second.state()]).toEqual(['elsewhere', 'owner']);
  second.act();
  second.close();
  const count = vi.fn();
  asOwner(first.scene, count);
  first.act();
  first.setHidden(true);
  wait();
  expect([saved()?.name, count.mock.calls]).toEqual(['b', []]);
  first.ownership.takeOver();
  expect(reload).toHaveBeenCalledOnce();
});

it('takes over unchanged work again without a reload', async () => {
  const [first, second] = [await openTab('a'), await openTab('b')];
  first.ownership.takeOver();
  expect([first.state(), second.state()]).toEqual(['owner', 'elsewhere']);
  expect(reload).not.toHaveBeenCalled();
});

it('keeps an input from just before the second tab opened, and loads it there', async () => {
  (await openTab('a')).act();
  const second = await openTab('b');
  second.act();
  wait();
  expect([saved()?.name, second.state()]).toEqual(['a', 'outdated']);
  expect(reload).toHaveBeenCalledOnce();
});

it('does not pass ownership to a tab that only follows or is still hidden', async () => {
  const first = await openTab('a');
  const follower = await openTab('b', { isBegunElsewhere: true });
  const background = await openTab('c', { hidden: true });
  expect([first.state(), follower.state()]).toEqual(['owner', 'elsewhere']);
  background.setHidden(false);
  expect(first.state()).toBe('elsewhere');
});

it.each([
  ['replaced', () => newStore().set('runs', 'work', { name: 'imported' }), { name: 'imported' }],
  ['deleted', () => newStore().clear(), undefined],
])('notices on its return that the work was %s', async (_, change, expected) => {
  const tab = await openTab('a');
  tab.act();
  tab.setHidden(true);
  change();
  tab.setHidden(false);
  expect(tab.state()).toBe('outdated');
  tab.act();
  tab.close();
  expect(saved()).toEqual(expected);
});
