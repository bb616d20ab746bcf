/** The player, with a figure whose sentence is its time and the reader's actions. */

import { cleanup, fireEvent, render, within } from '@testing-library/preact/pure';
import { describe, expect, it, vi } from 'vitest';
import { playerOf } from '#widgets/ui/live-figure/LiveFigure.tsx';
import { momentAt, nextOf } from '#widgets/ui/live-figure/time.ts';
import { playFrames, setInView } from '../../../support/dom.ts';
import { inLanguage } from '../../../support/language.ts';

const STOPS_S = [1, 2, 3];
const TRACK = { x: 0, y: 0, width: 100, valueText: '' };
const handle = (action) => ({ x: 0, y: 0, action, icon: 'x', name: action });

const figureWith = (partsAt, stills = []) => ({
  stills,
  texts: () => ({ title: 'Title', ask: 'Cut it.', description: 'A cable' }),
  heights: { wide: 100, narrow: 100 },
  frame: (moment) => ({
    result: String(moment.time),
    detail: moment.actions.map(({ name, value = '' }) => name + value).join(),
    ...partsAt(moment),
  }),
});

const Player = playerOf({
  story: figureWith(({ time, actions: [cut] }) =>
    cut
      ? {
          handles: [handle('mend')],
          nextStop: STOPS_S.map((stop) => cut.at + stop).find((stop) => stop > time),
          scrubber: { ...TRACK, name: 'Time', from: cut.at, to: cut.at + 3, step: 0.5 },
        }
      : { handles: [handle('cut')], isIdling: true },
  ),
  captions: figureWith(
    ({ time, actions: [cut, start] }) => {
      if (!cut) return { result: 'All is well.', handles: [handle('cut')] };
      if (start) return { result: 'It runs twice.' };
      return time < 0.5
        ? { result: 'Six words need two whole seconds.', nextStop: 0.5 }
        : { result: 'It is silent.', handles: [handle('start')] };
    },
    [momentAt(1, { cut: 0, start: 1 })],
  ),
  both: figureWith(({ time, actions }) => ({
    sliders: [{ ...TRACK, name: 'a', action: 'a', values: [10, 20], value: 10 }],
    handles: [handle('cut')],
    nextStop: actions.some(({ name }) => name === 'cut') ? nextOf(time, STOPS_S) : undefined,
  })),
  sliders: figureWith(() => ({
    sliders: ['a', 'b'].map((name) => ({ ...TRACK, name, action: name, values: [10, 20, 40], value: 10 })),
  })),
});

const control = (name) => within(document.body).getByLabelText(new RegExp(`^${name}(:|$)`));
/** Unlike `press`, leaves the focus alone. `count` is the browser's count of consecutive clicks. */
const clickWithMouse = (name, count = 1) => fireEvent.click(control(name), { detail: count });
const slide = (name, value) => fireEvent.input(control(name), { target: { value } });
const stages = () => document.querySelector('.live-stages');
const sentence = () => document.querySelector('.live-result').textContent.trim();
const time = () => Number.parseFloat(sentence());
const spoken = () => [...document.querySelectorAll('[role=status] > p')].map((part) => part.textContent);
const lastResult = () => document.querySelector('.live-last').textContent;
const dots = () =>
  [...document.querySelectorAll('[type=radio]')].map(({ checked }) => (checked ? '●' : '○')).join('');

function open({ view = 'story', share = 1, isReduced = false } = {}) {
  vi.stubGlobal('matchMedia', (query) =>
    Object.assign(new EventTarget(), { matches: isReduced && query === '(prefers-reduced-motion: reduce)' }),
  );
  render(inLanguage('en', <Player view={view} lang="en" />));
  setInView(stages(), share);
}

function isMoving() {
  const before = time();
  playFrames(200);
  return time() > before;
}

