/** Launches packages one after another in the same browser, and does a learner's work in them. */
import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
import { parseProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { COURSE } from '#site/course/course-map.ts';
import { moduleOutline } from '#site/course/progress-outline.ts';
import { openDatabase } from '#site/lms/database.ts';
import { launch, notices, progressKey, save, wait } from './launch-page.ts';
import { SCORE, STATUS } from './test-lms.ts';

export const EMPTY_LMS = {};
export const AFRESH = ['incomplete', undefined, ['afresh']];
export const UNTOUCHED = ['incomplete', undefined, []];

export const lessons = (list) => list.map(({ id }) => ['lessons', id, true]);
export const quiz = (name, percent) => ['scores', name, { right: percent / 10, total: 10 }];
export const exam = (percent, isPassed = true) => [
  ['grades', `${percent}`, { finishedAt: 1, percent, isPassed }],
];
export function moduleWork(name, percent) {
  const outline = moduleOutline(COURSE.find(({ id }) => id === name));
  const labs = outline.lessons.flatMap(({ labs }) => labs);
  const done = { finishedAt: 1, hints: 0, solutions: 0 };
  return [quiz(outline.slug, percent), ...labs.map(({ id }) => ['labs', id, done])];
}
export const withWork = (record, work) =>
  work.reduce((all, entry) => withEntry(all, ...entry, Date.now()), record);
export const stored = () => parseProgress(localStorage.getItem(progressKey()) ?? '').record ?? EMPTY_PROGRESS;
export const work = (entries) => save(withWork(stored(), entries));
export const stateOf = ({ values }) => [values[STATUS], values[SCORE], notices()];

export const newBrowser = () => ({
  localStorage: new Storage(),
  sessionStorage: new Storage(),
  indexedDB: new IDBFactory(),
});
export let browser = newBrowser();

/** Closes the course, logs in again, which clears `localStorage`, and launches a package. */
export async function open(values, options = {}) {
  dispatchEvent(new Event('pagehide'));
  await wait();
  for (const target of [window, document])
    for (const call of target.addEventListener.mock.calls) target.removeEventListener(...call);
  // Clearing the timers also sets the clock back.
  const now = Date.now();
  vi.clearAllTimers();
  vi.setSystemTime(now + 1000);
  const used = options.browser ?? browser;
  used.localStorage.clear();
  for (const [name, value] of Object.entries(used)) vi.stubGlobal(name, value);
  return launch(values, options);
}

export async function pass(options = {}, entries = exam(90)) {
  const server = await open(EMPTY_LMS, options);
  await work(entries);
  return server;
}

export function changeBrowser() {
  browser = newBrowser();
}

/** Puts an earlier release's entries into the learner's database. The keys have no prefix. */
export async function seedDatabase(entries) {
  vi.stubGlobal('indexedDB', browser.indexedDB);
  const name = 'quorate.lms "learner-1"';
  await openDatabase(name).write(
    new Map(Object.entries(entries).map(([key, text]) => [`${name} ${key}`, text])),
  );
}
