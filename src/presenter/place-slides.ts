/** Puts the slides of the page where this window shows them, as large as there is room. */
import { computed, effect } from '@preact/signals';
import { fitNotes } from './fit-text.ts';
import { revealCount, showRevealed } from './reveals.ts';
import type { Show } from './show.ts';
import type { SlideInfo } from './slides.ts';

/** What a window is for: the audience, the speaker, both on one screen, or paper. */
export type View = 'audience' | 'speaker' | 'solo' | 'print';

/** Reads a view from outside; anything else is the audience's. */
export function toView(text: string | null): View {
  return text === 'speaker' || text === 'solo' || text === 'print' ? text : 'audience';
}

/** This talk in another view. */
export function viewAddress(view: View): string {
  const url = new URL(location.href);
  url.searchParams.set('view', view);
  return url.href;
}

const sheetOf = (slide: HTMLElement) => slide.querySelector<HTMLElement>('.slide-sheet');

/** The slides as they stand on the page. */
export function slidesOnPage(): readonly SlideInfo[] {
  return [...document.querySelectorAll<HTMLElement>('.slide')].map((slide) => {
    const { id, dataset } = slide;
    return {
      id,
      title: dataset.title ?? '',
      seconds: Number(dataset.seconds),
      module: dataset.module ?? '',
      isOfTalk: dataset.ofTalk !== undefined,
      shortSeconds: dataset.shortSeconds === undefined ? undefined : Number(dataset.shortSeconds),
      webinarSeconds: dataset.webinarSeconds === undefined ? undefined : Number(dataset.webinarSeconds),
      reveals: revealCount(slide),
    };
  });
}

/** The foot line shows the same number as the overview. */
function numberSlides({ slides }: Show): void {
  for (const [index, { id }] of slides.entries()) {
    const number = document.querySelector(`#${id} .slide-foot > span`);
    if (number) number.textContent = `${index + 1} / ${slides.length}`;
  }
}

/** Keeps the notes of the current slide within their box. */
function keepNotesFitted(show: Show): void {
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) fitNotes(target);
  });
  for (const { id } of show.slides) {
    const notes = document.querySelector(`#${id} .slide-notes`);
    if (notes) observer.observe(notes);
  }
}

/** Shows all slides of the talk below each other, in its order. */
function placeForPrint({ slides, state }: Show): void {
  Object.assign(document.documentElement.dataset, {
    print: 'slides',
    format: state.peek().format,
    theme: 'light',
  });
  for (const slide of document.querySelectorAll<HTMLElement>('.slide')) {
    const order = slides.findIndex(({ id }) => id === slide.id);
    slide.dataset.place = order < 0 ? 'away' : 'page';
    slide.style.order = String(order);
  }
}

/** Makes the sheet as large as its frame allows. */
function fitSheet(frame: Element): void {
  const sheet = frame.querySelector<HTMLElement>('.slide-sheet');
  if (!sheet || frame.clientWidth === 0) return;
  const style = getComputedStyle(sheet);
  const width = Number.parseFloat(style.getPropertyValue('--sheet-width'));
  const height = Number.parseFloat(style.getPropertyValue('--sheet-height'));
  sheet.style.setProperty(
    '--scale',
    String(Math.min(frame.clientWidth / width, frame.clientHeight / height)),
  );
}

/** Fits each sheet now, when its frame changes, and when the sheets get another format. */
function fitSheets(show: Show): void {
  const frames = [...document.querySelectorAll('.slide-frame')];
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) fitSheet(target);
  });
  for (const frame of frames) observer.observe(frame);
  const format = computed(() => show.state.value.format);
  effect(() => {
    document.documentElement.dataset.format = format.value;
    for (const frame of frames) fitSheet(frame);
  });
}

/** Shows the slides of the talk in this view from now on. */
export function placeSlides(show: Show, view: View): void {
  numberSlides(show);
  if (view === 'print') {
    placeForPrint(show);
    return;
  }
  document.documentElement.dataset.deck = view;
  fitSheets(show);
  if (view !== 'audience') keepNotesFitted(show);
  effect(() => {
    const slides = show.slides;
    const current = slides[show.index.value]?.id;
    const next = view === 'speaker' ? slides[show.index.value + 1]?.id : undefined;
    for (const slide of document.querySelectorAll<HTMLElement>('.slide')) {
      const place = slide.id === current ? 'current' : slide.id === next ? 'next' : 'away';
      slide.dataset.place = place;
      sheetOf(slide)?.toggleAttribute('inert', place !== 'current');
      showRevealed(slide, place === 'current' ? (show.state.value.revealed ?? 0) : Number.POSITIVE_INFINITY);
    }
  });
  effect(() => {
    const { zoomedTo } = show.state.value;
    const { style, dataset } = document.documentElement;
    dataset.zoomed = zoomedTo ? 'yes' : 'no';
    style.setProperty('--zoom-x', `${(zoomedTo?.x ?? 0.5) * 100}%`);
    style.setProperty('--zoom-y', `${(zoomedTo?.y ?? 0.5) * 100}%`);
  });
}
