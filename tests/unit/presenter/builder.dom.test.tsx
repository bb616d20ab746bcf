import lists from 'virtual:exercise-demo-lists';
import { fireEvent } from '@testing-library/preact';
import { describe, expect, it, vi } from 'vitest';
import { planOfDeck } from '#course/demo/plan.ts';
import { encodeRun } from '#course/run/saved-run.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import Builder from '#presenter/builder/Builder.tsx';
import { parseDeck } from '#presenter/custom/deck.ts';
import { loadDeck, saveDeck } from '#presenter/custom/saved-deck.ts';
import { customDecks } from '#presenter/custom/storage.ts';
import { storePresenter } from '#presenter/details/stored-details.ts';
import { ownExercises } from '#widgets/ui/files/document-store.ts';
import { SHARED_DRILL } from '../course/exercise/shared-files.ts';
import { chooseFiles } from '../support/choose-files.ts';
import { named } from '../support/dom.ts';
import {
  click,
  fieldOf,
  fill,
  find,
  findAll,
  openPage,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from '../widgets/workbench/page.tsx';
import { addCourseSlides } from './course-slides.ts';
import { courseSlide } from './short-deck.ts';

const PARTS = [['M1'], ['M0'], ['M7', 'M8']].map((ids, at) => ({
  title: `Part ${at + 1}`,
  modules: ids.map((id) => ({ id, title: id })),
}));

function openBuilder(tickets = []): void {
  if (!find('.deck')) addCourseSlides();
  openPage(<Builder lang="en" parts={PARTS} labs={[]} tickets={tickets} />);
}

const deckNames = () => textsOf('.builder-decks option');
const savedSlides = () => loadDeck(customDecks.ids()[0]).slides;

describe('the list of decks', () => {
  it('names, copies and deletes decks, and each has its own address', async () => {
    openBuilder();
    await waitAndPress('Start from the short talk');
    await fill(fieldOf('Name'), 'Day 1');
    const first = named('Preview', 'a').href;
    await waitAndPress('Duplicate');
    expect(document.activeElement).toBe(fieldOf('Name'));
    await fill(fieldOf('Name'), 'Day 2');
    expect(deckNames()).toEqual(['Day 1', 'Day 2']);
    expect(textsOf('.builder-open')).toEqual(['1 Live demo']);
    expect(named('Preview', 'a').href).toBe(first.replace(/id=.*/, `id=${customDecks.ids()[1]}`));

    await waitAndPress('Delete');
    await waitAndPress('Delete the deck');
    openBuilder();
    await until(() => expect(deckNames()).toEqual(['Day 1']));
  });

  it('exports a deck, and imports only valid files that it does not have yet', async () => {
    const blobs = vi.spyOn(URL, 'createObjectURL').mock.calls;
    const links = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue().mock.contexts;
    openBuilder();
    await waitAndPress('Start from the short talk');
    await fill(fieldOf('Name'), 'Day 1');
    await waitAndPress('Logo and file');
    await waitAndPress('Export as a file');
    expect(links[0].download).toBe('quorate-deck-day-1.json');
    const saved = await blobs[0][0].text();

    const files = [
      [saved.slice(0, 80), 'damaged or incomplete'],
      [saved.replace('"version":3', '"version":4'), 'newer version'],
      ['{"slides":[]}', 'not a file of this course'],
      [saved, 'already have this deck as “Day 1”'],
      [saved.padEnd(3_000_001), 'larger than 3 MB'],
      [saved.replace('Day 1', 'Day 3'), 'Imported as “Day 3”'],
    ];
    chooseFiles(find('[type=file]'), Object.fromEntries(files.map(([text], at) => [`${at}.json`, text])));
    await untilText('.builder-messages', 'Imported');
    expect(textsOf('.builder-messages > p')).toEqual(files.map(([, text]) => expect.stringContaining(text)));
    const tones = findAll('.builder-messages .sign').map(({ dataset }) => dataset.tone);
    expect(tones).toEqual(['failed', 'failed', 'failed', 'unknown', 'failed', 'healthy']);
    expect(deckNames()).toEqual(['Day 1', 'Day 3']);
    expect(fieldOf('Name').value).toBe('Day 3');
  });

  it('does not overwrite a saved deck of a newer version', async () => {
    const newer = '{"format":"quorate-deck","version":4}';
    localStorage.setItem('quorate.presenter.deck', newer);
    openBuilder();
    await untilText('[role=alert]', 'newer version');
    await waitAndPress('New deck');
    expect(deckNames()).toHaveLength(2);
    expect(localStorage.getItem('quorate.presenter.deck')).toBe(newer);
  });
});

it('copies the webinar’s order, times, reveals and demo steps from its template', async () => {
  openBuilder();
  await waitAndPress('Start from the webinar');
  expect(savedSlides()).toMatchObject([
    { id: 'slide-1', seconds: 60, reveal: false },
    { id: 'slide-11', seconds: 90 },
    { id: 'slide-12', demo: { steps: planOfDeck('webinar', lists).steps } },
    { id: 'slide-takeaways', reveal: true },
  ]);
  expect(textsOf('.builder-summary b')).toEqual(['4 slides · 04:30']);
});

it('adds, edits and orders slides', async () => {
  openBuilder();
  await waitAndPress('Quorum', '.builder-library label');
  await click('.builder-open');
  expect(fieldOf('Notes').value).toBe('Notes on Quorum');
  await fill(fieldOf('Notes'), 'My own notes');
  await waitAndPress('New text slide');
  await fill(document.activeElement, 'Agenda');
  await fill(fieldOf('Text'), '- First');
  await waitAndPress(/^Reveal the list/, 'label');
  await waitAndPress('Move up: Agenda');
  await waitAndPress('New title slide');
  await fill(document.activeElement, 'Our cluster');
  expect(savedSlides()).toMatchObject([
    { kind: 'title', title: 'Our cluster' },
    { kind: 'text', title: 'Agenda', body: '- First', reveal: true },
    { kind: 'course', id: 'slide-l1-3', notes: 'My own notes' },
  ]);
});

it('lists a former slide under its successor’s title, and offers only the successor', async () => {
  const slides = ['slide-dual-node', 'slide-11'].map((id) => ({
    kind: 'course',
    id,
    seconds: 60,
    reveal: false,
  }));
  customDecks.write('1', JSON.stringify({ format: 'quorate-deck', version: 2, slides }));
  openBuilder();
  await until(() => expect(textsOf('.builder-open')).toEqual(['1 Dual node', '2 Dual node']));
  expect(textsOf('.builder-library label').filter((title) => title === 'Dual node')).toHaveLength(1);
});

it('offers drills and the trainer’s own exercises as slides', async () => {
  ownExercises.write('dark-node', SHARED_DRILL);
  openBuilder([{ title: 'No quorum', teaser: '', drills: [] }]);
  await waitAndPress('Exercises');
  await untilText('.builder-exercises', 'Nothing can be changed');
  expect(textsOf('.builder-exercises small')[1]).toBe('20 min');
  await waitAndPress(/^Nothing can be changed/);
  await untilText('.builder-panel', 'Only this computer can open');
  expect(savedSlides()).toMatchObject([{ kind: 'exercise', exercise: { kind: 'own', file: SHARED_DRILL } }]);
});

it('chooses the live demo’s steps and layouts, and scales the slide’s time', async () => {
  openBuilder();
  await waitAndPress('Start from the short talk');
  await click('.builder-open');
  await until(() => expect(findAll('.builder-live-steps input:checked')).toHaveLength(11));
  await click('.builder-live-steps li:last-child input');
  await fill('.builder-live-steps select', named('Large terminal', 'option').value);
  expect(textsOf('.builder-actions .num')).toEqual(['11:08']);
  expect(savedSlides()[0].demo).toEqual({
    steps: planOfDeck('short', lists).steps.slice(0, -1),
    layouts: { arm: 'terminal' },
  });
});

it('records a demo from a link, and reports a step that an edit makes end differently', async () => {
  const line = (text: string) => ({ kind: 'shell.line', session: 'PMX2', text });
  const entries = [
    { atMs: 0, input: { kind: 'shell.open', session: 'PMX2', host: 'PMX2' } },
    { atMs: 0, input: line('qm lsit') },
    { atMs: 5000, input: { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } } },
    { atMs: 300_000, input: line('qm status 100') },
  ];
  const run = encodeRun({ scenario: DUAL_NODE, seed: 1, startMs: 0, endMs: 305_000, entries });
  openBuilder();
  await waitAndPress('Record a demo');
  await fill('.builder-panel input', `https://example.org/en/sandbox/#?sandbox=run:${run}`);
  await click('.builder-panel [type=submit]');
  await waitAndPress(/^Remove: Step 1/);
  await fill(fieldOf('Caption'), 'The power fails.');
  await fill(fieldOf('Result'), 'PMX2 takes over.');
  await waitAndPress('Check the demo');
  await untilText('.builder-check', 'Every step ends as recorded.');
  await fill(fieldOf('Then wait'), '5 s');
  await waitAndPress('Check the demo');
  await untilText('.builder-check', 'Step 2 (“qm status 100”) ends with exit code');
  expect(savedSlides()[0].steps).toMatchObject([
    { caption: 'The power fails.', result: 'PMX2 takes over.', waitMs: 5000 },
    { title: 'qm status 100' },
  ]);
});

