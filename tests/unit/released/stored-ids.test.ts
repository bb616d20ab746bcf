/** The ids that users' records, decks and assignments hold still resolve. */
import { expect, test } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { slidesOfParts, totalSeconds } from '#presenter/slides.ts';
import { slideSources } from '#site/build/slides.ts';
import { findLesson } from '#site/course/course-map.ts';
import { currentLessonPage } from '#site/course/merged-lessons.ts';
import { plannedSlide } from '#site/presenter/planned-slide.ts';
import { localBank, retiredBank } from '#site/quizzes/bank.ts';
import { builtPictureQuestion } from '#site/quizzes/pictures.ts';
import { cardFaces } from '#site/quizzes/practice.ts';
import { workshopSlots } from '#site/workshop/plan.ts';
import { checkTimetableSlides } from '#site/workshop/timetable.ts';
import { ALL_SAMPLES, releasedIds } from '../../released/samples.ts';

test('each lesson is in the course, or has a successor', () => {
  expect(releasedIds('lesson').filter((page) => !findLesson(currentLessonPage(page)))).toEqual([]);
});

test('each question is in the bank, or among the retired ones', () => {
  const known = new Set([...localBank('en'), ...retiredBank('en')].map(({ id }) => id));
  expect(releasedIds('question').filter((id) => !known.has(id))).toEqual([]);
});

test('the key of each picture question, in the list or in a sample, still makes a question', () => {
  const inSamples = JSON.stringify(ALL_SAMPLES).match(/M\d+-P\d+~[\w-]+/g);
  const keys = new Set([...releasedIds('picture'), ...inSamples]);
  expect([...keys].filter((key) => !builtPictureQuestion(key, 'en'))).toEqual([]);
});

test('each flash card still exists', () => {
  const known = new Set(cardFaces('en').map(({ id }) => id));
  expect(releasedIds('card').filter((id) => !known.has(id))).toEqual([]);
});

test.each(LANGUAGES)('a timetable can show each slide, for the whole time of its slot (%s)', (lang) => {
  const slides = slideSources(lang).map(plannedSlide);
  const names = releasedIds('slide');
  expect(() => checkTimetableSlides([{ slides: names }], slides)).not.toThrow();
  const parts = names
    .filter((name) => name !== 'workshop')
    .map((name) => ({ slides: [`slide-${name}`], seconds: 60 }));
  const shown = slidesOfParts(slides, parts);
  expect([shown.length, totalSeconds(shown)]).toEqual([parts.length, parts.length * 60]);
});

test('a timetable can hold each lab and drill', async () => {
  const slots = ['lab', 'drill'].flatMap((kind) =>
    releasedIds(kind).map((id) => ({ minutes: 1, [kind]: id })),
  );
  expect(await workshopSlots('en', { start: '09:00', slots })).toHaveLength(slots.length);
});
