import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { finishedStops, stopOf } from '#course/progress/learning-path.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { linkAfterActivity, nextLink, pathInPackage } from '#widgets/study/progress/next-link.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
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
const CORE = SHORT_COURSE_LESSONS.map(({ id }) => id);
/** Makes L1.4 the last deeper lesson of its module, also after an author has added one. */
const OTHER_DEEPER_READ = read(...LESSONS.filter((id) => /^L1\.(?!4$)/.test(id) && !CORE.includes(id)));
const SHORT_COURSE_DONE = [...read(...CORE), score('course', 8)];
/** The first core lesson that the placement test does not ask about in these modules. */
const firstUntested = (modules: typeof MODULES) =>
  CORE.find((id) => !modules.some(({ lessons }) => lessons.includes(id)));
const BUILD_A_CLUSTER = [lab('first-hour', { solutions: 19 })];
const TOUR = [['tour', 'read', true]];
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
  ['tour', 'for a newcomer', []],
  ['tour', 'after only a bet', [[['bet', 'bet', 'v1']]]],
  ['L1.1', 'for someone who passed the tour by and opened it', [open('L1.1')]],
  ['L1.1', 'after the tour', [TOUR]],
  ['L1.1', 'for someone who left "Build a cluster" for the tour', [BEGUN, TOUR]],
  ['first-hour', 'for someone who went from the tour into it', [TOUR, BEGUN]],
  ['tour', 'after a placement test without any knowledge', [placementEntries(placementResultFor())]],
  ['first-hour', 'while it is unfinished', [read('L0.1'), BEGUN]],
  ['first-hour', 'after reading one of the lessons that it links to', [BEGUN, read('L7.3')]],
  ['L1.1', 'after only the quiz of the core', [[score('course', 5)]]],
  ['L1.1', 'after one lesson from the middle of the core', [read('L7.2')]],
  ['L1.1', 'after "Build a cluster"', [read('L7.3'), BUILD_A_CLUSTER]],
  ['L1.1', 'for someone who began with the introduction', [read('L0.1')]],
  ['L1.2', 'for someone who began with the core', [BEGUN, read('L1.1')]],
  ['L1.1', 'for someone who gave up "Build a cluster"', [BEGUN, read('L4.1', 'L4.2')]],
  ['drills', 'for someone who began with a drill', [DRILLS.slice(0, 1)]],
  ['L1.2', 'for someone who read on after a drill', [DRILLS.slice(0, 1), read('L1.1')]],
  ['L1.1', 'for someone who has only solved three drills', [DRILLS]],
  ['L3.1', 'halfway through the earlier order', [read(...LESSONS.slice(0, LESSONS.indexOf('L2.3')))]],
  ['course', 'after the core lessons', [read(...CORE)]],
  ['course', 'after failing their quiz', [read(...CORE), [score('course', 1)]]],
  ['course', 'after a deeper lesson, while their quiz is open', [read(...CORE), read('L1.4')]],
  [
    'course',
    'after failing it and doing a deeper lab',
    [read(...CORE), [score('course', 1)], [lab('LAB-10'), ['lessons', 'L7.4', true]]],
  ],
  ['first-hour', 'after passing their quiz', [read(...CORE), [score('course', 8)]]],
  ['first-hour', 'after a deeper lesson too', [SHORT_COURSE_DONE, read('L1.4')]],
  ['first-hour', 'when it was begun before the short course', [BEGUN, SHORT_COURSE_DONE]],
  ['drills', 'after the short course and "Build a cluster"', [BUILD_A_CLUSTER, SHORT_COURSE_DONE]],
  [
    'drills',
    'after two drills, without "Build a cluster"',
    [SHORT_COURSE_DONE, DRILLS.slice(1), read('L1.4')],
  ],
  ['exam', 'after three drills, without "Build a cluster"', [SHORT_COURSE_DONE, DRILLS]],
  [
    'exam',
    'when it was begun before "Build a cluster" and the drills',
    [SHORT_COURSE_DONE, [['exams', '1', { clock: {} }]], read('L1.4')],
  ],
  ['L1.4', 'after the short course and a failed written part', [SHORT_COURSE_DONE, failed(20)]],
  ['placement', 'while the test is running', [BEGUN, TESTING]],
  ['L1.1', 'when the test was abandoned', [TESTING, read('L0.1')]],
  [
    firstUntested(MODULES.filter(({ id }) => id === 'M1')),
    'when later modules can be skipped',
    [BEGUN, placementEntries(placementResultFor('M1', 'M3', 'M4'))],
  ],
  ['first-hour', 'after a perfect placement test', [placementEntries(takePlacement(answerCorrectly))]],
  ['exam', 'while a part is open', [[['exams', '1', { clock: {} }]]]],
  ['exam', 'after a failed practical part', [failed(90)]],
  ['L1.1', 'after a failed written part', [read('L0.1'), failed(20)]],
  ['first-hour', 'after all lessons, labs and quizzes', [EVERYTHING]],
  ['exam', 'after all lessons and a failed written part', [EVERYTHING, failed(20)]],
  ['exam', 'after three drills', [EVERYTHING, DRILLS]],
  ['done', 'after the exam', [[PASS]]],
];