it('offers the slides and templates by part of the course', async () => {
  openBuilder();
  await until(() => expect(textsOf('.builder-library label')[0]).toBe('Quorum'));
  expect(textsOf('.builder-part > summary')).toEqual(['Part 1', 'Part 2', 'Part 3', 'Webinar']);
  await waitAndPress('Part 3', '.builder-empty button');
  expect(savedSlides().map(({ id }) => id)).toEqual(['slide-11', 'slide-12']);
});

it('rewords a built-in slide, and restores its words', async () => {
  openBuilder();
  await waitAndPress('Quorum', '.builder-library label');
  await click('.builder-open');
  await fill(fieldOf('Title'), 'Majority');
  await fill(fieldOf('Point 2'), 'Second');
  expect(savedSlides()[0].wording).toEqual({ title: 'Majority', 'point-2': 'Second' });
  expect(textsOf('.builder-open')).toEqual(['1 Majority']);
  await fill(fieldOf('Point 2'), 'Two');
  expect(savedSlides()[0].wording).toEqual({ title: 'Majority' });
  await waitAndPress('Restore the course’s wording');
  expect([fieldOf('Title').value, savedSlides()[0].wording]).toEqual(['Quorum', undefined]);
});

it('exports the colour and footer that the slides show, which an imported deck keeps until they are removed', async () => {
  const blobs = vi.spyOn(URL, 'createObjectURL').mock.calls;
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  storePresenter('accent', ' F80');
  storePresenter('footer', 'Example Ltd');
  openBuilder();
  await waitAndPress('Start from the short talk');
  await waitAndPress('Logo and file');
  await waitAndPress('Export as a file');
  const file = await blobs[0][0].text();
  expect(parseDeck(file)).toMatchObject({ accent: '#ff8800', footer: 'Example Ltd' });
  chooseFiles(find('[type=file]'), { 'same.json': file });
  await untilText('.builder-messages', 'already have this deck');

  storePresenter('footer', 'x'.repeat(5001));
  await waitAndPress('Export as a file');
  await untilText('[role=alert]', 'does not have your footer');
  expect(parseDeck(await blobs[1][0].text())).toEqual({ slides: savedSlides(), accent: '#ff8800' });
  chooseFiles(find('[type=file]'), { 'other.json': file });
  await waitAndPress('Remove them and show mine');
  expect(Object.keys(loadDeck(customDecks.ids()[1])).sort()).toEqual(['name', 'slides']);
});

