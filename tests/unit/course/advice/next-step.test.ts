import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { nextStep } from '../../../../src/course/record/learning-path.ts';
import { EMPTY_RECORD } from '../../../../src/course/record/record.ts';
import { summarize, withSummary } from '../../../../src/course/record/summary.ts';
import { CORE_LESSONS } from '../../../../src/site/course/course-map.ts';
import {
  linkAfterActivity,
  nextLink,
  pathInPackage,
} from '../../../../src/widgets/study/progress/next-link.ts';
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
const CORE = CORE_LESSONS.map(({ id }) => id);
const CORE_DONE = [...read(...CORE), score('course', 8)];
/** The lessons in the order of the route, which ends with the introduction. */
const ROUTE = [...new Set([...CORE, ...LESSONS.filter((id) => !MODULE_0.includes(id)), ...MODULE_0])];
/** The first lesson of the route that the placement test does not ask about in these modules. */
const firstUntested = (modules: typeof MODULES) =>
  ROUTE.find((id) => !modules.some(({ lessons }) => lessons.includes(id)));
const FIRST_HOUR = [lab('first-hour', { solutions: 19 })];
const BEGUN = [['runs', 'lab:first-hour', { done: 'create' }]];
const TESTING = [['quizzes', 'placement', {}]];
const EVERYTHING = [
  ...read(...LESSONS),
  ...LABS.map((id) => lab(id)),
  ...course.modules.map(({ slug }) => score(slug, 10)),
  score('course', 10),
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
  ['L1.1', 'after only the quiz of the core', [[score('course', 5)]]],
  ['L1.1', 'after one lesson from the middle of the core', [read('L7.2')]],
  ['L1.1', 'after the first hour', [read('L7.3'), FIRST_HOUR]],
  ['L1.1', 'for someone who began with the introduction', [read('L0.1')]],
  ['L1.2', 'for someone who began with the core', [BEGUN, read('L1.1')]],
  ['L1.1', 'for someone who gave up the first hour', [BEGUN, read('L4.1', 'L4.2')]],
  ['L1.1', 'for someone who solves drills', [DRILLS]],
  ['L3.1', 'halfway through the earlier order', [read(...LESSONS.slice(0, LESSONS.indexOf('L2.3')))]],
  ['course', 'after the core lessons', [read(...CORE)]],
  ['course', 'after failing their quiz', [read(...CORE), [score('course', 1)]]],
  ['course', 'after a deeper lesson, while their quiz is open', [read(...CORE), read('L1.4')]],
  [
    'course',
    'after failing it and doing a deeper lab',
    [read(...CORE), [score('course', 1)], [lab('LAB-10'), ['lessons', 'L7.4', true]]],
  ],
  ['L1.4', 'after passing their quiz', [read(...CORE), [score('course', 8)]]],
  ['clustering', 'after the deeper lessons of a module', [CORE_DONE, read('L1.4')]],
  ['L3.3', 'after reading on without the quizzes', [CORE_DONE, read('L1.4'), read('L2.3'), read('L3.2')]],
  ['placement', 'while the test is running', [BEGUN, TESTING]],
  ['L1.1', 'when the test was abandoned', [TESTING, read('L0.1')]],
  [
    firstUntested(MODULES.filter(({ id }) => id === 'M1')),
    'when later modules can be skipped',
    [BEGUN, placementEntries(placementResultFor('M1', 'M3', 'M4'))],
  ],
  [
    firstUntested(MODULES),
    'after a perfect placement test',
    [placementEntries(takePlacement(answerCorrectly))],
  ],
  ['exam', 'while a part is open', [[['exams', '1', { clock: {} }]]]],
  ['exam', 'after a failed practical part', [failed(90)]],
  ['L1.1', 'after a failed written part', [read('L0.1'), failed(20)]],
  ['labs', 'after all lessons and quizzes', [EVERYTHING.filter(([section]) => section !== 'labs')]],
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

  it('is never a lesson beyond the first unread one of the route', () => {
    fc.assert(
      fc.property(fc.shuffledSubarray(LESSONS), (lessons) => {
        const { kind, id } = nextStep(recordOf(FIRST_HOUR, ...lessons.map((one) => read(one))), path);
        if (kind === 'lesson') expect(id).toBe(ROUTE.find((one) => !lessons.includes(one)));
      }),
    );
  });

  it('can be derived from the summary stored in an LMS', () => {
    const record = withSummary(EMPTY_RECORD, summarize(recordOf(read(...MODULE_0, 'L1.1'))));
    expect(nextStep(record, path).id).toBe('L1.2');
  });
});

