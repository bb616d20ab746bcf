/** One learner in two courses whose packages have the same id. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { formatProgress } from '#course/progress/format.ts';
import { clearProgress, EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { prepareWindow, save } from './launch-page.ts';
import {
  AFRESH,
  changeBrowser,
  EMPTY_LMS,
  exam,
  moduleWork,
  open,
  pass,
  seedDatabase,
  stateOf,
  stored,
  UNTOUCHED,
  withWork,
  work,
} from './launches.ts';
import { graded } from './test-lms.ts';

const moodle = (course, activity, options = {}) => ({
  course,
  root: `/pluginfile.php/${activity}/mod_scorm/${options.area ?? 'content'}/${options.upload ?? 1}/`,
  ...options,
});
const resultsOf = ({ values }) => values['cmi.suspend_data'];
const PASSED = ['passed', '90', []];

beforeEach(() => {
  prepareWindow();
  changeBrowser();
});
afterEach(() => vi.unstubAllEnvs());

describe.each([
  ['Moodle', moodle('2', 70), moodle('3', 80)],
  ['Moodle, with files from one folder', { course: '2', root: '/kurs/' }, { course: '3', root: '/kurs/' }],
  ['another LMS', { root: '/content/a/' }, { root: '/content/b/' }],
])('in %s', (_, first, second) => {
  it('an unconfirmed pass goes only to its own course', async () => {
    const server = await open(EMPTY_LMS, first);
    server.login++;
    await work(exam(90));
    const other = await open(EMPTY_LMS, second);
    expect([stateOf(other).slice(0, 2), resultsOf(other)]).toEqual([['incomplete', undefined], '{}']);
    expect(stateOf(await open(EMPTY_LMS, first))).toEqual(PASSED);
    expect(resultsOf(await open(other.values, second))).toBe('{}');
  });

  it('the progress before a failed exam stays in its own course', async () => {
    await pass(first, exam(50, false));
    expect(resultsOf(await open(EMPTY_LMS, second))).toBe('{}');
    expect(resultsOf(await open(EMPTY_LMS, first))).toContain('grades');
  });
});

it.each([
  ['content', 'content'],
  ['imsmanifest', 'imsmanifest'],
  ['content', 'imsmanifest'],
])(
  'an unconfirmed pass survives a new upload to the same Moodle activity, from %s to %s',
  async (from, to) => {
    await pass({ ...moodle('2', 70, { area: from }), isRefusing: true });
    expect(stateOf(await open(EMPTY_LMS, moodle('2', 70, { area: to, upload: 2 })))).toEqual(PASSED);
  },
);

it('a note with the whole path of a linked manifest belongs to its activity, and to no other', async () => {
  const linked = (activity, upload) => moodle('2', activity, { area: 'imsmanifest', upload });
  const note = { id: 5, module: '', start: 0, notedSince: 1, at: Date.now(), isUnconfirmed: true };
  await seedDatabase({
    'quorate.record quorate-en/': formatProgress(withWork(EMPTY_PROGRESS, exam(90))),
    'quorate.attempts quorate-en/': JSON.stringify([
      { ...note, courseId: '2', activity: linked(70, 1).root },
    ]),
  });
  expect(resultsOf(await open(EMPTY_LMS, linked(71, 1)))).toBe('{}');
  expect(stateOf(await open(EMPTY_LMS, linked(70, 2)))).toEqual(PASSED);
});

it('modules share their work within a Moodle course, and not with another', async () => {
  const all = (percent) => ['M5', 'M7', 'M8'].flatMap((name) => moduleWork(name, percent));
  await pass(moodle('2', 70, { module: 'M5' }), all(90));
  const other = await open(EMPTY_LMS, moodle('3', 81, { module: 'M7' }));
  expect([stateOf(other), resultsOf(other)]).toEqual([UNTOUCHED, '{}']);
  await work(all(70));
  expect(stateOf(await open(EMPTY_LMS, moodle('2', 72, { module: 'M8' })))).toEqual(['passed', '95', []]);
  expect(stateOf(await open(EMPTY_LMS, moodle('3', 82, { module: 'M8' })))).toEqual(['passed', '85', []]);
});

it('"Delete all" leaves the work in another Moodle course alone', async () => {
  const { values } = await pass(moodle('2', 70), [['cards', 'term:quorum', { due: 1 }]]);
  await open(EMPTY_LMS, moodle('3', 80));
  await save(clearProgress(stored(), Date.now()));
  await open(values, moodle('2', 70));
  expect(stored().sections).toHaveProperty('cards');
});

it('a record without a note opens only for the attempt that it was started for', async () => {
  const start = Date.now() - 1000;
  const record = withWork({ clearedAt: start, sections: {} }, exam(90));
  await seedDatabase({ [`quorate.record quorate-en/ ${start}`]: formatProgress(record) });
  expect(resultsOf(await open(EMPTY_LMS, { root: '/b/' }))).toBe('{}');
  const begun = { 'cmi.core.lesson_location': `index.html?attempt=${start}`, 'cmi.suspend_data': '{}' };
  expect(stateOf(await open(begun, { root: '/a/' })).slice(0, 2)).toEqual(['passed', '90']);
});

it('a record from an unknown path is not taken by a new attempt, at any launch', async () => {
  await seedDatabase({ 'quorate.record /old/': formatProgress(graded(90, true)) });
  const first = await open(EMPTY_LMS, { root: '/b/' });
  expect(stateOf(first)).toEqual(UNTOUCHED);
  expect(stateOf(await open(first.values, { root: '/b/' }))).toEqual(UNTOUCHED);
  expect(stateOf(await open({ 'cmi.suspend_data': '{}' }, { root: '/old/', id: 'own' }))).toEqual(PASSED);
});

describe('notes that name no course', () => {
  const begun = { 'cmi.core.lesson_location': 'index.html?attempt=5', 'cmi.suspend_data': '{}' };
  const seed = (module, entries) =>
    seedDatabase({
      'quorate.record quorate-en/': formatProgress(withWork(EMPTY_PROGRESS, entries)),
      'quorate.attempts quorate-en/': JSON.stringify([
        { id: 5, module, start: 0, notedSince: 1, at: Date.now(), isUnconfirmed: true },
      ]),
    });

  it('give their pass only to the attempt that they name', async () => {
    await seed('', exam(90));
    expect(stateOf(await open(EMPTY_LMS, moodle('3', 80)))).toEqual(AFRESH);
    expect(stateOf(await open(begun, moodle('2', 70)))).toEqual(PASSED);
  });

  it('pass no other module, also after a module without work has used their record', async () => {
    await seed('zfs', [...moduleWork('M5', 90), ...moduleWork('M8', 90)]);
    expect(stateOf(await open(EMPTY_LMS, moodle('3', 81, { module: 'M7' })))).toEqual(UNTOUCHED);
    expect(stateOf(await open(EMPTY_LMS, moodle('3', 82, { module: 'M8' })))).toEqual(AFRESH);
  });

  it('share their work again once their own attempt has been opened', async () => {
    await seed('zfs', [...moduleWork('M5', 90), ...moduleWork('M8', 90)]);
    await open(begun, moodle('2', 70, { module: 'M5' }));
    expect(stateOf(await open(EMPTY_LMS, moodle('2', 72, { module: 'M8' })))).toEqual(['passed', '95', []]);
  });
});
