import { beforeEach, expect, it, vi } from 'vitest';
import { caseKey } from '#course/quiz/pictures/entry.ts';
import Builder from '#presenter/builder/Builder.tsx';
import { parseDeck, serializeDeck } from '#presenter/custom/deck.ts';
import { mountCustomDeck } from '#presenter/custom/mount.tsx';
import { loadDeck } from '#presenter/custom/saved-deck.ts';
import { customDecks } from '#presenter/custom/storage.ts';
import { addQuestionPage } from '#presenter/print/print-pages.ts';
import { showRevealed } from '#presenter/talk/reveals.ts';
import { builtPictureQuestion, familyCases, pictureEntries } from '#site/quizzes/pictures.ts';
import { serveQuestions } from '../released/questions.ts';
import {
  fieldOf,
  fill,
  find,
  openPage,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from '../widgets/workbench/page.tsx';
import { addCourseSlides } from './course-slides.ts';

const question = builtPictureQuestion('M5-P1', 'en');
const slideOf = (key) => ({ kind: 'question', id: 'slide-own-1', key, notes: '', seconds: 90 });

beforeEach(() => {
  vi.stubGlobal('fetch', serveQuestions);
  addCourseSlides();
});

async function mount(key) {
  customDecks.write('1', serializeDeck({ slides: [slideOf(key)] }));
  await mountCustomDeck('en', false);
  await until(() => expect(find('[aria-busy="true"]')).toBeNull());
  return find('#slide-own-1');
}

const untilEvent = (event) => until(() => expect(find('.picture-stage').dataset.event).toBe(event));

it('letters every option, and has the answer with its cause on the slide and in the notes', async () => {
  await mount(question.id);
  expect(find('.lettered-question').textContent).toContain('Name every disk');
  expect(textsOf('.picture-target')).toEqual(
    question.options.slice(0, -1).map(({ text }, at) => `${'ABCDE'[at]} ${text}`),
  );
  expect(textsOf('.lettered-text > p').at(-1)).toBe(`F ${question.options.at(-1).text}`);
  expect(textsOf('[data-state="right"] > .picture-letter')).toEqual(['C']);
  for (const place of ['.own-answer', '.own-notes'])
    await untilText(place, `Answer: C. ${question.result} ${question.cause}`);
});

it('plays the event only with the reveal step', async () => {
  const slide = await mount(question.id);
  await untilEvent('over');
  showRevealed(slide, 0);
  await untilEvent('waiting');
  expect(find('.picture-target[data-state]')).toBeNull();
  showRevealed(slide, 1);
  await untilEvent('playing');
  showRevealed(slide, Number.POSITIVE_INFINITY);
  await untilEvent('over');
  showRevealed(slide, 1);
  await vi.advanceTimersByTimeAsync(100);
  expect(find('.picture-stage').dataset.event).toBe('over');
});

it('is printed as the open question, followed by the answer', async () => {
  const slide = await mount(question.id);
  const added = addQuestionPage(slide);
  await vi.advanceTimersByTimeAsync(200);
  await added;
  await until(() => expect(slide.querySelector('.picture-stage').dataset.event).toBe('over'));
  const open = slide.previousElementSibling;
  expect(open.querySelector('.picture-stage').dataset.event).toBe('waiting');
  expect(open.querySelector('.slide-notes').textContent).not.toContain('Answer');
  expect(slide.querySelector('.slide-notes').textContent).toContain('Answer: C');
});

it('says that a damaged case is missing', async () => {
  await mount(question.id.slice(0, -9));
  await untilText('.own-body', 'does not have that question');
});

it('keeps the example of every picture question in a deck file', () => {
  for (const { example } of pictureEntries('en'))
    expect(parseDeck(serializeDeck({ slides: [slideOf(example)] }))).toEqual({ slides: [slideOf(example)] });
});

it('is offered in the builder with its topic, and can take further cases', async () => {
  const parts = ['M1', 'M5'].map((id) => ({ title: id, modules: [{ id, title: id }] }));
  const savedKey = () => loadDeck(customDecks.ids()[0]).slides[0].key;
  openPage(<Builder lang="en" parts={parts} labs={[]} tickets={[]} />);
  vi.stubGlobal('fetch', serveQuestions);
  await waitAndPress('Quiz questions');
  await fill(fieldOf('Part of the course'), '1');
  await waitAndPress(/^Picture question – Pool redundancy:/, 'label');
  await until(() => expect(savedKey()).toBe(question.id));
  await waitAndPress(/Question/, '.builder-open');
  for (const facts of familyCases('pool')[2].slice(0, 2)) {
    await waitAndPress('Another medium case');
    await until(() => expect(savedKey()).toBe(caseKey({ id: 'M5-P1', family: 'pool' }, facts)));
  }
});
