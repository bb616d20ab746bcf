/** The row under a live figure, with a playback that stands still. */

import { fireEvent, render, within } from '@testing-library/preact/pure';
import { describe, expect, it, vi } from 'vitest';
import { Controls } from '#widgets/ui/live-figure/Controls.tsx';
import { inLanguage } from '../../../support/language.ts';
import '../../../support/dom.ts';

const stepAt = (time) => ({ moment: { time, actions: [] }, frame: { result: String(time) } });
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, at) => first + at);
const control = (name) => within(document.body).queryByLabelText(name);
/** The numbers of the steps whose dots match. */
const dots = (selector = '') =>
  [...document.querySelectorAll(`[type=radio]${selector}`)].map(({ title }) =>
    Number(title.split(/[ :]/)[1]),
  );

function open({ count = 3, current = 1, ...own } = {}) {
  const steps = range(0, count - 1).map(stepAt);
  const actions = { goTo: vi.fn(), togglePause: vi.fn(), restart: vi.fn() };
  const playback = { steps, ...steps[current - 1], isPaused: false, canMove: true, ...actions, ...own };
  render(inLanguage('en', <Controls playback={playback} />));
  return playback;
}

describe('the dots', () => {
  it.each([
    { count: 7, current: 7, wide: [1, 7], narrow: [1, 7] },
    { count: 8, current: 1, wide: [1, 8], narrow: [1, 7] },
    { count: 12, current: 12, wide: [1, 12], narrow: [6, 12] },
    { count: 20, current: 1, wide: [1, 12], narrow: [1, 7] },
    { count: 20, current: 5, wide: [1, 12], narrow: [2, 8] },
    { count: 20, current: 10, wide: [4, 15], narrow: [7, 13] },
    { count: 20, current: 16, wide: [9, 20], narrow: [13, 19] },
    { count: 20, current: 20, wide: [9, 20], narrow: [14, 20] },
  ])('at step $current of $count are $wide, and $narrow on a phone', ({ count, current, wide, narrow }) => {
    open({ count, current });
    expect(dots()).toEqual(range(1, count));
    expect(dots(':not([hidden])')).toEqual(range(...wide));
    expect(dots(':not([hidden]):not([data-wide-only])')).toEqual(range(...narrow));
    expect(dots(':checked')).toEqual([current]);
  });

  it.each([
    [1, []],
    [2, [1, 2]],
  ])('of a story with %i steps are %j', (count, shown) => {
    open({ count });
    expect(dots()).toEqual(shown);
  });

  it.each(['click', 'input'])('go to their step on %s, even the current one', (event) => {
    const { goTo, steps } = open({ current: 2 });
    for (const number of [2, 3]) {
      fireEvent[event](control(`Step ${number}: ${number - 1}`));
      expect(goTo).toHaveBeenLastCalledWith(steps[number - 1].moment);
    }
  });

  it('form one radio group', () => {
    open();
    const names = [...control('Steps').children].map(({ name }) => name);
    expect(names).toEqual(Array(3).fill(names[0] || 'a name'));
  });
});

describe('the buttons', () => {
  it.each([
    { isPaused: false, canMove: true, label: 'Pause' },
    { isPaused: true, canMove: true, label: 'Play' },
    { isPaused: true, canMove: false, label: 'Pause' },
  ])('offer $label with isPaused $isPaused and canMove $canMove', ({ label, ...state }) => {
    open(state);
    expect(control(label).getAttribute('aria-disabled')).toBe(String(!state.canMove));
  });

  it.each([
    ['Pause', [1, 0]],
    ['Again', [0, 1]],
  ])('%s does only its own action', (label, calls) => {
    const { togglePause, restart } = open();
    fireEvent.click(control(label));
    expect([togglePause, restart].map(({ mock }) => mock.calls.length)).toEqual(calls);
  });

  it.each([
    { sliders: [], canMove: false, count: 1, hasPause: false },
    { sliders: [], canMove: true, count: 1, hasPause: true },
    { sliders: [], canMove: false, count: 2, hasPause: true },
    { sliders: undefined, canMove: false, count: 1, hasPause: true },
  ])('lack Pause only if the figure just follows its sliders: %j', ({ sliders, hasPause, ...own }) => {
    open({ ...own, frame: { sliders } });
    expect(control('Pause') !== null).toBe(hasPause);
  });
});
