/** Whatever replaces the settings of a linked tool can be undone, also after a reload. */
import { act, fireEvent } from '@testing-library/preact/pure';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import BlockDiagram from '#widgets/explorables/availability/block-diagram/BlockDiagram.tsx';
import Calculator from '#widgets/explorables/availability/calculator/Calculator.tsx';
import Planner from '#widgets/explorables/availability/cluster-planner/ClusterPlanner.tsx';
import OutageTimeline from '#widgets/explorables/availability/outage-timeline/OutageTimeline.tsx';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { press } from '../../support/dom.ts';
import { button, chooseInMenu, leave, open, reload, reset, unfold } from './widget-page.ts';

// Unlike a browser, happy-dom reports a cancelled animation as an unhandled rejection.
beforeAll(() => {
  window.happyDOM.settings.device.prefersReducedMotion = 'reduce';
});
afterAll(() => {
  window.happyDOM.settings.device.prefersReducedMotion = 'no-preference';
});

const fields = () => [...document.querySelectorAll<HTMLInputElement>('input[type="text"]')];
const values = () => fields().map(({ value }) => value);
const undo = () => chooseInMenu('Undo the last change');

/** Types one character at a time. */
function type(input: HTMLInputElement, text: string): void {
  act(() => input.focus());
  for (let length = 1; length <= text.length; length++)
    fireEvent.input(input, { target: { value: text.slice(0, length) } });
  leave();
}

/** The page's own listener for this event is removed after the first test, so the parts are passed on as well. */
function goTo(hash: string): void {
  history.pushState(null, '', hash);
  dispatchEvent(new Event('hashchange'));
  act(() => adoptParts(hash));
}

describe.each([
  ['the planner', <Planner lang="en" />, '17'],
  ['the availability calculator', <Calculator lang="en" isTool />, '99.5'],
  ['the block diagram', <BlockDiagram lang="en" />, '97'],
  ['the outage timeline', <OutageTimeline lang="en" />, '17'],
  ['the capacity calculator', <CapacityCalculator lang="en" />, '7'],
])('%s', (_, widget, typed) => {
  it('restores a typed value after Reset and a reload', () => {
    open(widget);
    unfold();
    const initial = values();
    reset();
    expect(() => button('Restore my settings')).toThrow();
    unfold();
    type(fields()[0], typed);
    const [entered, link] = [values(), location.hash];
    expect(entered).not.toEqual(initial);
    reset();
    expect(location.hash).toBe('');
    reload();
    press('Restore my settings');
    expect(document.activeElement).toBe(button('More actions'));
    unfold();
    expect([values(), location.hash]).toEqual([entered, link]);
  });
});

describe('a block diagram with a typed value', () => {
  function openAndType(): string {
    open(<BlockDiagram lang="en" />);
    type(fields()[0], '97');
    return location.hash;
  }

  it.each([
    ['an example', () => fireEvent.click([...document.querySelectorAll('[data-preset]')].at(-1))],
    ['a removed block', () => press('Remove')],
    ['another kind of rating', () => act(() => document.querySelector('[type=radio]:not(:checked)').click())],
    ['an opened link', () => goTo('#?block-builder=blocks:s(bServer*0.9)')],
  ])('gets it back after %s, which can then be redone', (_, replace) => {
    const link = openAndType();
    const entered = values();
    replace();
    const replaced = decodeURIComponent(location.hash);
    expect(replaced).not.toBe(decodeURIComponent(link));
    reload();
    undo();
    expect([values(), location.hash]).toEqual([entered, link]);
    chooseInMenu('Redo the change');
    expect(decodeURIComponent(location.hash)).toBe(replaced);
  });

  it('gets it back after the reset that the guess offers', () => {
    const link = openAndType();
    press('Reset');
    expect(location.hash).toBe('');
    press('Restore my settings');
    expect(location.hash).toBe(link);
  });

  it('keeps its steps across a link to a heading', () => {
    const link = openAndType();
    reset();
    goTo('#heading');
    reload();
    press('Restore my settings');
    expect(location.hash).toContain(link.slice(1));
  });
});

it('counts a typed value as one step, and a refused one as none', () => {
  open(<Calculator lang="en" isTool />);
  type(fields()[0], '99.5');
  const entered = location.hash;
  type(fields()[0], '98.25');
  type(fields()[1], '5 apples');
  undo();
  expect(location.hash).toBe(entered);
});
