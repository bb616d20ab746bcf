import { describe, expect, it } from 'vitest';
import { chosenSlides, type SlideInfo, toDeckChoice } from '#presenter/slides.ts';
import { SlideShow } from '#presenter/talk/state.ts';
import { timingOf } from '#presenter/talk/timing.ts';

const slide = (id: string, more: Partial<SlideInfo> = {}): SlideInfo => ({
  id,
  title: id,
  seconds: 60,
  module: 'M1',
  isOfTalk: true,
  shortSeconds: undefined,
  ...more,
});

const SLIDES = [
  slide('one', { shortSeconds: 60 }),
  slide('two', { module: 'M2', seconds: 100 }),
  slide('extra', { module: 'M2', isOfTalk: false }),
  slide('three', { module: 'M3', shortSeconds: 20 }),
];

const TALK = chosenSlides(SLIDES, 'talk');

const ids = (slides: readonly SlideInfo[]) => slides.map(({ id }) => id);

it('only Next records when it was pressed, because only it plays a figure', () => {
  let nowMs = 0;
  const show = new SlideShow([slide('one', { reveals: 1 }), slide('two')], '16:9', () => nowMs);
  const moves = [
    show.forward,
    show.toggleDark,
    show.forward,
    show.backward,
    show.forward,
    () => show.goTo(0),
  ];
  const times = moves.map((move) => {
    nowMs += 1;
    move.call(show);
    return show.state.value.advancedAtMs;
  });
  expect(times).toEqual([1, 1, 3, undefined, 5, undefined]);
});

describe('the slides of a talk', () => {
  it('are those of the webinar, a cut of them, or everything of one module', () => {
    expect(ids(chosenSlides(SLIDES, 'talk'))).toEqual(['one', 'two', 'three']);
    const short = chosenSlides(SLIDES, 'short');
    expect(short.map(({ id, seconds }) => [id, seconds])).toEqual([
      ['one', 60],
      ['three', 20],
    ]);
    expect(ids(chosenSlides(SLIDES, 'M2'))).toEqual(['two', 'extra']);
  });

  it('fall back to the whole talk for a module without slides', () => {
    expect(ids(chosenSlides(SLIDES, 'M9'))).toEqual(['one', 'two', 'three']);
  });

  it('are selected by a URL parameter, with the whole talk for an invalid value', () => {
    expect(['short', 'M2', 'M07', 'm2', '', null].map(toDeckChoice)).toEqual([
      'short',
      'M2',
      'M7',
      'talk',
      'talk',
      'talk',
    ]);
  });
});

describe('a slide show', () => {
  it('stays on its first and last slide', () => {
    const show = new SlideShow(TALK, '16:9', () => 0);
    show.move(-1);
    expect(show.state.value.slide).toBe('one');
    show.goTo(99);
    show.move(1);
    expect(show.state.value.slide).toBe('three');
  });

  it('starts its clock with the first move and times each slide separately', () => {
    let nowMs = 1000;
    const show = new SlideShow(TALK, '16:9', () => nowMs);
    expect(show.state.value.startedAtMs).toBeUndefined();
    show.move(1);
    nowMs = 61_000;
    show.move(1);
    expect(show.state.value).toMatchObject({ startedAtMs: 1000, slideSinceMs: 61_000 });
  });

  it('ends the black screen on the next move', () => {
    const show = new SlideShow(TALK, '16:9', () => 0);
    show.toggleDark();
    expect(show.state.value.isDark).toBe(true);
    show.move(1);
    expect(show.state.value.isDark).toBe(false);
  });

  it('zooms in on a point and out again', () => {
    const show = new SlideShow(TALK, '16:9', () => 0);
    show.toggleZoom({ x: 0.2, y: 0.8 });
    expect(show.state.value.zoomedTo).toEqual({ x: 0.2, y: 0.8 });
    show.toggleZoom({ x: 0.9, y: 0.9 });
    expect(show.state.value.zoomedTo).toBeUndefined();
  });
});

describe('the clock of a talk', () => {
  const state = {
    format: '16:9',
    slide: 'two',
    isDark: false,
    startedAtMs: 0,
    slideSinceMs: 90_000,
  } as const;

  it('compares the elapsed time with the time planned for the previous slides', () => {
    // One slide of 60 s took 90 s; the second has been there for 10 s.
    expect(timingOf(TALK, 1, state, 100_000)).toEqual({
      talkMs: 100_000,
      slideMs: 10_000,
      slideTargetMs: 100_000,
      talkTargetMs: 220_000,
      behindMs: 30_000,
    });
  });

  it('falls behind while a slide stays longer than planned', () => {
    expect(timingOf(TALK, 1, state, 90_000 + 150_000).behindMs).toBe(80_000);
  });
});
