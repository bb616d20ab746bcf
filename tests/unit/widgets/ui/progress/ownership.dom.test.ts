import { beforeEach, expect, it, type MockInstance, onTestFinished, vi } from 'vitest';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { Ownership } from '#widgets/ui/progress/ownership.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { stubChannels } from '../../../support/channels.ts';
import { stubProperty } from '../../../support/dom.ts';

let saved: string;
let reload: MockInstance;

beforeEach(() => {
  saved = 'first';
  reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  stubChannels();
});

/** A page that has read the saved work, but whose widget has not started yet. */
const loadPage = () => new Ownership({ key: 'lab', saved: () => saved }, new ProgressStore(localBackend));

function start(tab = loadPage(), isBegunElsewhere = false): Ownership {
  onTestFinished(tab.watch(isBegunElsewhere));
  vi.runAllTimers();
  return tab;
}

function save(tab: Ownership, text: string): void {
  tab.write(() => {
    saved = text;
  });
}

function showAllTabs(): void {
  document.dispatchEvent(new Event('visibilitychange'));
  vi.runAllTimers();
}

it('only the tab that opened the work last can save it', () => {
  const [old, opened] = [start(), start()];
  save(old, 'from the old tab');
  expect([old.state.value, saved]).toEqual(['elsewhere', 'first']);
  save(opened, 'from the new tab');
  expect([opened.state.value, saved]).toEqual(['owner', 'from the new tab']);
  expect(reload).not.toHaveBeenCalled();
});

it('a new tab reloads with what the old tab saves as it hands over', () => {
  const old = start();
  old.beforeHandOver.add(() => save(old, 'last command'));
  start();
  expect([old.state.value, saved]).toEqual(['elsewhere', 'last command']);
  expect(reload).toHaveBeenCalledOnce();
});

it('a new tab takes over although the old tab saved while it was loading', () => {
  const old = start();
  const opened = loadPage();
  save(old, 'saved by the clock');
  start(opened);
  save(opened, 'outdated');
  expect([old.state.value, saved]).toEqual(['elsewhere', 'saved by the clock']);
  expect(reload).toHaveBeenCalledOnce();
});

it('a tab that has handed over does not take the work back by being shown', () => {
  const [old, opened] = [start(), start()];
  save(opened, 'second');
  showAllTabs();
  expect([old.state.value, opened.state.value]).toEqual(['outdated', 'owner']);
  expect(reload).not.toHaveBeenCalled();
});

it('a tab that only follows an attempt begun elsewhere does not claim it', () => {
  const owner = start();
  const follower = loadPage();
  save(owner, 'second');
  start(follower, true);
  expect([owner.state.value, follower.state.value]).toEqual(['owner', 'outdated']);
});

it('a background tab that has handed over leaves the work with its owner when it is first shown', () => {
  stubProperty(document, 'hidden', true);
  const background = start();
  document.hidden = false;
  const owner = start();
  showAllTabs();
  expect([owner.state.value, background.state.value]).toEqual(['owner', 'elsewhere']);
});
