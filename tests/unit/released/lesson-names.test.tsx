/** Whatever the lessons, `course.yaml` and `workshop.yaml` of a release name still resolves. */
import { render } from 'preact-render-to-string';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LANGUAGES } from '../../../src/i18n/language.ts';
import { slidesOfParts, totalSeconds } from '../../../src/presenter/slides.ts';
import { slideSources } from '../../../src/site/build/slides.ts';
import { COURSE, findLesson } from '../../../src/site/course/course-map.ts';
import { currentLessonPage } from '../../../src/site/course/merged-lessons.ts';
import { diagramFor } from '../../../src/site/diagrams/catalogue.ts';
import { plannedSlide } from '../../../src/site/presenter/planned-slide.ts';
import { isRetired, localBank, questionOf } from '../../../src/site/quizzes/bank.ts';
import { placementModules } from '../../../src/site/quizzes/placement.ts';
import { workshopSlots } from '../../../src/site/workshop/plan.ts';
import { checkTimetableSlides } from '../../../src/site/workshop/timetable.ts';
import { releasedNames } from '../../released/samples.ts';
import { figureView } from '../support/figure-views.tsx';

const namesOf = (kind: string) => releasedNames(kind).map(([name]) => name);

test.each(LANGUAGES)(
  'each view of a figure is drawn, also in each state that a slide asks for (%s)',
  (lang) => {
    for (const [component, view, state] of releasedNames('view')) {
      const View = figureView(component, view, state && Number(state));
      expect(render(<View lang={lang} />), `${component} ${view}`).not.toBe('');
    }
  },
);

test.each(LANGUAGES)('each diagram is drawn (%s)', (lang) => {
  for (const name of namesOf('diagram')) expect(diagramFor(name, lang).svg, name).toContain('<svg');
});

test('each lesson is in the course, or has a successor', () => {
  expect(namesOf('lesson').filter((page) => !findLesson(currentLessonPage(page)))).toEqual([]);
});

test('a lesson can ask each question, even a retired one', () => {
  const ids = namesOf('question');
  expect(ids.filter(isRetired)).toContain('M6-Q10');
  for (const id of ids) expect(questionOf(id).id).toMatch(new RegExp(`^${id}(@|$)`));
});

test('the placement test asks each current question, and skips a retired one with a warning', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const ids = namesOf('placement');
  const asked = placementModules(COURSE, ids, localBank('en')).flatMap(({ questions }) => questions);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/retired.*M1-Q4\b/)]]);
  expect(asked).toContain('M1-Q1');
  expect(asked.filter(isRetired)).toEqual([]);
});

test.each(LANGUAGES)('a timetable can show each slide, for the whole time of its slot (%s)', (lang) => {
  const slides = slideSources(lang).map(plannedSlide);
  const names = namesOf('slide');
  expect(() => checkTimetableSlides([{ slides: names }], slides)).not.toThrow();
  const parts = names
    .filter((name) => name !== 'workshop')
    .map((name) => ({ slides: [`slide-${name}`], seconds: 60 }));
  const shown = slidesOfParts(slides, parts);
  expect([shown.length, totalSeconds(shown)]).toEqual([parts.length, parts.length * 60]);
});

test('a timetable can hold each lab and drill', async () => {
  const slots = ['lab', 'drill'].flatMap((kind) => namesOf(kind).map((id) => ({ minutes: 1, [kind]: id })));
  expect(await workshopSlots('en', { start: '09:00', slots })).toHaveLength(slots.length);
});
