import { fireEvent, render } from '@testing-library/preact/pure';
import { expect, it, vi } from 'vitest';
import { readSection } from '#course/progress/saved-progress.ts';
import { trackReadingProgress } from '#site/client/reading-progress.ts';
import { builtPictureQuestion, pictureEntries } from '#site/quizzes/pictures.ts';
import LessonPicture from '#widgets/study/quiz/LessonPicture.tsx';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { serveQuestions } from '../../../released/questions.ts';
import { find, openPage, storeRecord } from '../../../site/client/progress-page.ts';
import { press } from '../../../support/dom.ts';

const ID = 'M5-P1';
const entry = pictureEntries('en').find(({ id }) => id === ID);
const question = builtPictureQuestion(ID, 'en');
const RIGHT = question.options.findIndex(({ right }) => right);
const WRONG = question.options.findIndex(({ right }) => !right);
const stored = (at, key = question.id) => ({
  isRight: at === RIGHT,
  key,
  answer: { kind: 'choice', chosen: [at] },
});

async function open(answers = {}) {
  storeRecord(Object.entries(answers).map(([id, value]) => ['answers', id, value]));
  const lesson = `<div class="check" data-question="M5-Q22"></div><div class="check" data-question="${ID}"></div>
    <div data-mark-read="L5.5"></div>`;
  openPage(lesson, trackReadingProgress);
  await LessonPicture.prepare({ entry });
  return render(<LessonPicture lang="en" entry={entry} />, { container: find(`[data-question="${ID}"]`) });
}

function answer(at) {
  fireEvent.click(find(`input[value="${at}"]`));
  fireEvent.submit(find('form'));
}

const event = () => find('.picture-stage').dataset.event;

it('stores the answer, remembers a miss after another try, and makes no flash card', async () => {
  await open();
  expect(find('.button-primary')).toBeNull();
  answer(WRONG);
  expect([event(), progressStore.get('answers', ID)]).toEqual(['playing', stored(WRONG)]);
  press('Try again');
  expect(event()).toBe('over');
  press('Try again');
  expect([event(), find('input:checked'), document.activeElement]).toEqual(['waiting', null, find('legend')]);
  answer(RIGHT);
  expect(progressStore.get('answers', ID)).toEqual({ ...stored(RIGHT), wasMissed: true });
  expect(readSection(progressStore.record, 'cards').size).toBe(0);
});

it('shows a stored answer without playing the event, and does not store the twin’s', async () => {
  await open({ [ID]: stored(WRONG) });
  expect([event(), find('input:checked').value]).toEqual(['over', String(WRONG)]);
  vi.stubGlobal('fetch', serveQuestions);
  press(question.twin.label);
  await vi.waitFor(() => expect(event()).toBe('waiting'));
  answer(RIGHT);
  expect([event(), progressStore.get('answers', ID)]).toEqual(['playing', stored(WRONG)]);
});

it.each([
  ['to another case', stored(RIGHT, `${ID}~pool-eyJ9`)],
  ['that is damaged', { ...stored(RIGHT), answer: { chosen: 'sda' } }],
])('asks again after an answer %s', async (_, value) => {
  await open({ [ID]: value });
  expect(event()).toBe('waiting');
});

it.each([
  [true, { 'M5-Q21': { isRight: true }, 'M5-Q22': { isRight: false } }],
  [undefined, { 'M5-Q21': { isRight: true } }],
])(
  'counts as one of the lesson’s questions, and keeps the answer to a former one',
  async (isRead, answers) => {
    await open(answers);
    answer(WRONG);
    expect(progressStore.get('lessons', 'L5.5')).toBe(isRead);
    expect(progressStore.get('answers', 'M5-Q21')).toEqual({ isRight: true });
  },
);
