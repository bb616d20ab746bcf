import { expect, it, onTestFinished, vi } from 'vitest';
import { evidenceOf } from '#course/advice/evidence.ts';
import { readSection } from '#course/progress/saved-progress.ts';
import { idOfKey, isPictureKey } from '#course/quiz/key.ts';
import { startRound } from '#course/quiz/round.ts';
import { toSavedRound } from '#course/quiz/saved-round.ts';
import { courseOutline } from '#site/course/progress-outline.ts';
import { partQuizzes } from '#site/quizzes/part-quizzes.ts';
import { builtPictureQuestion, pictureEntries } from '#site/quizzes/pictures.ts';
import { pictureTexts } from '#widgets/study/pictures/texts.ts';
import PartQuizzes from '#widgets/study/quiz/PartQuizzes.tsx';
import { writeAnchor } from '#widgets/ui/frame/address.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { serveQuestions } from '../../../released/questions.ts';
import { press } from '../../../support/dom.ts';
import { button, open, shown, tick } from '../../explorables/widget-page.ts';
import { prepareProgress } from '../saved-progress.ts';

prepareProgress();

const PROPS = partQuizzes('en');
const { quiz: ZFS } = PROPS.quizzes[3];
const POOL = pictureEntries('en').find(({ family }) => family === 'pool');
const FINISHED = toSavedRound({
  ...startRound([POOL.example], 1),
  at: 1,
  given: { [POOL.example]: { kind: 'choice', chosen: [0] } },
});

const see = (selector: string) => vi.waitFor(() => expect(document.querySelector(selector)).not.toBeNull());
const queue = () => progressStore.get('quizzes', ZFS).round.queue;

function openList(): void {
  vi.stubGlobal('fetch', serveQuestions);
  open(<PartQuizzes {...PROPS} />);
}

it('opens a quiz with pictures at its first question, and keeps the round when it is closed', async () => {
  openList();
  expect(shown('ul')).not.toContain('All parts');
  press(/^ZFS/);
  await see('legend');
  const keys = queue();
  expect([keys.length, keys.filter(isPictureKey).length]).toEqual([8, 3]);
  press(/^Close/);
  expect(document.activeElement).toBe(button('ZFS Continue'));
  press(/^ZFS/);
  await see('legend');
  expect(queue()).toEqual(keys);
});

it('shows the best result, and starts a new round in place of a finished one', async () => {
  progressStore.set('quizzes', ZFS, FINISHED);
  progressStore.set('scores', ZFS, { right: 7, total: 8 });
  openList();
  press('ZFS Best: 7 of 8');
  await see('legend');
  expect(progressStore.get('scores', ZFS)).toEqual({ right: 7, total: 8 });
  expect(queue()).toHaveLength(8);
});

it('keeps the round of a newer version until the learner starts another', async () => {
  progressStore.set('quizzes', ZFS, { version: 99 });
  openList();
  press(/^ZFS/);
  await see('.quiz-start');
  expect(shown('.quiz-notice')).toContain('newer version');
  expect(progressStore.get('quizzes', ZFS)).toEqual({ version: 99 });
});

it('counts a missed picture for its lesson and names its topic, but makes no card of it', async () => {
  progressStore.set('quizzes', ZFS, toSavedRound(startRound([POOL.example], 1)));
  const { options, action } = builtPictureQuestion(POOL.example, 'en');
  openList();
  press(/^ZFS/);
  await see('legend');
  tick(options.find(({ right }) => !right).text);
  // The first press skips the event.
  press(action);
  press('Show result');
  press('Show result');
  expect(shown('.quiz-result-title')).toBe('0 of 1');
  expect(shown('.quiz-weakest')).toContain(pictureTexts('en')('topic.pool'));
  expect(readSection(progressStore.record, 'cards').size).toBe(0);
  expect(evidenceOf(progressStore.record, await courseOutline('en', () => true))).toMatchObject([
    { id: idOfKey(POOL.example), lesson: POOL.lesson, score: 0 },
  ]);
});

it('lists the mixed quiz of earlier releases while it is unfinished', () => {
  progressStore.set('quizzes', 'mixed', toSavedRound(startRound(['M5-Q1'], 1)));
  openList();
  expect(shown('ul')).toContain('All parts Continue');
});

it('continues the mixed quiz at the address of its former page', async () => {
  progressStore.set('quizzes', 'mixed', toSavedRound(startRound(['M5-Q1'], 1)));
  writeAnchor('quiz');
  onTestFinished(() => writeAnchor(''));
  openList();
  await see('form.question');
  expect(location.hash).toContain('part:0');
});
