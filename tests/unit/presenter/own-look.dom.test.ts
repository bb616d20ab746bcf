import { beforeEach, expect, it } from 'vitest';
import { parseDeck, serializeDeck } from '#presenter/custom/deck.ts';
import { mountCustomDeck } from '#presenter/custom/mount.tsx';
import { customDecks } from '#presenter/custom/storage.ts';
import { originalText, textPlacesOf } from '#presenter/custom/wording.ts';
import { showPresenterDetails } from '#presenter/details/show-details.ts';
import { storePresenter } from '#presenter/details/stored-details.ts';
import { numberSlides, slidesOnPage } from '#presenter/talk/place-slides.ts';
import { courseSlide } from './short-deck.ts';

const slide = (id: string) => `
  <section class="slide" id="${id}" data-title="Quorum"><div class="slide-sheet"><h2>Quorum</h2>
    <div class="slide-body">
      <ul><li><b>Two</b> votes<br>count<ul><li><a href="#x">A link</a></li></ul></li><li class="slide-original">Old</li></ul>
      <div class="slide-stage">
        <p class="stage-caption"><b>QDevice </b>A third vote.</p>
        <div class="stage-picture"><ul><li>Legend</li></ul></div>
      </div>
    </div>
    <p class="slide-foot"><span></span><span class="slide-credit">Credit</span><span data-presenter="footer"></span></p>
  </div></section>`;
const textsOf = (selector: string) => [...document.querySelectorAll(selector)].map((one) => one.textContent);

beforeEach(() => {
  document.body.innerHTML = `<div class="deck">${['slide-a', 'slide-b', 'slide-c'].map(slide).join('')}</div>`;
});

it('offers the title and the points, but neither a figure’s text nor the credit', () => {
  const places = textPlacesOf(document.getElementById('slide-a'));
  expect(places.map((place) => [place.key, originalText(place)])).toEqual([
    ['title', 'Quorum'],
    ['point-1', 'Two votes count'],
    ['point-2', 'A link'],
    ['heading-3', 'QDevice'],
    ['point-3', 'A third vote.'],
  ]);
});

it('shows the presenter’s words as text, and keeps the figure and what is left blank', async () => {
  const figure = document.querySelector('.stage-picture');
  const wording = {
    title: '<i>Votes</i>',
    'point-1': 'One',
    'heading-3': ' ',
    'point-3': 'Three',
    'point-9': 'Gone',
  };
  customDecks.write('1', serializeDeck({ slides: [{ ...courseSlide('slide-a'), wording }] }));
  await mountCustomDeck('en', false);
  expect(textsOf('.own-words')).toEqual(['<i>Votes</i>', 'One', 'A link', 'QDevice ', 'Three']);
  expect(slidesOnPage()[0].title).toBe('<i>Votes</i>');
  expect(document.querySelector('.stage-picture')).toBe(figure);
});

it('gives the credit on the first and the last slide of the deck’s order', () => {
  const [a, b, c] = slidesOnPage();
  numberSlides([b, a, c]);
  const credited = [...document.querySelectorAll('[data-credited]')].map((sheet) => sheet.parentElement.id);
  expect(credited).toEqual(['slide-b', 'slide-c']);
});

it('shows the presenter’s colour and footer, unless the deck has its own', () => {
  const look = () => [
    document.documentElement.style.getPropertyValue('--own-light'),
    textsOf('[data-presenter="footer"]')[1],
  ];
  storePresenter('accent', '036');
  storePresenter('footer', 'Mine');
  showPresenterDetails();
  expect(look()).toEqual(['#003366', 'Mine']);
  showPresenterDetails({ accent: '#660000', footer: 'Theirs' });
  expect(look()).toEqual(['#660000', 'Theirs']);
});

it.each([
  { slides: [courseSlide('slide-a')] },
  { slides: [], accent: '#660000' },
  { slides: [], footer: 'Mine' },
  { slides: [{ ...courseSlide('slide-a'), wording: { title: 'Votes' } }] },
])('writes %j in the newest version', (deck) => {
  expect(JSON.parse(serializeDeck(deck)).version).toBe(3);
  expect(parseDeck(serializeDeck(deck))).toEqual(deck);
});