describe('the next step', () => {
  it.each(LEARNERS)('is %s %s, whichever later lesson is opened in between', (expected, _, sessions) => {
    expect(nextStep(recordOf(...sessions), path).id).toBe(expected);
    for (const lesson of LESSONS.filter((id) => id !== CORE[0]))
      expect(nextStep(recordOf(...sessions, open(lesson)), path).id).toBe(expected);
  });

  it('is never a lesson beyond the first unread one of the short course', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray(LESSONS), (lessons) => {
        const { kind, id } = nextStep(recordOf(BUILD_A_CLUSTER, ...lessons.map((one) => read(one))), path);
        if (kind === 'lesson') expect(id).toBe(CORE.find((one) => !lessons.includes(one)));
      }),
    );
  });

  it('can be derived from the summary stored in an LMS', () => {
    const record = withSummary(EMPTY_PROGRESS, summarize(recordOf(read(...MODULE_0, 'L1.1'))));
    expect(nextStep(record, path).id).toBe('L1.2');
  });
});

describe('the stops', () => {
  it.each([
    [[], []],
    [TOUR, ['tour']],
    [read(...CORE), []],
    [SHORT_COURSE_DONE, ['core']],
    [BEGUN, []],
    [BUILD_A_CLUSTER, ['first-hour']],
    [[...DRILLS.slice(1), drill('reboot-1', { isSolved: false })], []],
    [DRILLS, ['drills']],
    [failed(90), []],
    [[PASS], ['exam']],
  ])('are ticked only by their own results (%#)', (entries, ticked) => {
    const finished = finishedStops(recordOf(entries), path);
    expect(Object.keys(finished).filter((stop) => finished[stop])).toEqual(ticked);
  });

  it('keep the tour out of what an LMS stores', () => {
    expect(summarize(recordOf(TOUR, read('L1.1')))).toBe(summarize(recordOf([], read('L1.1'))));
  });
});

