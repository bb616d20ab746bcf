import { expect, it } from 'vitest';
import { serializeDeck } from '#presenter/custom/deck.ts';
import { customTalkName, mountCustomDeck } from '#presenter/custom/mount.tsx';
import { customDecks } from '#presenter/custom/storage.ts';
import { addCourseSlides } from './course-slides.ts';
import { courseSlide } from './short-deck.ts';

const textOf = (selector: string) => document.querySelector(selector)?.textContent;

it('shows the successor of a former slide, each with its own notes', async () => {
  const ids = ['slide-dual-node', 'slide-11'];
  const slides = ids.map((id) => ({ ...courseSlide(id), notes: `On ${id}` }));
  customDecks.write('1', serializeDeck({ slides }));
  addCourseSlides();
  expect((await mountCustomDeck('en', false)).ids).toEqual(ids);
  for (const id of ids) {
    expect(textOf(`#${id} h2`)).toBe('Dual node');
    expect(textOf(`#${id} .slide-notes`)).toBe(`On ${id}`);
  }
});

it('shows the deck in the address with its own times and reveals, apart from other decks', async () => {
  const slides = [{ ...courseSlide('slide-1'), seconds: 5, reveal: true }, courseSlide('slide-takeaways')];
  customDecks.write('1', serializeDeck({ slides: [courseSlide('slide-11')] }));
  customDecks.write('2', serializeDeck({ slides }));
  addCourseSlides();
  const first = customTalkName();
  history.replaceState(null, '', '?deck=own&id=2');
  const { ids } = await mountCustomDeck('en', false);
  const plan = ids
    .map((id) => document.getElementById(id).dataset)
    .map(({ seconds, reveal }) => [seconds, reveal]);
  expect(plan).toEqual([
    ['5', 'items'],
    ['60', undefined],
  ]);
  expect(customTalkName()).not.toBe(first);
});
