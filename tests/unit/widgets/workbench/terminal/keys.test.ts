import { describe, expect, it } from 'vitest';
import { isKeyForDesk, keyOf } from '../../../../../src/widgets/workbench/terminal/keys.ts';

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
  const calm = { hasSelection: false, isLeaving: false, isSearching: false };

  it.each([
    ['letters stay with the browser', event('a'), calm, false],
    ['letters belong to a search', event('a'), { ...calm, isSearching: true }, true],
    ['Enter', event('Enter'), calm, true],
    ['Enter that ends a composition', event('Enter', { isComposing: true }), calm, false],
    ['Tab completes', event('Tab'), calm, true],
    ['Tab leaves after Escape', event('Tab'), { ...calm, isLeaving: true }, false],
    ['Shift-Tab always leaves', event('Tab', { shiftKey: true }), calm, false],
    ['Ctrl-C interrupts', event('c', { ctrlKey: true }), calm, true],
    ['Ctrl-C copies a selection', event('c', { ctrlKey: true }), { ...calm, hasSelection: true }, false],
    ['Ctrl-V pastes', event('v', { ctrlKey: true }), calm, false],
    ['Ctrl-A selects all', event('a', { ctrlKey: true }), calm, false],
    ['Cmd-R reloads', event('r', { metaKey: true }), calm, false],
  ])('%s', (_, pressed, field, isForDesk) => {
    expect(isKeyForDesk(pressed, field)).toBe(isForDesk);
  });

  it('keeps its case as text, and is lower-cased in a shortcut', () => {
    expect(keyOf(event('N')).name).toBe('N');
    expect(keyOf(event('C', { ctrlKey: true })).name).toBe('c');
  });
});
