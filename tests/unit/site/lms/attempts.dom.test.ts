/** Resets and new attempts, over several launches. After either, the LMS is empty. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { formatProgress } from '#course/progress/format.ts';
import { clearProgress, EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { summarize } from '#course/progress/summary.ts';
import { COURSE, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { RESEND_LIMIT_MS } from '#site/lms/attempts.ts';
import { stubProperty } from '../../support/dom.ts';
import { exported, notices, prepareWindow, save, wait } from './launch-page.ts';
import {
  AFRESH,
  browser,
  changeBrowser,
  EMPTY_LMS,
  exam,
  lessons,
  moduleWork,
  newBrowser,
  open,
  pass,
  quiz,
  seedDatabase,
  stateOf,
  stored,
  UNTOUCHED,
  withWork,
  work,
} from './launches.ts';
import { graded, STATUS } from './test-lms.ts';

beforeEach(() => {
  prepareWindow();
  changeBrowser();
});

const ALL_LESSONS = lessons(COURSE.flatMap((module) => module.lessons));

it.each([
  ['exam', {}, exam, ['passed', '90'], ['passed', '70']],
  ['reading', { completion: 'reading' }, () => ALL_LESSONS, ['completed'], ['completed']],
  [
    'short course',
    { completion: 'short-course' },
    (percent) => [...lessons(SHORT_COURSE_LESSONS), quiz('course', percent)],
    ['passed', '90'],
    ['passed', '70'],
  ],
  ['module', { module: 'M7' }, (percent) => moduleWork('M7', percent), ['passed', '95'], ['passed', '85']],
])('an empty LMS waits for a new pass by the %s rule', async (_, options, workFor, before, after) => {
  expect(stateOf(await pass(options, workFor(90)))).toEqual([before[0], before[1], []]);
  const next = await open(EMPTY_LMS, options);
  expect(stateOf(next)).toEqual(AFRESH);
  expect(await exported('exportEarlier')).toHaveProperty(workFor(90)[0].slice(0, 2));
  await work(lessons([{ id: 'L1.1' }]));
  const relaunched = await open(next.values, options);
  expect(stateOf(relaunched)).toEqual(AFRESH);
  expect(stored().sections.lessons).toHaveProperty(['L1.1']);
  await work(workFor(70));
  expect(stateOf(relaunched)).toEqual([after[0], after[1], ['afresh']]);
  expect(stateOf(await open(EMPTY_LMS, options))).toEqual(AFRESH);
});

describe('after the login has expired', () => {
  async function unconfirmed(entries, before = []) {
    const server = await pass({}, before);
    server.login++;
    await work(entries);
    expect(notices()).toEqual(['unconfirmed']);
    return server;
  }

  it('a pass arrives however late, also in an attempt that started afresh', async () => {
    await pass();
    const server = await open(EMPTY_LMS);
    server.login++;
    await work(exam(70));
    vi.setSystemTime(Date.now() + 2 * RESEND_LIMIT_MS);
    expect(stateOf(await open(server.values))).toEqual(['passed', '70', ['afresh']]);
  });

  it('a pass arrives in the next attempt, but only once', async () => {
    await unconfirmed(exam(90), exam(50, false));
    expect(stateOf(await open(EMPTY_LMS))).toEqual(['passed', '90', []]);
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
  });

  it("a pass does not count for next year's course", async () => {
    await unconfirmed(exam(90));
    vi.setSystemTime(Date.now() + RESEND_LIMIT_MS);
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
  });

  it('a better score does not outlast a reset', async () => {
    await unconfirmed(exam(95), exam(80));
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
  });

  it('a failed exam is not reported to a reset course', async () => {
    await unconfirmed(exam(50, false));
    expect(stateOf(await open(EMPTY_LMS))).toEqual(UNTOUCHED);
  });

  it('a launch of which the LMS saved nothing continues', async () => {
    const server = await pass({ isRefusing: true }, lessons([{ id: 'L1.1' }]));
    const next = await open(server.values);
    expect([stateOf(next), next.values['cmi.suspend_data']]).toEqual([
      UNTOUCHED,
      '{"lessons":{"L1.1":true}}',
    ]);
  });
});

describe('after a failed exam', () => {
  const FAILED = ['failed', undefined, []];
  const fail = (options = {}) => pass(options, [...lessons([{ id: 'L1.1' }]), ...exam(50, false)]);

  it('a new attempt keeps the progress, and stays incomplete until the next exam', async () => {
    expect(stateOf(await fail())).toEqual(FAILED);
    const second = await open(EMPTY_LMS);
    expect(stateOf(second)).toEqual(UNTOUCHED);
    expect(second.values['cmi.suspend_data']).toContain('L1.1');
    expect(stateOf(await open(second.values, { browser: newBrowser() }))).toEqual(UNTOUCHED);
    const resumed = await open(second.values);
    expect(stateOf(resumed)).toEqual(UNTOUCHED);
    await work(exam(40, false));
    expect(stateOf(resumed)).toEqual(FAILED);

    const third = await open(EMPTY_LMS);
    expect(stored().sections.lessons).toHaveProperty(['L1.1']);
    await work(exam(80));
    expect(stateOf(third)).toEqual(['passed', '80', []]);
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
  });

  it('the progress is kept however long the learner waits, and after a review', async () => {
    const { values } = await fail();
    await open({ ...values, 'cmi.core.lesson_mode': 'review' });
    vi.setSystemTime(Date.now() + 2 * RESEND_LIMIT_MS);
    expect(stateOf(await open(EMPTY_LMS))).toEqual(UNTOUCHED);
    expect(stored().sections.lessons).toHaveProperty(['L1.1']);
  });

  it.each([
    ['pass', {}, exam(90)],
    ['completion', { completion: 'reading' }, ALL_LESSONS],
  ])('a later %s that the LMS never got does not reach a reset course', async (_, options, entries) => {
    const server = await fail(options);
    server.login++;
    await work(entries);
    vi.setSystemTime(Date.now() + RESEND_LIMIT_MS);
    expect(stateOf(await open(EMPTY_LMS, options))).toEqual(AFRESH);
  });

  it('a reset during the next attempt starts afresh', async () => {
    await fail();
    await open(EMPTY_LMS);
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
  });
});

describe('a second browser', () => {
  it('does not bring its old pass to an attempt that began elsewhere', async () => {
    await pass();
    const elsewhere = await open(EMPTY_LMS, { browser: newBrowser() });
    expect(stateOf(elsewhere)).toEqual(UNTOUCHED);
    await work(lessons([{ id: 'L1.1' }]));
    expect(stateOf(await open(elsewhere.values))).toEqual(AFRESH);
    expect(Object.keys(stored().sections)).toEqual(['lessons']);
  });

  it('that only saw a pass does not report it after a reset', async () => {
    const { values } = await pass({ browser: newBrowser() });
    expect(stateOf(await open(values))).toEqual(['passed', '90', []]);
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
  });
});

it('an earlier attempt can be reviewed without passing the current one', async () => {
  const first = await pass();
  const second = await open(EMPTY_LMS);
  const review = await open({ ...first.values, 'cmi.core.lesson_mode': 'review' });
  expect(stateOf(review)).toEqual(['passed', '90', ['noCredit']]);
  expect(stored().sections).toHaveProperty('grades');
  expect(stateOf(await open(second.values))).toEqual(AFRESH);
});

it('other learners and other package ids are not affected', async () => {
  const other = { 'cmi.core.student_id': 'learner-2' };
  await pass();
  expect(stateOf(await open(other))).toEqual(UNTOUCHED);
  expect(stateOf(await open(EMPTY_LMS, { id: 'other' }))).toEqual(UNTOUCHED);
  expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
});

describe('the packages of two modules', () => {
  const [M5, M7] = [{ module: 'M5' }, { module: 'M7' }];
  const both = (percent) => [...moduleWork('M5', percent), ...moduleWork('M7', percent)];

  it('report work that was done in the other, before a reset and after it', async () => {
    await pass(M5, both(90));
    expect(stateOf(await open(EMPTY_LMS, M7))).toEqual(['passed', '95', []]);
    await pass(M5, both(70));
    expect(stateOf(await open(EMPTY_LMS, M7))).toEqual(['passed', '85', ['afresh']]);
  });

  it("do not pass a new attempt by the other's summary, in any browser", async () => {
    const { values } = await pass(M5, both(90));
    await open(EMPTY_LMS, M7);
    const second = await open(EMPTY_LMS, M7);
    for (const used of [browser, newBrowser()]) {
      expect(stateOf(await open(values, { ...M5, browser: used }))).toEqual(['passed', '95', []]);
      expect(stateOf(await open(second.values, { ...M7, browser: used }))).toEqual(AFRESH);
    }
  });

  it('continue in a second browser', async () => {
    const first = await pass(M5, both(90));
    const second = await open(EMPTY_LMS, M7);
    changeBrowser();
    await open(first.values, M5);
    expect(stateOf(await open(second.values, M7))).toEqual(['passed', '95', []]);
  });
});

describe('data of a package that took no notes', () => {
  const inBrowser = (record) => seedDatabase({ 'quorate.record quorate-en/': formatProgress(record) });

  it('is sent to the attempt that the LMS still holds, but not again after a reset', async () => {
    await inBrowser(graded(90, true));
    const held = { [STATUS]: 'incomplete', 'cmi.suspend_data': summarize(EMPTY_PROGRESS) };
    expect(stateOf(await open(held))).toEqual(['passed', '90', []]);
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
  });

  it('is kept, but not sent to an empty LMS', async () => {
    await inBrowser(graded(90, true));
    expect(stateOf(await open(EMPTY_LMS))).toEqual(AFRESH);
    expect(await exported('exportEarlier')).toEqual(graded(90, true).sections);
  });

  it('stays in use for a module that it has no work on', async () => {
    await inBrowser(withWork(EMPTY_PROGRESS, moduleWork('M5', 90)));
    expect(stateOf(await open(EMPTY_LMS, { module: 'M7' }))).toEqual(UNTOUCHED);
    expect(stored().sections).toHaveProperty('labs');
    expect(stateOf(await open(EMPTY_LMS, { module: 'M5' }))).toEqual(AFRESH);
  });
});

it('a database that answers late does not bring the old pass', async () => {
  await pass();
  const openNow = browser.indexedDB.open.bind(browser.indexedDB);
  stubProperty(browser.indexedDB, 'open', (name) => {
    const late = {};
    setTimeout(() => {
      openNow(name).onsuccess = ({ target }) => Object.assign(late, { result: target.result }).onsuccess();
    }, 20_000);
    return late;
  });
  const next = await open(EMPTY_LMS);
  await wait(20_000);
  await wait(30_000);
  expect(browser.localStorage.length).toBeGreaterThan(1);
  expect(stateOf(next).slice(0, 2)).toEqual(['incomplete', undefined]);
  expect(stateOf(await open(next.values))).not.toContain('passed');
});

it('"Delete all" also deletes the earlier work', async () => {
  await pass();
  const { values } = await open(EMPTY_LMS);
  await save(clearProgress(stored(), Date.now()));
  expect(notices()).toEqual([]);
  expect(stateOf(await open(values))).toEqual(UNTOUCHED);
});
