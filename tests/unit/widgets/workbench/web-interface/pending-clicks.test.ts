import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { deferClick, flushClicks } from '#widgets/workbench/web-interface/pending-clicks.ts';

class Control {
  isConnected = true;
  attributes = new Set<string>();
  setAttribute = (name: string) => this.attributes.add(name);
  removeAttribute = (name: string) => this.attributes.delete(name);
}

const FRAME_MS = 16;
let page: EventTarget;
let applied: string[];

function click(name: string, detail = 1): Control {
  const control = new Control();
  deferClick({ type: 'click', detail, currentTarget: control } as never, () => applied.push(name));
  return control;
}

beforeEach(() => {
  page = new EventTarget();
  applied = [];
  vi.useFakeTimers();
  vi.stubGlobal('Element', Control);
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('requestAnimationFrame', (paint: () => void) => setTimeout(paint, FRAME_MS));
});

afterEach(() => {
  flushClicks();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('marks the control at once, and applies its click once after the frame', () => {
  const control = click('tree');
  vi.advanceTimersByTime(FRAME_MS);
  expect([applied, [...control.attributes]]).toEqual([[], ['data-pressed']]);
  vi.runAllTimers();
  flushClicks();
  expect([applied, [...control.attributes]]).toEqual([['tree'], []]);
});

it.each(['pointerdown', 'keydown'])('applies a waiting click before the next %s', (type) => {
  click('tree');
  page.dispatchEvent(new Event(type));
  expect(applied).toEqual(['tree']);
});

it('applies a click made with the keyboard at once, after those that wait', () => {
  click('tree');
  click('page', 0);
  expect(applied).toEqual(['tree', 'page']);
});

it('drops the click of a control that has gone', () => {
  click('shutdown').isConnected = false;
  vi.runAllTimers();
  expect(applied).toEqual([]);
});