describe('the button', () => {
  it('leads through the five stops in order, and the end of each page agrees with the landing page', () => {
    const sessions: unknown[][] = [];
    const visited: string[] = [];
    const drills = [...DRILLS];
    for (
      let step = nextStep(EMPTY_PROGRESS, path);
      step !== path.done;
      step = nextStep(recordOf(...sessions), path)
    ) {
      const before = recordOf(...sessions);
      const { kind, id, slug } = step;
      const work = { tour: TOUR, 'core-quiz': [score(id, 8)], 'first-hour': BUILD_A_CLUSTER, exam: [PASS] };
      visited.push(stopOf(step));
      sessions.push(kind === 'drills' ? [drills.pop()] : (work[kind] ?? read(id)));
      const after = recordOf(...sessions);
      const atEnd = ['tour', 'lesson'].includes(kind)
        ? nextLink('en', before, path, slug)
        : linkAfterActivity('en', after, path, `/en/${slug}/`);
      expect(atEnd.href).toBe(nextLink('en', after, path).href);
    }
    expect([...new Set(visited)]).toEqual(['tour', 'core', 'first-hour', 'drills', 'exam']);
    expect(visited).toHaveLength(1 + CORE.length + 1 + 1 + DRILLS.length + 1);
    expect(Object.values(finishedStops(recordOf(...sessions), path))).not.toContain(false);
  });

  it('leads from the first deeper lesson through all the others and each part’s quiz to the exam', () => {
    const sessions: unknown[][] = [SHORT_COURSE_DONE, DRILLS];
    const steps = [...path.steps, ...path.parts.map(({ quiz }) => quiz)];
    const visited: string[] = [];
    for (let href = '/en/clustering/central-management/'; href !== '/en/exam/final/';) {
      const { kind, id, slug } = steps.find((step) => pagePath('en', step.slug) === href);
      visited.push(id);
      sessions.push(kind === 'lesson' ? read(id) : [score(id, 8)]);
      const record = recordOf(...sessions);
      ({ href } =
        kind === 'lesson'
          ? nextLink('en', record, path, slug)
          : linkAfterActivity('en', record, path, '/en/practice/'));
    }
    const deeper = LESSONS.filter((id) => !CORE.includes(id));
    expect(visited.toSorted()).toEqual([...deeper, ...path.parts.map(({ quiz }) => quiz.id)].toSorted());
  });

  it.each([
    [undefined, [], expect.stringMatching(/^Start the tour · 12\smin$/)],
    ['tour', [], 'Start the short course'],
    ['tour', read('L1.1'), 'Next: Live migration'],
    [undefined, BEGUN, 'Continue: Build a cluster'],
    ['dual-node/qdevice', BEGUN, 'Next: Build a cluster'],
    ['clustering/what-a-cluster-is', [], `Next: ${SHORT_COURSE_LESSONS[1].title.en}`],
    ['ceph/zfs-or-ceph', read(...CORE), 'Next: Recap and quiz'],
    [undefined, SHORT_COURSE_DONE, expect.stringMatching(/^Now build a cluster yourself · 30\smin$/)],
    [undefined, [...SHORT_COURSE_DONE, ...BUILD_A_CLUSTER], 'Next: Incident drills'],
    [undefined, [...SHORT_COURSE_DONE, DRILLS[0]], 'Continue: Incident drills'],
    [undefined, [...read(...CORE), score('course', 2)], 'Continue: Recap and quiz'],
    ['clustering/central-management', OTHER_DEEPER_READ, 'Start the short course'],
    ['clustering/central-management', [...OTHER_DEEPER_READ, ...read('L2.3')], 'Start the short course'],
    ['clustering/central-management', [...OTHER_DEEPER_READ, ...read('L1.1')], 'Next: Live migration'],
    ['zfs/quiz', [], 'Skip the quiz'],
    ['clustering/quiz', [], 'Skip the quiz'],
  ])('has the expected label at the end of %s (%#)', (page, entries, label) => {
    expect(nextLink('en', recordOf(entries), path, page).label).toEqual(label);
  });

  it.each([
    ['dual-node/qdevice', [], 'dual-node/configuring-ha'],
    ['clustering/quorum', read(...LESSONS), 'availability/formula'],
    ['ceph/zfs-or-ceph', [], 'course/quiz'],
    ['zfs/copy-on-write', [], 'zfs/pools'],
    ['zfs/pools', read('L1.1', 'L5.2'), 'clustering/live-migration'],
    ['zfs/pools', SHORT_COURSE_DONE, 'zfs-limits/usable-capacity'],
    ['clustering/central-management', [...OTHER_DEEPER_READ, ...SHORT_COURSE_DONE], 'practice#?quiz=part:1'],
    [
      'clustering/central-management',
      [...OTHER_DEEPER_READ, ...SHORT_COURSE_DONE, score('clustering', 8)],
      'first-hour',
    ],
    ['zfs/quiz', SHORT_COURSE_DONE, 'first-hour'],
    ['zfs-limits', [], 'zfs-limits/growing'],
    ['zfs-limits', read('L6.3'), 'zfs-limits/usable-capacity'],
    ['getting-started/arriving', [], 'clustering/what-a-cluster-is'],
  ])('leads on from %s (%#)', (page, entries, target) => {
    expect(nextLink('en', recordOf(entries), path, page).href).toBe(pagePath('en', target));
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

  it('leads from the end of "Build a cluster" to the first core lesson', () => {
    expect(linkAfterActivity('en', EMPTY_PROGRESS, path, '/en/first-hour/').href).toBe(
      '/en/clustering/what-a-cluster-is/',
    );
  });
});
