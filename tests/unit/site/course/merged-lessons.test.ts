import { describe, expect, it } from 'vitest';
import type { Assignment } from '#course/assignment/assignment.ts';
import { collectHandIn } from '#course/assignment/collect.ts';
import { runAsync } from '#course/base/task.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { deckWithSlide } from '#presenter/slides.ts';
import { BASE_PLACEHOLDER } from '#site/build/placeholder.ts';
import { filesOfLanguage } from '#site/build/site-files.ts';
import { slideSources } from '#site/build/slides.ts';
import { currentLessonId, currentLessonPage } from '#site/course/merged-lessons.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { forwardingPages } from '#site/forwarding/pages.ts';
import { moveTabWork } from '#site/forwarding/tab-work.ts';
import { LESSON_LABS, stepLessons } from '#site/labs/catalog.ts';
import { plannedSlide } from '#site/presenter/planned-slide.ts';
import { withRelativeLinks } from '#tools/package/relative-links.ts';
import { taskRows } from '#widgets/activities/assignment/learner/task-rows.ts';

it.each([
  ['L0.2', 'getting-started/route-map', 'L0.1', 'getting-started/arriving'],
  ['L2.4', 'availability/mttr', 'L7.4', 'dual-node/fencing'],
  ['L4.3', 'raid/rebuild', 'L4.2', 'raid/write-hole'],
  ['L8.4', 'live-demo/screenshot', 'L10.1', 'ceph/ceph-in-ten-minutes'],
  ['L2.1', 'availability/formula', 'L2.1', 'availability/formula'],
])('%s at %s is now %s', (id, page, ...current) => {
  expect([currentLessonId(id), currentLessonPage(page)]).toEqual(current);
});

describe('a forwarding page', () => {
  it('leads to the successor in its language, under a sub-path and without scripts', async () => {
    const pages = await forwardingPages('/kurs/');
    expect(pages.get('raid/rebuild/index.html')?.toString()).toContain('<a href="/kurs/raid/write-hole/">');
    const english = filesOfLanguage(pages, 'en').get('en/raid/rebuild/index.html')?.toString();
    expect(english).toContain(
      '<noscript><meta http-equiv="refresh" content="0; url=/kurs/en/raid/write-hole/">',
    );
    expect(english).toContain('<meta name="robots" content="noindex">');
  });

  it('leads from the flash cards to the practice page, and from the quizzes to its list of them', async () => {
    const pages = await forwardingPages('/');
    expect(String(pages.get('flash-cards/index.html'))).toContain('<a href="/practice/">Training</a>');
    expect(String(pages.get('en/quiz/index.html'))).toContain('<a href="/en/practice/#quiz">Practice</a>');
  });

  it('names a file in a SCORM package', async () => {
    const path = 'en/raid/rebuild/index.html';
    const pages = await forwardingPages(`${BASE_PLACEHOLDER}/`);
    const html = withRelativeLinks(String(pages.get(path)), path);
    expect(html).toContain('<a href="../../../en/raid/write-hole/index.html">');
    expect(html).toContain('url=../../../en/raid/write-hole/index.html"');
  });

  it('moves the work in this tab, but replaces none and leaves other sites alone', () => {
    const items = new Map([
      ['quorate-kept /kurs/en/a/old/ l2-4', 'first release'],
      ['quorate-tab click /kurs/a/old/ cluster', 'PMX2'],
      ['quorate-kept /kurs/a/old/ cluster', 'older'],
      ['quorate-kept /kurs/b/new/ cluster', 'newer'],
      ['quorate-kept /other/a/old/ cluster', 'other site'],
    ]);
    const storage: Storage = {
      length: items.size,
      key: (index) => [...items.keys()][index] ?? null,
      getItem: (key) => items.get(key) ?? null,
      setItem: (key, value) => items.set(key, value),
      removeItem: (key) => items.delete(key),
      clear: () => items.clear(),
    };
    moveTabWork(storage, 'a/old', 'b/new', ['/kurs/', '/kurs/en/']);
    expect(Object.fromEntries(items)).toEqual({
      'quorate-kept /kurs/en/b/new/ l2-4': 'first release',
      'quorate-tab click /kurs/b/new/ cluster': 'PMX2',
      'quorate-kept /kurs/a/old/ cluster': 'older',
      'quorate-kept /kurs/b/new/ cluster': 'newer',
      'quorate-kept /other/a/old/ cluster': 'other site',
    });
  });
});

it('shows an assigned merged lesson as its successor, and hands it in under its task', async () => {
  const task = { id: 't1', kind: 'lesson', lesson: 'L2.4', title: 'MTTR', minutes: 8 } as const;
  const assignment: Assignment = { title: 'Week 1', note: '', createdAt: 1, tasks: [task] };
  const lesson = { id: 'L7.4', title: 'Fencing', href: '/en/dual-node/fencing/' };
  const syllabus = { modules: [], labs: [], tickets: [], lessons: [lesson], successors: { 'L2.4': 'L7.4' } };
  const record = withEntry(EMPTY_PROGRESS, 'lessons', 'L7.4', true, 1);
  expect(taskRows({ lang: 'en', syllabus, record, id: 'a', assignment })).toMatchObject([
    { task: { id: 't1', lesson: 'L7.4' }, title: lesson.title, href: lesson.href, status: 'done' },
  ]);
  const { handIn } = await runAsync(collectHandIn(record, assignment, 'Kim', 2, syllabus.successors));
  const before = await runAsync(collectHandIn(record, assignment, 'Kim', 2));
  expect(handIn).toEqual({ ...before.handIn, work: { t1: { isRead: true } } });
});

it('lists a merged lesson’s lab after the successor’s own, with a number of its own', () => {
  const labs = LESSON_LABS.filter(({ lesson }) => lesson.id === 'L7.4');
  expect(labs.map(({ id, number }) => [id, number])).toEqual([
    ['LAB-10', '7.4'],
    ['L2.4', '7.4b'],
  ]);
});

it('links a step that names a merged lesson to the successor', async () => {
  const lab = await loadExercise('L2.4', 'en');
  const steps = lab.steps.map((step) => ({ ...step, lesson: 'L4.3' }));
  expect(stepLessons({ ...lab, steps })['L4.3']?.href).toBe('/en/raid/write-hole/');
});

it.each([
  ['M2', 'slide-l2-4', 'M7'],
  ['M4', 'slide-l4-3', 'M4'],
  ['M8', 'slide-l8-4', 'M10'],
  ['M2', 'slide-unknown', 'M2'],
  ['M2', 'slide-agenda', 'M2'],
  ['talk', 'slide-l2-4', 'talk'],
] as const)('opens a link to the deck %s at %s in the deck %s', (deck, slide, expected) => {
  expect(deckWithSlide(slideSources('en').map(plannedSlide), deck, slide)).toBe(expected);
});
