import { describe, expect, it } from 'vitest';
import { isShellKey, keyOf } from '#widgets/workbench/terminal/keys.ts';

describe("a key in the terminal's plain input field", () => {
  const event = (name: string, held: Partial<KeyboardEvent> = {}) => ({
    key: name,
    ctrlKey: false,
    altKey: false,
    metaKey: false,
    shiftKey: false,
    isComposing: false,
    ...held,
  });
  const idleField = { hasSelection: false, isLeaving: false, isSearching: false };

  it.each([
    ['letters stay with the browser', event('a'), idleField, false],
    ['letters belong to a search', event('a'), { ...idleField, isSearching: true }, true],
    ['Enter', event('Enter'), idleField, true],
    ['Enter that ends a composition', event('Enter', { isComposing: true }), idleField, false],
    ['Tab completes', event('Tab'), idleField, true],
    ['Tab leaves after Escape', event('Tab'), { ...idleField, isLeaving: true }, false],
    ['Shift-Tab always leaves', event('Tab', { shiftKey: true }), idleField, false],
    ['Ctrl-C interrupts', event('c', { ctrlKey: true }), idleField, true],
    ['Ctrl-C copies a selection', event('c', { ctrlKey: true }), { ...idleField, hasSelection: true }, false],
    ['Ctrl-V pastes', event('v', { ctrlKey: true }), idleField, false],
    ['Ctrl-A selects all', event('a', { ctrlKey: true }), idleField, false],
    ['Cmd-R reloads', event('r', { metaKey: true }), idleField, false],
  ])('%s', (_, pressed, field, isForController) => {
    expect(isShellKey(pressed, field)).toBe(isForController);
  });

  it('keeps its case as text, and is lower-cased in a shortcut', () => {
    expect(keyOf(event('N')).name).toBe('N');
    expect(keyOf(event('C', { ctrlKey: true })).name).toBe('c');
  });
});
