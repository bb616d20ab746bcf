/** The link on an exercise slide, which the audience follows. */
import { render } from 'preact';
import { afterEach, expect, it } from 'vitest';
import { caseNumberOf } from '#course/drill/case-number.ts';
import { audienceUrlOf } from '#presenter/audience/audience-url.ts';
import { type ExerciseTarget, serializeDeck } from '#presenter/custom/deck.ts';
import { mountCustomDeck } from '#presenter/custom/mount.tsx';
import { customDecks } from '#presenter/custom/storage.ts';
import { ticketSummaries } from '#site/exercises/tickets.ts';
import Drill from '#widgets/activities/drill/Drill.tsx';
import SharedExercise from '#widgets/activities/shared-exercise/SharedExercise.tsx';
import { SHARED_DRILL } from '../course/exercise/shared-files.ts';
import { closePage, find, openPage, untilText } from '../widgets/workbench/page.tsx';
import { addCourseSlides } from './course-slides.ts';

afterEach(closePage);

/** Presents the slide and returns its link, which must be the one that the speaker can copy. */
async function linkOnSlide(exercise: ExerciseTarget): Promise<URL> {
  const id = 'slide-own-exercise';
  const slide = {
    id,
    kind: 'exercise',
    title: 'Your turn',
    body: '',
    notes: '',
    seconds: 60,
    exercise,
  } as const;
  customDecks.write('1', serializeDeck({ slides: [slide] }));
  addCourseSlides();
  await mountCustomDeck('en', false);
  const href = find('.own-address a').getAttribute('href');
  expect(audienceUrlOf(id, 'en', undefined)).toBe(href);
  render(null, find(`#${id}`));
  find('.deck').remove();
  return new URL(href);
}

it('leads to a lab’s page', async () => {
  expect((await linkOnSlide({ kind: 'lab', page: 'labs/lab-02' })).pathname).toBe('/en/labs/lab-02/');
});

it('opens the trainer’s own exercise', async () => {
  const { pathname, hash } = await linkOnSlide({ kind: 'own', file: SHARED_DRILL });
  expect(pathname).toBe('/en/exercise/');
  openPage(<SharedExercise lang="en" lessons={{}} />, { hash });
  await untilText('.guide', 'PMX1 refuses every change.');
});

it('opens the chosen case of a drill', async () => {
  const tickets = await ticketSummaries('en');
  const number = caseNumberOf(tickets, 'space-2', 3);
  const { pathname, hash } = await linkOnSlide({ kind: 'drill', case: number });
  expect(pathname).toBe('/en/drills/ticket/');
  openPage(<Drill lang="en" tickets={tickets} lessons={{}} />, { hash });
  await untilText('.drill-ticket', 'Close ticket');
  await untilText('.wb', String(number));
});
