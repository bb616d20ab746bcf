/** The player, with a figure whose sentence is its time and the reader's actions. */
import { cleanup, fireEvent, render, within } from '@testing-library/preact/pure';
import { describe, expect, it, vi } from 'vitest';
import { playerOf } from '../../../../../src/widgets/ui/live-figure/LiveFigure.tsx';
import { playFrames, setInView } from '../../../support/dom.ts';

const STOPS_S = [1, 2, 3];
const TRACK = { x: 0, y: 0, width: 100, valueText: '' };
const handle = (action) => ({ x: 0, y: 0, action, icon: 'x', name: action });

const figureWith = (partsAt) => ({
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
  sliders: figureWith(() => ({
    sliders: ['a', 'b'].map((name) => ({ ...TRACK, name, action: name, values: [10, 20, 40], value: 10 })),
  })),
});

const control = (name) => within(document.body).getByLabelText(name);
const press = (name, detail = 1) => fireEvent.click(control(name), { detail });
const slide = (name, value) => fireEvent.input(control(name), { target: { value } });
const stages = () => document.querySelector('.live-stages');
const sentence = () => document.querySelector('.live-result').textContent.trim();
const time = () => Number.parseFloat(sentence());
const spoken = () => document.querySelector('[role=status]').textContent;

function open({ view = 'story', share = 1, isReduced = false } = {}) {
  vi.stubGlobal('matchMedia', (query) =>
    Object.assign(new EventTarget(), { matches: isReduced && query === '(prefers-reduced-motion: reduce)' }),
  );
  render(<Player view={view} lang="en" />);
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
    press('cut');
    setInView(stages(), 0.05);
    expect(isMoving()).toBe(true);
    setInView(stages(), 0);
    expect(isMoving()).toBe(false);
  });

  it('runs in real time, rests exactly at the last stop, and only then announces the result', () => {
    open();
    press('cut');
    playFrames(1500);
    expect(time()).toBeCloseTo(1.5, 1);
    expect(spoken()).toBe('');
    playFrames(3000);
    expect([sentence(), spoken()]).toEqual(['3 cut', '3 cut']);
    for (const name of ['Pause', 'Next step'])
      expect(control(name).getAttribute('aria-disabled')).toBe('true');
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
    ['Pause', () => press('Pause'), 0],
    ['Next step', () => press('Next step'), 1],
    ['a drag of the time slider', () => slide('Time', 3), 1.5],
    ['focus on the time slider', () => fireEvent.focus(control('Time')), 0],
    ['a press on the time slider', () => fireEvent.pointerDown(control('Time')), 0],
    ['the right arrow', () => fireEvent.keyDown(control('Time'), { key: 'ArrowRight' }), 0.5],
    ['the left arrow at the start', () => fireEvent.keyDown(control('Time'), { key: 'ArrowLeft' }), 0],
  ])('stands still after %s, until Play', (_name, operate, expected) => {
    open();
    press('cut');
    operate();
    expect(isMoving()).toBe(false);
    expect(spoken()).toBe(`${expected} cut`);
    press('Play');
    expect(isMoving()).toBe(true);
  });

  it.each([
    ['mend', '1 cut,mend'],
    ['Again', '0'],
  ])('ends a pause with %s', (name, expected) => {
    open();
    for (const each of ['cut', 'Next step', name]) press(each);
    expect(sentence()).toBe(expected);
    expect(isMoving()).toBe(true);
  });

  it('hides a later action when the reader goes back, and replays it afterwards', () => {
    open();
    for (const name of ['cut', 'Next step', 'mend']) press(name);
    slide('Time', 1);
    expect(sentence()).toBe('0.5 cut');
    slide('Time', 6);
    expect(sentence()).toBe('3 cut,mend');
  });
});

it('goes from stop to stop with reduced motion', () => {
  open({ isReduced: true });
  expect([isMoving(), spoken()]).toEqual([false, '']);
  press('cut');
  for (const stop of [...STOPS_S, 3]) {
    expect([isMoving(), spoken()]).toEqual([false, `${stop} cut`]);
    press('Next step');
  }
});

it('keeps the focus and ignores the rest of a double click when one handle replaces another', () => {
  open();
  control('cut').focus();
  press('cut');
  expect(document.activeElement).toBe(stages());
  press('mend', 2);
  expect(sentence()).toBe('0 cut');
});

it('keeps the last value of each slider, and has no clock to control then', () => {
  open({ view: 'sliders' });
  slide('a', 1);
  slide('b', 1);
  slide('a', 2);
  expect(spoken()).toBe('0 b20,a40');
  expect(document.querySelectorAll('button')).toHaveLength(1);
});