describe('the button', () => {
  it('leads through the core, its quiz and then every other step, and agrees with the landing page', () => {
    const sessions: unknown[][] = [FIRST_HOUR];
    const visited: string[] = [];
    for (const _ of [...path.steps, path.coreQuiz]) {
      const { kind, id, slug } = nextStep(recordOf(...sessions), path);
      const atEnd = nextLink('en', recordOf(...sessions), path, slug);
      visited.push(id);
      sessions.push(kind === 'lesson' ? read(id) : [score(id, 8)]);
      expect(atEnd.href).toBe(nextLink('en', recordOf(...sessions), path).href);
    }
    expect(visited.slice(0, CORE.length + 1)).toEqual([...CORE, 'course']);
    expect(visited.slice(CORE.length + 1).filter((id) => LESSONS.includes(id))).toEqual(
      ROUTE.slice(CORE.length),
    );
    expect(new Set(visited).size).toBe(path.steps.length + 1);
    expect(nextStep(recordOf(...sessions), path).id).toBe('labs');
  });

  it.each([
    [undefined, [], 'Begin with the quick start'],
    [undefined, BEGUN, 'Continue: Quick start'],
    ['dual-node/qdevice', BEGUN, 'Next: Quick start'],
    ['clustering/what-a-cluster-is', [], `Next: ${CORE_LESSONS[1].title.en}`],
    ['ceph/zfs-or-ceph', read(...CORE), 'Next: Recap and quiz'],
    [undefined, CORE_DONE, 'Go deeper: What a cluster shares, and what it does not'],
    ['course', CORE_DONE, 'Go deeper: What a cluster shares, and what it does not'],
    [undefined, [...read(...CORE), score('course', 2)], 'Continue: Recap and quiz'],
    ['clustering/central-management', [], 'Start the short course'],
    ['clustering/central-management', read('L2.3'), 'Start the short course'],
    ['clustering/central-management', read('L1.1'), 'Next: Live migration'],
    ['zfs/quiz', [], 'Skip the quiz'],
    ['clustering/quiz', [], 'Skip the quiz'],
  ])('has the expected label at the end of %s (%#)', (page, entries, label) => {
    expect(nextLink('en', recordOf(entries), path, page).label).toBe(label);
  });

  it.each([
    ['dual-node/qdevice', [], 'dual-node/configuring-ha'],
    ['clustering/quorum', read(...LESSONS), 'availability/formula'],
    ['ceph/zfs-or-ceph', [], 'course/quiz'],
    ['zfs/copy-on-write', [], 'zfs/pools'],
    ['zfs/pools', read('L1.1'), 'clustering/live-migration'],
    ['zfs/pools', CORE_DONE, 'zfs/quiz'],
    ['zfs/quiz', CORE_DONE, 'zfs-limits/usable-capacity'],
    ['course/quiz', read(...CORE), 'clustering/central-management'],
    ['course', [], 'clustering/what-a-cluster-is'],
    ['zfs-limits', [], 'zfs-limits/growing'],
    ['zfs-limits', read('L6.3'), 'zfs-limits/usable-capacity'],
    ['getting-started/arriving', [], 'clustering/what-a-cluster-is'],
  ])('leads on from %s (%#)', (page, entries, target) => {
    expect(nextLink('en', recordOf(entries), path, page).href).toBe(`/en/${target}/`);
  });

  it('stays in the module until its quiz in the LMS package of one module', () => {
    vi.stubGlobal('window', { quorateIsModulePackage: true });
    const inPackage = pathInPackage(path);
    vi.unstubAllGlobals();
    const own = path.steps.filter(({ slug }) => slug.startsWith('zfs/'));
    for (const [at, { slug }] of own.entries()) {
      const record = recordOf(...own.slice(0, at).map(({ id }) => read(id)));
      expect(nextLink('en', record, inPackage, own[at - 1]?.slug ?? 'zfs').href).toBe(`/en/${slug}/`);
    }
  });

  it('leads from a lab back to its lesson until that is read', () => {
    const from = { path: '/en/getting-started/arriving/', href: '/en/getting-started/arriving/#card' };
    const hrefWith = (entries: unknown[]): string =>
      linkAfterActivity('en', recordOf(entries), path, '/en/labs/l0-1/', from).href;
    expect(hrefWith([])).toBe(from.href);
    expect(hrefWith(read('L0.1'))).toBe('/en/clustering/what-a-cluster-is/');
  });

  it('leads from the end of the first hour to the first core lesson', () => {
    expect(linkAfterActivity('en', EMPTY_RECORD, path, '/en/first-hour/').href).toBe(
      '/en/clustering/what-a-cluster-is/',
    );
  });
});