describe('the clock', () => {
  it('starts when half of the figure is in view, and after an action runs until it has left', () => {
    open({ share: 0.4 });
    expect(isMoving()).toBe(false);
    setInView(stages(), 0.5);
    expect(isMoving()).toBe(true);
    clickWithMouse('cut');
    setInView(stages(), 0.05);
    expect(isMoving()).toBe(true);
    setInView(stages(), 0);
    expect(isMoving()).toBe(false);
  });

  it('runs in real time, and rests exactly at the last stop', () => {
    open();
    clickWithMouse('cut');
    playFrames(1500);
    expect(time()).toBeCloseTo(1.5, 1);
    playFrames(3000);
    expect(sentence()).toBe('3 cut');
    expect(control('Pause').getAttribute('aria-disabled')).toBe('true');
  });

  it('does not jump after a late frame', () => {
    let nowMs = 0;
    const nextFrame = requestAnimationFrame;
    vi.spyOn(window, 'requestAnimationFrame').mockImplementation((draw) => nextFrame(() => draw(nowMs)));
    open();
    playFrames(100);
    nowMs = 60_000;
    playFrames(100);
    expect(time()).toBe(0.1);
  });

  it('stops when the figure is removed', () => {
    open();
    cleanup();
    playFrames(1000);
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('a playing figure', () => {
  it.each([
    ['Pause', () => clickWithMouse('Pause'), 0],
    ['a press on a dot', () => clickWithMouse('Step 2'), 1],
    ['a drag of the time slider', () => slide('Time', 3), 1.5],
    ['focus on the time slider', () => fireEvent.focus(control('Time')), 0],
    ['a press on the time slider', () => fireEvent.pointerDown(control('Time')), 0],
    ['the right arrow', () => fireEvent.keyDown(control('Time'), { key: 'ArrowRight' }), 0.5],
    ['the left arrow at the start', () => fireEvent.keyDown(control('Time'), { key: 'ArrowLeft' }), 0],
  ])('stands still after %s, until Play', (_name, operate, expected) => {
    open();
    clickWithMouse('cut');
    operate();
    expect(isMoving()).toBe(false);
    expect(sentence()).toBe(`${expected} cut`);
    clickWithMouse('Play');
    expect(isMoving()).toBe(true);
  });

  it.each([
    ['mend', '1'],
    ['Again', '0'],
  ])('ends a pause with %s', (name, expected) => {
    open();
    for (const each of ['cut', 'Step 2', name]) clickWithMouse(each);
    expect(sentence()).toBe(expected);
    expect(isMoving()).toBe(true);
  });

  it('hides a later action when the reader goes back, and replays it afterwards', () => {
    open();
    for (const name of ['cut', 'Step 2', 'mend']) clickWithMouse(name);
    slide('Time', 1);
    expect(sentence()).toBe('0.5 cut');
    slide('Time', 6);
    expect(sentence()).toBe('3 cut,mend');
  });
});

describe('a story', () => {
  it('shows only its short sentence while it plays, for as long as that takes to read', () => {
    open({ view: 'captions' });
    clickWithMouse('cut');
    playFrames(1950);
    expect(sentence()).toBe('Six words need two whole seconds.');
    playFrames(200);
    expect(sentence()).toBe('It is silent. cut');
  });

  it('speaks the press and the sentence at once, and the reason and the next handle at the end', () => {
    open({ view: 'captions' });
    expect(spoken()).toEqual([]);
    clickWithMouse('cut');
    expect(spoken()).toEqual(['Done: cut', 'Six words need two whole seconds.']);
    playFrames(2200);
    expect(spoken()).toEqual(['Done: cut', 'It is silent. cut', 'Next: start']);
  });

  it('has the steps of its stills from the start, which go back and forth', () => {
    open({ view: 'captions' });
    expect(dots()).toBe('●○○');
    clickWithMouse('Step 3');
    expect([dots(), sentence()]).toEqual(['○○●', 'It runs twice. cut,start']);
    clickWithMouse('Step 1');
    expect([dots(), sentence()]).toEqual(['●○○', 'All is well.']);
    clickWithMouse('cut');
    expect(dots()).toBe('○●○');
  });

  it('keeps its last result in view through the next run', () => {
    open({ view: 'captions' });
    for (const name of ['Step 3', 'Again', 'cut']) clickWithMouse(name);
    expect(lastResult()).toBe('Your previous result: It runs twice.');
    clickWithMouse('Again');
    expect(lastResult()).toBe('Your previous result: It runs twice.');
  });

  it('draws attention to its handle only until the reader has operated it', () => {
    open({ view: 'captions' });
    expect(stages().hasAttribute('data-waiting-for-reader')).toBe(true);
    for (const name of ['cut', 'Again']) clickWithMouse(name);
    expect(stages().hasAttribute('data-waiting-for-reader')).toBe(false);
  });

  it('keeps the value of a slider in every step', () => {
    open({ view: 'both' });
    clickWithMouse('cut');
    playFrames(1500);
    slide('a', 1);
    clickWithMouse('Step 1');
    expect(sentence()).toBe('0 a20');
    clickWithMouse('Step 4');
    expect(sentence()).toBe('3 a20,cut');
  });
});

it('goes from step to step with reduced motion', () => {
  open({ isReduced: true });
  expect([isMoving(), spoken()]).toEqual([false, []]);
  clickWithMouse('cut');
  expect([isMoving(), sentence(), dots()]).toEqual([false, '1 cut', '○●○○']);
  for (const stop of [2, 3, 1]) {
    clickWithMouse(`Step ${stop + 1}`);
    expect([isMoving(), spoken()[1]]).toEqual([false, `${stop} cut`]);
  }
});

it('keeps the focus and ignores the rest of a double click when one handle replaces another', () => {
  open();
  control('cut').focus();
  clickWithMouse('cut');
  expect(document.activeElement).toBe(stages());
  clickWithMouse('mend', 2);
  expect(spoken()[0]).toBe('Done: cut');
});

it('keeps the last value of each slider, and has no clock to control then', () => {
  open({ view: 'sliders' });
  slide('a', 1);
  slide('b', 1);
  slide('a', 2);
  expect(spoken()).toEqual(['0', 'b20,a40']);
  expect(document.querySelectorAll('button, [type=radio]')).toHaveLength(1);
  clickWithMouse('Again');
  expect(lastResult()).toBe('Your previous result: 0');
});
