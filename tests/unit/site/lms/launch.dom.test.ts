/** The launch page of a package, with a run-time that saves as Moodle's does. The course's frame stays empty. */
import { IDBObjectStore } from 'fake-indexeddb';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { withEntry } from '#course/progress/saved-progress.ts';
import { summarize } from '#course/progress/summary.ts';
import { SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { stubProperty } from '../../support/dom.ts';
import {
  answerNotice,
  exported,
  LESSON,
  launch,
  notices,
  PROGRESS_KEY,
  prepareWindow,
  refuse,
  save,
  wait,
} from './launch-page.ts';
import { graded, read, SCORE, STATUS } from './test-lms.ts';

const PASS = graded(87.5, true);
const PASSED = { [STATUS]: 'passed', [SCORE]: '87.5' };
/** Work that the LMS does not store. */
const CARDS = withEntry(read(), 'cards', 'term:quorum', { due: 1 }, 1);

const frame = () => document.querySelector('iframe');
const asksBeforeLeaving = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }));

beforeEach(prepareWindow);

describe('a launch', () => {
  it.each([
    ['', 'en/index.html'],
    [LESSON, LESSON],
    [`./${LESSON}?attempt=5`, LESSON],
    ['https://example.org/', 'en/index.html'],
  ])('with the stored place "%s" opens %s', async (place, page) => {
    const server = await launch({ 'cmi.core.lesson_location': place });
    expect(frame().getAttribute('src')).toBe(page);
    expect(server.values[STATUS]).toBe('incomplete');
    expect([notices(), asksBeforeLeaving()]).toEqual([[], false]);
  });

  it('gives the course the progress that the LMS holds', async () => {
    await launch({ 'cmi.suspend_data': summarize(read('L1.2')) });
    expect(localStorage.getItem(PROGRESS_KEY)).toContain('L1.2');
  });

  it('reports each page and result at once, and ends the session with the page', async () => {
    const server = await launch();
    stubProperty(frame(), 'contentDocument', { location: { pathname: `/${LESSON}` } });
    frame().dispatchEvent(new Event('load'));
    await wait();
    expect(server.values['cmi.core.lesson_location'].split('?')[0]).toBe(LESSON);
    await save(PASS);
    expect(server.values).toMatchObject(PASSED);
    dispatchEvent(new Event('pagehide'));
    expect(window.API.isOpen).toBe(false);
  });

  it('is repeated when the page returns from the back/forward cache', async () => {
    await launch();
    const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
    for (const persisted of [false, true]) {
      dispatchEvent(Object.assign(new Event('pageshow'), { persisted }));
      expect(reload).toHaveBeenCalledTimes(Number(persisted));
    }
  });

  it('without an LMS warns, and stores nothing in the browser', async () => {
    const browserStorage = localStorage;
    await launch({}, { hasApi: false });
    await save(PASS);
    expect([notices(), asksBeforeLeaving(), browserStorage.length]).toEqual([['unsaved'], true, 0]);
  });

  it('without credit has a notice that stays dismissed', async () => {
    await launch({ 'cmi.core.credit': 'no-credit' });
    expect(notices()).toEqual(['noCredit']);
    answerNotice('dismiss');
    await save(PASS);
    expect(notices()).toEqual([]);
    expect(document.activeElement).toBe(frame());
  });
});

