import { act, fireEvent } from '@testing-library/preact/pure';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { withGrade } from '#course/cards/schedule.ts';
import { readRound, withRound } from '#course/practice/practice-round.ts';
import { START_FRAGMENT } from '#course/practice/today.ts';
import { isPictureKey } from '#course/quiz/key.ts';
import Practice from '#widgets/study/practice/Practice.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { begin, CATALOG, finish, planOf, questionOf, right, wrong } from '../../course/practice/learner.ts';
import { noon } from '../../course/practice/small-course.ts';
import { serveQuestions } from '../../released/questions.ts';
import { press, stubProperty } from '../../support/dom.ts';
import { agree, decline } from '../../support/question.ts';
import { button, open, reload, shown } from '../explorables/widget-page.ts';
import { prepareProgress } from './saved-progress.ts';

prepareProgress();
beforeEach(() => {
  vi.setSystemTime(noon());
  vi.stubGlobal('fetch', serveQuestions);
  // With reduced motion, an event is over at once.
  vi.stubGlobal('matchMedia', (query) =>
    Object.assign(new EventTarget(), { matches: query.includes('reduce') }),
  );
});

const HOUR_MS = 3_600_000;
const NAMES = ['A', 'B', 'C', 'D', 'E', 'F'].map((id) => `Block ${id}`);
const QUIZZES = [{ quiz: 'mixed', title: 'All parts', modules: [], size: 1 }];
const EXAMPLE = CATALOG.pictures.find(({ family }) => family === 'failover').example;

const openPage = (fragment = '', lang = 'en') =>
  open(<Practice lang={lang} catalog={CATALOG} blockNames={NAMES} quizzes={QUIZZES} />, fragment);
const find = (selector) => document.querySelector(selector);
const see = (selector, text = '') =>
  vi.waitFor(() => {
    expect(find(selector), selector).not.toBeNull();
    expect(shown(selector)).toContain(text);
  });
const stored = () => readRound(progressStore.record);
const currentKey = () => stored().round.queue[stored().round.at];

async function answerPicture(key, answerTo) {
  await see('form.question:not([data-verdict])');
  for (const at of answerTo(questionOf(key)).chosen) act(() => find(`input[value="${at}"]`).click());
  fireEvent.submit(find('form.question'));
}

it('leads a newcomer through a round with a second try, which survives a reload and midnight', async () => {
  vi.setSystemTime(noon() + 11.9 * HOUR_MS);
  openPage();
  expect(shown('.practice-start')).toContain('8 questions on the topics of the tour');
  press(/^Today’s practice/);
  await see('form.question');
  await answerPicture(currentKey(), wrong);
  reload();
  await see('form.question[data-verdict="wrong"]');
  press('Next');
  press(/^Close/);
  vi.setSystemTime(noon() + 12.1 * HOUR_MS);
  reload();
  expect(shown('.practice-start')).toContain('8 questions are left');
  press('Continue the round');
  for (let left = 7; left > 0; left--) {
    await answerPicture(currentKey(), right);
    press('Next');
  }
  await see('form.question', 'Second try');
  await answerPicture(currentKey(), right);
  press('Show result');
  await see('.practice-result', 'weakest topic: Failover');
  expect([document.activeElement.textContent, location.hash]).toEqual(['7 of 8', '']);
  reload();
  expect(shown('.practice-start')).toContain('You have practised today');
});

it('offers a new round in place of one that was left yesterday', async () => {
  const begun = await begin(planOf(progressStore.record));
  progressStore.update(() => begun);
  vi.setSystemTime(noon() + 8 * HOUR_MS);
  openPage();
  expect(shown('.practice-start')).toContain('Continue the round');
  vi.setSystemTime(noon(1));
  reload();
  press(/^Today’s practice/);
  await see('form.question');
  expect(stored().startedAt).toBeGreaterThanOrEqual(noon(1));
});

it('asks at most three second tries', async () => {
  openPage(START_FRAGMENT);
  await see('form.question');
  for (let step = 0; step < 8; step++) {
    await answerPicture(currentKey(), wrong);
    press('Next');
  }
  expect(find('.question-steps [role="img"]').getAttribute('aria-label')).toBe('Question 9 of 11');
});