describe('Undo', () => {
  const IMAGE = { name: 'rack', alt: 'Our rack', data: 'data:image/png;base64,AAAA' };
  const DECK = {
    name: 'Day 1',
    footer: 'Example Ltd',
    logo: IMAGE.data,
    images: [IMAGE],
    slides: [
      { ...courseSlide('slide-l1-3'), notes: 'Mine', wording: { title: 'Majority' } },
      {
        kind: 'text',
        id: 'slide-own-1',
        title: 'Agenda',
        body: 'Ours',
        notes: '',
        seconds: 60,
        reveal: false,
      },
    ],
  };

  it.each([
    ['Remove: Agenda'],
    ['1 Majority', 'Restore the course’s wording'],
    ['1 Majority', 'Restore the course’s notes'],
    ['2 Agenda', 'Remove from the deck: rack'],
    ['Logo and file', 'Remove them and show mine'],
  ])('takes back change %# (%s) after another deck and a reload, and so does Redo', async (...buttons) => {
    saveDeck('1', DECK);
    openBuilder();
    for (const button of buttons) await waitAndPress(button);
    const changed = loadDeck('1');
    expect(changed).not.toEqual(DECK);
    await waitAndPress('New deck');
    await fill(fieldOf('Name'), 'Day 2');
    await fill(fieldOf('Deck'), '1');
    openBuilder();
    await waitAndPress('Undo');
    expect(loadDeck('1')).toEqual(DECK);
    openBuilder();
    await waitAndPress('Redo');
    expect(loadDeck('1')).toEqual(changed);
  });

  it('stores an image once, however many steps have it', async () => {
    saveDeck('1', DECK);
    openBuilder();
    for (const button of ['Move up: Agenda', 'Move down: Agenda', 'Remove: Agenda'])
      await waitAndPress(button);
    expect(sessionStorage.getItem('quorate-deck-history').split('Our rack')).toHaveLength(2);
  });
});

it('moves a slide only while it is being dragged', async () => {
  openBuilder();
  await waitAndPress('Start from the webinar');
  const row = (at: number) => findAll('.builder-slides > li')[at];
  const firstTwo = () =>
    savedSlides()
      .slice(0, 2)
      .map(({ id }) => id);
  fireEvent.dragStart(row(0));
  fireEvent.drop(row(1));
  expect(firstTwo()).toEqual(['slide-11', 'slide-1']);
  fireEvent.drop(row(3));
  fireEvent.dragStart(row(0));
  fireEvent.dragEnd(row(0));
  fireEvent.drop(row(3));
  expect(firstTwo()).toEqual(['slide-11', 'slide-1']);
});
