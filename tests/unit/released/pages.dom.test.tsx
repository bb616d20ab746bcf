/** Samples in the widget of their page, with the texts and settings that a browser test would look for. */
import { fireEvent, render } from '@testing-library/preact/pure';
import { afterEach, expect, test, vi } from 'vitest';
import { BLOCKS } from '#course/exam/blueprint.ts';
import { formatProgress } from '#course/progress/format.ts';
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import { MODULE_QUIZ_SIZE, SHORT_COURSE_QUIZ_SIZE } from '#course/quiz/draw.ts';
import { COURSE, PARTS, PLACEMENT_QUESTIONS, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { courseOutline } from '#site/course/progress-outline.ts';
import { ticketSummaries } from '#site/exercises/tickets.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { partQuizzes } from '#site/quizzes/part-quizzes.ts';
import { placementModules } from '#site/quizzes/placement.ts';
import { practiceCatalog } from '#site/quizzes/practice.ts';
import DrillList from '#widgets/activities/drill/DrillList.tsx';
import Exam from '#widgets/activities/exam/Exam.tsx';
import Calculator from '#widgets/explorables/availability/calculator/Calculator.tsx';
import ClusterPlanner from '#widgets/explorables/availability/cluster-planner/ClusterPlanner.tsx';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import ExpansionGame from '#widgets/explorables/zfs/expand-pool/ExpansionGame.tsx';
import FromAToB from '#widgets/explorables/zfs/expand-pool/FromAToB.tsx';
import RemoveCheck from '#widgets/explorables/zfs/expand-pool/RemoveCheck.tsx';
import Placement from '#widgets/study/placement/Placement.tsx';
import Practice from '#widgets/study/practice/Practice.tsx';
import Progress from '#widgets/study/progress/Progress.tsx';
import PartQuizzes from '#widgets/study/quiz/PartQuizzes.tsx';
import Quiz from '#widgets/study/quiz/Quiz.tsx';
import { adoptParts, writeAnchor } from '#widgets/ui/frame/address.ts';
import { parseFragment } from '#widgets/ui/frame/fragment.ts';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { readSettings, readText, squeeze, wantedSettings } from '../../released/read-page.ts';
import { madeAt, pathOf } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { serveQuestions } from './questions.ts';
import { expectTexts, recordOf } from './support.ts';

const course = await courseOutline('en', () => true);
const tickets = await ticketSummaries('en');
const idsOf = (items) => items.map(({ id }) => id);
const parts = PARTS.map((part) => ({ title: part.quiz, modules: idsOf(part.modules) }));
const exam = { parts, path: course.path, tasks: [], tickets, lessons: {}, hours: 1 };
const shortCourseQuiz = {
  quiz: SHORT_COURSE_QUIZ,
  modules: idsOf(COURSE),
  lessons: idsOf(SHORT_COURSE_LESSONS),
  size: SHORT_COURSE_QUIZ_SIZE,
};
const zfsQuiz = { quiz: 'zfs', modules: ['M5'], size: MODULE_QUIZ_SIZE };

const WIDGETS = {
  '/progress/': (lang) => <Progress lang={lang} course={course} />,
  '/exam/final/': (lang) => <Exam lang={lang} course={exam} />,
  '/drills/': (lang) => <DrillList lang={lang} tickets={tickets} />,
  '/course/quiz/': (lang) => <Quiz lang={lang} {...shortCourseQuiz} />,
  '/zfs/quiz/': (lang) => <Quiz lang={lang} {...zfsQuiz} />,
  '/quiz/': (lang) => <PartQuizzes {...partQuizzes(lang)} />,
  '/practice/': (lang) => (
    <Practice {...partQuizzes(lang)} blockNames={idsOf(BLOCKS)} catalog={practiceCatalog(lang)} />
  ),
  '/placement/': (lang) => (
    <Placement
      lang={lang}
      course={course}
      modules={placementModules(COURSE, PLACEMENT_QUESTIONS, localBank(lang))}
    />
  ),
  '/tools/availability-calculator/': (lang) => <Calculator lang={lang} isTool />,
  '/embed/calculator/': (lang) => <Calculator lang={lang} isTool />,
  '/tools/plan-a-cluster/': (lang) => <ClusterPlanner lang={lang} />,
  '/embed/choose-storage/': (lang) => <ClusterPlanner lang={lang} preset="storage" />,
  '/tools/vdev-builder/': (lang) => <CapacityCalculator lang={lang} isTool />,
  '/tools/vdev-expansion/': (lang) => <ExpansionGame lang={lang} level="free" />,
  '/tools/pool-planner/': (lang) => <FromAToB lang={lang} puzzle="grow" />,
  '/tools/vdev-removal/': (lang) => <RemoveCheck lang={lang} />,
};

/** The DOM of these tests cannot cancel an animation, so they ask for reduced motion. */
const matchMedia = (query: string) => Object.assign(new EventTarget(), { matches: query.includes('reduce') });

/** A browser turns a number that is assigned to a list into text. The DOM of these tests would select nothing. */
function allowNumbersInLists(): void {
  const { set } = Object.getOwnPropertyDescriptor(HTMLSelectElement.prototype, 'value');
  vi.spyOn(HTMLSelectElement.prototype, 'value', 'set').mockImplementation(function (value) {
    set.call(this, String(value));
  });
}

function setAddress(hash: string): void {
  writeAnchor(parseFragment(hash).anchor);
  adoptParts(hash);
}

afterEach(() => {
  progressStore.setBackend(localBackend());
  setAddress('');
});

test.each(OPENED.pages)('$name', async (sample) => {
  const { settings = [], answer = [], counts = [], verdict, saved = [] } = sample.expected.kept;
  const { pathname, hash } = new URL(sample.link ?? sample.page, 'http://localhost');
  vi.setSystemTime(madeAt(sample));
  vi.stubGlobal('fetch', serveQuestions);
  vi.stubGlobal('matchMedia', matchMedia);
  allowNumbersInLists();
  localStorage.setItem('quorate.record /', formatProgress(recordOf(sample)));
  progressStore.setBackend(localBackend());
  setAddress(hash);
  const { getByRole } = render(WIDGETS[pathOf(sample)](pathname.startsWith('/en/') ? 'en' : 'de'));
  for (const name of sample.presses ?? [])
    fireEvent.click(getByRole('button', { name: new RegExp(name, 'i') }));
  await vi.waitFor(() => {
    if (sample.unfolds) for (const fold of document.querySelectorAll('details:not([open])')) fold.open = true;
    expectTexts(readText(), sample);
    // A part's quiz used to be chosen with a radio button. Now the open quiz has the part's name.
    const openQuiz = squeeze(document.querySelector('.quiz')?.getAttribute('aria-label') ?? '');
    expect([...readSettings(), openQuiz]).toEqual(
      expect.arrayContaining(wantedSettings([...settings, ...answer.flatMap((one) => one.split('|'))])),
    );
    for (const count of counts) expect(readText()).toMatch(new RegExp(count.replace('/', ' (of|von) ')));
    if (verdict) expect(document.querySelector('[data-verdict]').dataset.verdict).toBe(verdict);
  });
  for (const text of saved) expect(formatProgress(progressStore.export())).toContain(text);
});