it('starts from a link, and shows what another tab has answered', async () => {
  progressStore.set('practice', 'answers/M7', {
    answers: [1, 2, 3, 4, 5].map((atMs) => ({ id: 'M7-P1', atMs, isRight: true })),
  });
  openPage(START_FRAGMENT);
  expect(find('.practice-home')).toBeNull();
  await see('form.question');
  act(() => void progressStore.update((record) => finish(record, noon())));
  await see('.practice-result', '8 of 8');
  expect(shown('.practice-result')).not.toContain('weakest');
  expect(shown('.readiness')).toContain('Block E');
  expect(shown('.readiness')).not.toContain('Block F');
});

it('asks before a round on one block ends a round with answers', async () => {
  const begun = await begin(planOf(progressStore.record));
  progressStore.update(() => begun);
  const { round, ...details } = stored();
  const given = { [round.queue[0]]: { kind: 'choice', chosen: [0] } };
  progressStore.update((record) => withRound(record, { ...details, round: { ...round, given } }, noon()));
  openPage();
  press('Practise this');
  await decline();
  expect(stored().round).toMatchObject({ seed: round.seed, given });
  press('Practise this');
  await agree();
  await vi.waitFor(() => expect(stored().block).toBe('A'));
});

it('practises one block, and keeps the schedule of a card that shows its meaning first', async () => {
  progressStore.set('cards', 'meaning/quorum', withGrade(undefined, 3, noon(-30)));
  const begun = await begin(planOf(progressStore.record));
  progressStore.update(() => begun);
  openPage();
  press('Practise this');
  await see('form.question');
  expect(stored().block).toBe('A');
  const { round, asked, ...details } = stored();
  expect(asked.filter(isPictureKey).every((key) => key.startsWith('M1-'))).toBe(true);
  expect(asked).toContain('meaning/quorum');

  const queue = ['term/gone', 'meaning/quorum'];
  act(
    () =>
      void progressStore.set('practice', 'round', {
        ...details,
        asked: queue,
        version: 1,
        round: { ...round, queue, size: 2 },
      }),
  );
  await see('.card-front .card-meaning');
  press('Show answer');
  expect([shown('.card-back .card-term'), document.activeElement]).toEqual(['quorum', button('Well')]);
  fireEvent.keyDown(button('Well'), { key: '1' });
  expect(progressStore.get('cards', 'meaning/quorum')).toMatchObject({ reps: 2, lapses: 1 });
  await see('.practice-result h2', '0 of 1');
});

it('credits today’s puzzle, and copies a link that opens it', async () => {
  const writeText = vi.fn(async () => {});
  stubProperty(navigator, 'clipboard', { writeText });
  openPage();
  press('Play it');
  await see('form.question');
  const { hash } = location;
  await answerPicture(hash.split(':')[1], right);
  await vi.waitFor(() => expect(progressStore.get('practice', 'puzzle')).toBeDefined());
  press(/^Close/);
  press('Send it to a colleague');
  await see('.practice-puzzle', 'Link copied');
  expect([shown('.practice-puzzle'), new URL(writeText.mock.calls[0][0]).hash]).toEqual([
    expect.stringContaining('You have solved'),
    hash,
  ]);
});

it('leads a stranger from a linked case to the tour, and a learner to today’s round', async () => {
  openPage(`#?practice=puzzle:${EXAMPLE}`);
  expect(find('.practice-home')).toBeNull();
  await answerPicture(EXAMPLE, right);
  expect(document.activeElement.getAttribute('href')).toBe('/en/tour/');
  progressStore.set('lessons', 'L1.1', true);
  reload();
  await answerPicture(EXAMPLE, right);
  expect(progressStore.get('practice', 'puzzle')).toBeUndefined();
  press(/^Today’s practice/);
  await vi.waitFor(() => expect(stored()).toBeDefined());
});

it.each([
  `puzzle:${EXAMPLE.slice(0, -9)}`,
  'puzzle:M7-P1~fail',
  `puzzle:M7-P999~${EXAMPLE.split('~')[1]}`,
  'puzz',
])('explains a damaged link, and follows the next one (%s)', async (part) => {
  openPage(`#?practice=${part}`);
  await see('[role="alert"]', 'incomplete or damaged');
  act(() => adoptParts(`#?practice=puzzle:${EXAMPLE}`));
  await see('form.question', 'Puzzle of the day');
});

it('offers a retry if the questions cannot be loaded', async () => {
  // Nothing is cached under this path.
  vi.stubEnv('BASE_URL', '/unreachable/');
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));
  openPage(START_FRAGMENT, 'de');
  await see('.download-notice');
  vi.stubGlobal('fetch', serveQuestions);
  fireEvent.click(find('.download-notice button'));
  await see('form.question');
});
