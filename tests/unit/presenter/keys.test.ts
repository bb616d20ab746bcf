import { describe, expect, it } from 'vitest';
import { commandOf } from '#presenter/talk/keys.ts';

const press = (key: string, more: object = {}, isTyping = false) =>
  commandOf({ key, ctrlKey: false, altKey: false, metaKey: false, shiftKey: false, ...more }, isTyping);

describe('presenter keyboard shortcuts', () => {
  it('navigate as in other presentation programs', () => {
    expect(['ArrowRight', ' ', 'PageDown', 'N'].map((key) => press(key))).toEqual(Array(4).fill('next'));
    expect(['ArrowLeft', 'PageUp', 'Backspace'].map((key) => press(key))).toEqual(Array(3).fill('back'));
    expect([press('b'), press('.'), press('G'), press('?')]).toEqual(['dark', 'dark', 'go-to', 'help']);
  });

  it('are ignored while the user types, except the keys of a clicker', () => {
    expect(['b', ' ', 'ArrowRight', '?'].map((key) => press(key, {}, true))).toEqual(
      Array(4).fill(undefined),
    );
    expect(press('PageDown', {}, true)).toBe('next');
  });

  it('leave the shortcuts of the browser alone', () => {
    expect(press('f', { ctrlKey: true })).toBeUndefined();
    expect(press('ArrowLeft', { altKey: true })).toBeUndefined();
  });

  it('skip the rest of a demo with Shift', () => {
    expect(press('ArrowRight', { shiftKey: true })).toBe('skip');
    expect(press('PageUp', { shiftKey: true }, true)).toBe('skip-back');
  });
});
