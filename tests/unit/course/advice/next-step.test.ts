import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nextStep } from '../../../../src/course/record/learning-path.ts';
import { coursePercent } from '../../../../src/course/record/progress.ts';
import { EMPTY_RECORD } from '../../../../src/course/record/record.ts';
import { summarize, withSummary } from '../../../../src/course/record/summary.ts';
import { linkAfterActivity, nextLink } from '../../../../src/widgets/study/progress/next-link.ts';
import {
  answerCorrectly,
  course,
  drill,
  LABS,
  LESSONS,
  lab,
  MODULES,
  open,
  PASS,
  placementEntries,
  placementResultFor,
  read,
  recordOf,
  score,
  takePlacement,
} from './learners.ts';

const { path } = course;
const MODULE_0 = course.modules[0].lessons.map(({ id }) => id);
const lastPageOf = (module: string) =>
  `${module}/${course.modules.find(({ slug }) => slug === module).lessons.at(-1).slug}`;
/** The first lesson that the placement test does not ask about in these modules. */
const firstUntested = (modules: typeof MODULES) =>
  LESSONS.find((id) => !modules.some(({ lessons }) => lessons.includes(id)));
const FIRST_HOUR = [lab('first-hour', { solutions: 19 })];
const BEGUN = [['runs', 'lab:first-hour', { done: 'create' }]];
const TESTING = [['quizzes', 'placement', {}]];
const EVERYTHING = [
  ...read(...LESSONS),
  ...LABS.map((id) => lab(id)),
  ...course.modules.map(({ slug }) => score(slug, 10)),
];
const DRILLS = ['reboot-1', 'space-1', 'join-1'].map((id) => drill(id));
const failed = (percent: number) => [
  ['exams', '1', { practical: {} }],
  ['grades', '1', { finishedAt: 1, percent, isPassed: false }],
];

const LEARNERS: [expected: string, when: string, sittings: unknown[][]][] = [
  ['first-hour', 'for a newcomer', []],
  ['first-hour', 'after only a bet', [[['bet', 'bet', 'v1']]]],
  ['first-hour', 'after a placement test without any knowledge', [placementEntries(placementResultFor())]],
  ['first-hour', 'while it is unfinished', [read('L0.1'), BEGUN]],
  ['first-hour', 'after reading one of the lessons that it links to', [BEGUN, read('L7.3')]],
  ['L0.1', 'after the first hour', [read('L7.3'), FIRST_HOUR]],
  ['L0.2', 'for someone who began with the lessons', [read('L0.1')]],
  ['L0.1', 'for someone who gave up the first hour', [BEGUN, read('L4.1', 'L4.2')]],
  ['L0.1', 'for someone who solves drills', [DRILLS]],
  ['getting-started', 'after the lessons of a module', [read(...MODULE_0)]],
  ['L1.1', 'after the quiz, whatever its score', [read(...MODULE_0), [score('getting-started', 1)]]],
  ['L1.2', 'after reading on without the quiz', [read(...MODULE_0), read('L1.1')]],
  ['placement', 'while the test is running', [BEGUN, TESTING]],
  ['L0.2', 'when the test was abandoned', [TESTING, read('L0.1')]],
  [
    firstUntested(MODULES.filter(({ id }) => id === 'M0')),
    'when later modules can be skipped',
    [BEGUN, placementEntries(placementResultFor('M0', 'M2', 'M3'))],
  ],
  [
    firstUntested(MODULES),
    'after a perfect placement test',
    [placementEntries(takePlacement(answerCorrectly))],
  ],
  ['exam', 'while a part is open', [[['exams', '1', { clock: {} }]]]],
  ['exam', 'after a failed practical part', [failed(90)]],
  ['L0.2', 'after a failed written part', [read('L0.1'), failed(20)]],
  ['drills', 'at the end of the course', [EVERYTHING]],
  ['exam', 'after three drills', [EVERYTHING, DRILLS]],
  ['done', 'after the exam', [[PASS]]],
];

describe('the next step', () => {
  it.each(LEARNERS)('is %s %s, whichever lesson is opened in between', (expected, _, sessions) => {
    expect(nextStep(recordOf(...sessions), path).id).toBe(expected);
    for (const lesson of LESSONS)
      expect(nextStep(recordOf(...sessions, open(lesson)), path).id).toBe(expected);
  });

  it('is never a lesson beyond the first unread one', () => {
    fc.assert(
      fc.property(fc.shuffledSubarray(LESSONS), (lessons) => {
        const { kind, id } = nextStep(recordOf(FIRST_HOUR, ...lessons.map((one) => read(one))), path);
        if (kind === 'lesson') expect(id).toBe(LESSONS.find((one) => !lessons.includes(one)));
      }),
    );
  });

  it('can be derived from the summary stored in an LMS', () => {
    const record = withSummary(EMPTY_RECORD, summarize(recordOf(read(...MODULE_0, 'L1.1'))));
    expect(nextStep(record, path).id).toBe('L1.2');
  });
});

describe('the button', () => {
  it('leads through every lesson and quiz, and agrees with the landing page all the way', () => {
    const sessions: unknown[][] = [FIRST_HOUR];
    for (const { kind, id, slug } of path.steps) {
      expect(nextLink('en', recordOf(...sessions), path).href).toBe(`/en/${slug}/`);
      const atEnd = nextLink('en', recordOf(...sessions), path, slug);
      sessions.push(kind === 'quiz' ? [score(id, 8)] : read(id));
      expect(atEnd.href).toBe(nextLink('en', recordOf(...sessions), path).href);
    }
  });

  it.each([
    [undefined, [], 'Start the first hour'],
    [undefined, BEGUN, 'Continue: The first hour'],
    ['dual-node/qdevice', BEGUN, 'Continue: The first hour'],
    ['dual-node/qdevice', [], 'Continue: 7.4'],
    [lastPageOf('dual-node'), [], 'Continue: Quiz on module 7'],
    ['zfs', read('L5.1'), 'Continue: 5.2'],
    ['zfs/quiz', [], 'Skip the quiz'],
    [lastPageOf('exam'), [score('exam', 8)], 'Continue: 0.1'],
  ])('has the expected label at the end of %s (%#)', (page, entries, label) => {
    expect(nextLink('en', recordOf(entries), path, page).label).toContain(label);
  });

  it('leads from a lab back to its lesson until that is read', () => {
    const from = { path: '/en/getting-started/arriving/', href: '/en/getting-started/arriving/#card' };
    const hrefWith = (entries: unknown[]): string =>
      linkAfterActivity('en', recordOf(entries), path, '/en/labs/l0-1/', from).href;
    expect(hrefWith([])).toBe(from.href);
    expect(hrefWith(read('L0.1'))).toBe('/en/getting-started/route-map/');
  });

  it('leads from the end of the first hour to lesson 0.1', () => {
    expect(linkAfterActivity('en', EMPTY_RECORD, path, '/en/first-hour/').label).toContain('0.1');
  });
});

it.each([
  [0, open('L0.1')],
  [1, BEGUN],
  [Math.floor(100 / (course.modules.length + 1)), FIRST_HOUR],
  [100, EVERYTHING],
  [100, [...FIRST_HOUR, ...EVERYTHING]],
])('the course is %i per cent done (%#)', (percent, entries) => {
  expect(coursePercent(recordOf(entries), course.modules)).toBe(percent);
});
