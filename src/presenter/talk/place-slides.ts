/** Lays out the page's slides for this window's view and scales them to fit. */
import { computed, effect } from '@preact/signals';
import { fitNotes } from '../fit-text.ts';
import type { SlideInfo } from '../slides.ts';
import { revealCount, showRevealed } from './reveals.ts';
import type { SlideShow } from './state.ts';

/** A window's role: the audience's screen, the speaker's, both on one screen, or print. */
export type View = 'audience' | 'speaker' | 'solo' | 'print';

/** Parses the `view` URL parameter. Defaults to the audience's view. */
export function toView(text: string | null): View {
  return text === 'speaker' || text === 'solo' || text === 'print' ? text : 'audience';
}

/** Returns the URL of this talk in another view. */
export function viewUrl(view: View): string {
  const url = new URL(location.href);
  url.searchParams.set('view', view);
  return url.href;
}

const sheetOf = (slide: HTMLElement) => slide.querySelector<HTMLElement>('.slide-sheet');

/** Reads the slides from the DOM, in page order. */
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

/**
 * Marks each slide with its place in the deck: its number as in the overview, its section and the progress so far.
 * The first and the last slide give the credit.
 */
export function numberSlides(slides: readonly Pick<SlideInfo, 'id' | 'title'>[]): void {
  let section: string | undefined;
  for (const [index, { id, title }] of slides.entries()) {
    const sheet = document.querySelector<HTMLElement>(`#${id} .slide-sheet`);
    const number = sheet?.querySelector<HTMLElement>('.slide-foot > span');
    if (!sheet || !number) continue;
    if (sheet.querySelector('.slide-section')) section = title;
    if (section) number.dataset.section = section;
    number.textContent = `${index + 1} / ${slides.length}`;
    sheet.toggleAttribute('data-credited', index === 0 || index === slides.length - 1);
    sheet.style.setProperty('--progress', `${((index + 1) / slides.length) * 100}%`);
  }
}

/** Keeps the notes of the current slide within their box. */
function keepNotesFitted(show: SlideShow): void {
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) fitNotes(target);
  });
  for (const { id } of show.slides) {
    const notes = document.querySelector(`#${id} .slide-notes`);
    if (notes) observer.observe(notes);
  }
}

/** Shows all slides of the talk below each other, in its order. */
function placeForPrint({ slides, state }: SlideShow): void {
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

/** Scales a slide's fixed-size content (`.slide-sheet`) to fit its frame. */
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

/** Scales each slide now, and again when its frame or the aspect ratio changes. */
function fitSheets(show: SlideShow): void {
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

/** Displays the talk's slides in this view and keeps them in sync with its state. */
export function placeSlides(show: SlideShow, view: View): void {
  numberSlides(show.slides);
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