describe("the short course's package", () => {
  const ids = SHORT_COURSE_LESSONS.map(({ id }) => id);
  const options = { completion: 'short-course' };
  const work = (right, lessons) => withEntry(read(...lessons), 'scores', 'course', { right, total: 8 }, 1);

  it('opens at the short course and states its rule', async () => {
    await launch({}, options);
    expect(frame().getAttribute('src')).toBe('en/course/index.html');
    expect(document.querySelector('.rule').textContent).toContain(
      `read its ${ids.length} lessons and reach 70`,
    );
    expect(notices()).toEqual([]);
  });

  it('leads from a passed quiz to the first unread lesson, until the course is passed', async () => {
    const server = await launch({}, options);
    const allButQuorum = ids.filter((id) => id !== 'L1.3');
    await save(work(5, allButQuorum));
    expect(notices()).toEqual([]);
    await save(work(7, allButQuorum));
    expect([notices(), server.values[STATUS], server.values[SCORE]]).toEqual([
      ['unread'],
      'incomplete',
      undefined,
    ]);
    expect(document.querySelector('#unread').textContent).toContain(
      `only ${ids.length - 1} of ${ids.length}`,
    );
    const links = [...document.querySelectorAll('#unread a:not([hidden])')];
    expect(links.map((link) => [link.getAttribute('href'), link.target])).toEqual([
      ['en/clustering/quorum/index.html', frame().name],
    ]);
    await save(work(7, ids));
    expect([notices(), server.values]).toMatchObject([[], PASSED]);
    await save(work(7, allButQuorum));
    expect([notices(), server.values]).toMatchObject([[], PASSED]);
  });

  it('knows the quiz result in another browser', async () => {
    await launch({ 'cmi.suspend_data': summarize(work(7, ids.slice(1))) }, options);
    expect(notices()).toEqual(['unread']);
  });
});

describe('a pass during an outage', () => {
  it.each([
    ['within 30 seconds', () => wait(30_000)],
    ['when the browser is back online', () => dispatchEvent(new Event('online'))],
    ['when the tab is shown', () => document.dispatchEvent(new Event('visibilitychange'))],
    ['with the next page', () => frame().dispatchEvent(new Event('load'))],
  ])('of five minutes arrives %s', async (_name, recover) => {
    const server = await launch();
    server.isDown = true;
    await save(PASS);
    await wait(300_000);
    expect([server.values[STATUS], notices(), asksBeforeLeaving()]).toEqual([
      'incomplete',
      ['unconfirmed'],
      true,
    ]);
    server.isDown = false;
    await recover();
    await wait();
    expect(server.values).toMatchObject(PASSED);
    expect([notices(), asksBeforeLeaving()]).toEqual([[], false]);
  });

  it('is not tried again for work that the LMS does not store', async () => {
    const server = await launch();
    server.login++;
    await save(PASS);
    const commit = vi.spyOn(window.API, 'LMSCommit');
    await save(graded(87.5, true, CARDS));
    expect(commit).not.toHaveBeenCalled();
  });

  it('is not confirmed by a beacon, which Moodle stops using if the learner stays', async () => {
    await launch();
    vi.stubGlobal('mod_scorm_useBeaconAPI', true);
    await save(PASS);
    expect([notices(), asksBeforeLeaving()]).toEqual([['unconfirmed'], true]);
    await wait();
    expect(window.mod_scorm_useBeaconAPI).toBe(false);
  });
});

it('asks before the learner leaves while a result is on its way', async () => {
  await launch();
  const saved = save(PASS);
  expect(asksBeforeLeaving()).toBe(true);
  await saved;
  expect(asksBeforeLeaving()).toBe(false);
});

it.each([
  ['is blocked', () => stubProperty(indexedDB, 'open', refuse)],
  ['does not answer', () => stubProperty(indexedDB, 'open', () => ({}))],
  ['is full', () => stubProperty(IDBObjectStore.prototype, 'put', refuse)],
])('if IndexedDB %s, the course opens and advises an export', async (_name, arrange) => {
  arrange();
  const server = await launch();
  expect(frame()).not.toBeNull();
  await save(CARDS);
  expect([server.values[STATUS], notices()]).toEqual(['incomplete', ['notKept']]);
  answerNotice('dismiss');
  expect([notices(), asksBeforeLeaving(), notices()]).toEqual([[], true, ['notKept']]);
  expect(await exported()).toHaveProperty('cards');
  expect(asksBeforeLeaving()).toBe(false);

  server.login++;
  await save(PASS);
  expect(notices()).toEqual(['nowhere']);
  expect(await exported()).toHaveProperty('grades');
});
