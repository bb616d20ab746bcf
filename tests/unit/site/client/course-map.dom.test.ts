/** The learner's progress on the path, on the map and in the header, on markup as the components give it. */
import { expect, it } from 'vitest';
import { initGrowingCluster } from '#site/client/growing-cluster.ts';
import { initNextStepLinks } from '#site/client/next-step.ts';
import { initPaths } from '#site/client/path.ts';
import { initCompletionDisplay } from '#site/client/progress-map.ts';
import { LESSONS, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { coursePath } from '#site/course/course-path.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { setInView } from '../../support/dom.ts';
import { asAttribute, find, openPage, storeRecord } from './progress-page.ts';

const path = coursePath('en', () => true);
const [FIRST, SECOND] = SHORT_COURSE_LESSONS.map(({ id }) => id);
const DEEPER = LESSONS.find(({ core }) => !core).id;
const PASSED = { right: 9, total: 10 };
const FINISHED = { finishedAt: 1, hints: 0, solutions: 0 };
const SOLVED = {
  isSolved: true,
  isHarmless: true,
  isCauseRight: true,
  hints: 0,
  solutions: 0,
  finishedAt: 1,
};

const TICK = '<span class="read-mark" hidden></span>';
const row = (id: string, link = '', own = '') =>
  `<li class="map-row" data-step="${id}" ${own}><a data-lesson="${id}" ${link}>${TICK}</a></li>`;
const moduleQuiz = (id: string) => row(id, 'data-section="scores"', `data-module-quiz="${id}" hidden`);
const stop = (id: string) => `<li data-stop="${id}"><a>${TICK}</a><p>Not begun</p></li>`;
const counts = { open: '{done} of {total} solved', finished: '{done} solved' };
const status = {
  new: 'New',
  open: '{done} of {total}, {minutesLeft} min',
  retry: 'Quiz left',
};
const outline = {
  lessons: SHORT_COURSE_LESSONS.map(({ id }) => ({ id, minutes: 10 })),
  quizMinutes: 5,
};

const MARKUP = `<p data-core="${asAttribute({ outline, templates: status })}"></p>
  <a data-next-step="${asAttribute({ lang: 'en', path })}"></a>
  <nav data-path="${asAttribute({ path, counts })}">${['tour', 'core', 'first-hour', 'drills', 'exam'].map(stop).join('')}</nav>
  ${row(FIRST)}${row(SECOND)}<a data-lesson="LAB-01" data-section="labs">${TICK}</a>
  <details><summary data-fold-done="{done} done"></summary>
    ${row(DEEPER)}${row('part', 'data-section="scores" data-modules="clustering raid"')}${moduleQuiz('clustering')}${moduleQuiz('raid')}
  </details>`;

function open(entries = [], more = ''): void {
  storeRecord(entries);
  openPage(MARKUP + more, initPaths, initCompletionDisplay, initNextStepLinks, initGrowingCluster);
}

const namesOf = (selector: string) =>
  [...document.querySelectorAll(selector)].map((one) => {
    const { dataset } = one.closest<HTMLElement>('[data-stop], [data-lesson], [data-step]');
    return dataset.stop ?? dataset.lesson ?? dataset.step;
  });
const ticked = () => namesOf('.read-mark:not([hidden])');
const current = () => namesOf('[aria-current=step]');

it('shows a new learner no tick, and the tour as the next step', () => {
  open();
  expect([ticked(), current()]).toEqual([[], ['tour']]);
  expect(find('[data-next-step]').getAttribute('href')).toBe('/en/tour/');
  expect(['[data-core]', 'summary', '[data-stop=drills] p'].map((one) => find(one).textContent)).toEqual([
    'New',
    '',
    'Not begun',
  ]);
});

it('ticks finished stops, lessons and labs, and marks what comes next', () => {
  open([
    ['tour', 'read', true],
    ['lessons', FIRST, true],
    ['lessons', DEEPER, true],
    ['labs', 'first-hour', FINISHED],
    ['labs', 'LAB-01', FINISHED],
  ]);
  expect(ticked()).toEqual(['tour', 'first-hour', FIRST, 'LAB-01', DEEPER]);
  expect(current()).toEqual(['core', SECOND]);
  expect(find('summary').textContent).toBe('1 done');
  expect(find('[data-core]').textContent).toBe(
    `1 of ${SHORT_COURSE_LESSONS.length}, ${SHORT_COURSE_LESSONS.length * 10 - 5} min`,
  );
  expect(find('[data-next-step]').getAttribute('href')).toContain(SHORT_COURSE_LESSONS[1].slug);
});

it('follows the record while the page is open', () => {
  open([['lessons', FIRST, true]]);
  for (const { id } of SHORT_COURSE_LESSONS) progressStore.set('lessons', id, true);
  expect(find('[data-core]').textContent).toBe('Quiz left');
  expect(find('[data-next-step]').getAttribute('href')).toBe('/en/course/quiz/');
  progressStore.clear();
  expect([ticked(), current()]).toEqual([[], ['tour']]);
});

it('lists a module’s quiz once it is begun, and ticks the part’s quiz when all its modules are passed', () => {
  open([['scores', 'clustering', PASSED]]);
  expect([ticked(), namesOf('[data-module-quiz]:not([hidden])')]).toEqual([['clustering'], ['clustering']]);
  progressStore.set('scores', 'raid', { right: 1, total: 10 });
  expect([ticked(), find('[data-module-quiz=raid]').hidden]).toEqual([['clustering'], false]);
  progressStore.set('scores', 'raid', PASSED);
  expect(ticked()).toEqual(['part', 'clustering', 'raid']);
});

it('counts the solved incidents, and ticks their stop with the third', () => {
  open([['drills', 'one', SOLVED]]);
  expect([ticked(), find('[data-stop=drills] p').textContent]).toEqual([[], '1 of 3 solved']);
  for (const id of ['two', 'three']) progressStore.set('drills', id, SOLVED);
  expect([ticked(), find('[data-stop=drills] p').textContent]).toEqual([['drills'], '3 solved']);
});

it('ticks the tour when its end comes into view', () => {
  open([], '<p data-tour></p>');
  expect(ticked()).toEqual([]);
  setInView(find('nav'));
  expect(ticked()).toEqual(['tour']);
});

it('gives the shop’s cluster the piece of each finished lesson, in any order, and names the first missing one', () => {
  const pieces = [
    { name: 'server', lesson: FIRST, caption: 'Next: a server' },
    { name: 'mirror', lesson: SECOND, caption: 'Next: a mirror' },
  ];
  const groups = ['server', 'mirror', 'mirror'].map((name) => `<g data-piece="${name}" data-missing></g>`);
  const growth = asAttribute({ pieces, complete: 'Complete' });
  open(
    [],
    `<figure data-growing="${growth}"><svg>${groups.join('')}</svg><figcaption></figcaption></figure>`,
  );
  const shown = () => [
    ...[...document.querySelectorAll('[data-piece]:not([data-missing])')].map(({ dataset }) => dataset.piece),
    find('figcaption').textContent,
  ];
  expect(shown()).toEqual(['Next: a server']);
  progressStore.set('lessons', SECOND, true);
  expect(shown()).toEqual(['mirror', 'mirror', 'Next: a server']);
  progressStore.set('lessons', FIRST, true);
  expect(shown()).toEqual(['server', 'mirror', 'mirror', 'Complete']);
  progressStore.clear();
  expect(shown()).toEqual(['Next: a server']);
});

it('gives each piece of the shop’s cluster in one lesson of the short course', () => {
  const given = SHORT_COURSE_LESSONS.flatMap(({ gives }) => gives ?? []);
  expect(given).toEqual(['server', 'heartbeat', 'mirror', 'link', 'replica', 'qdevice', 'ha']);
});
