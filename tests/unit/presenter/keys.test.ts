import { describe, expect, it } from 'vitest';
import { commandOf } from '#presenter/talk/keys.ts';

const commandOfKey = (key: string, more: object = {}, isTyping = false) =>
  commandOf({ key, ctrlKey: false, altKey: false, metaKey: false, shiftKey: false, ...more }, isTyping);

describe('presenter keyboard shortcuts', () => {
  it('navigate as in other presentation programs', () => {
    expect(['ArrowRight', ' ', 'PageDown', 'N'].map((key) => commandOfKey(key))).toEqual(
      Array(4).fill('next'),
    );
    expect(['ArrowLeft', 'PageUp', 'Backspace'].map((key) => commandOfKey(key))).toEqual(
      Array(3).fill('back'),
    );
    expect([commandOfKey('b'), commandOfKey('.'), commandOfKey('G'), commandOfKey('?')]).toEqual([
      'dark',
      'dark',
      'go-to',
      'help',
    ]);
  });

  it('are ignored while the user types, except the keys of a clicker', () => {
    expect(['b', ' ', 'ArrowRight', '?'].map((key) => commandOfKey(key, {}, true))).toEqual(
      Array(4).fill(undefined),
    );
    expect(commandOfKey('PageDown', {}, true)).toBe('next');
  });

  it('leave the shortcuts of the browser alone', () => {
    expect(commandOfKey('f', { ctrlKey: true })).toBeUndefined();
    expect(commandOfKey('ArrowLeft', { altKey: true })).toBeUndefined();
  });

  it('skip the rest of a demo with Shift', () => {
    expect(commandOfKey('ArrowRight', { shiftKey: true })).toBe('skip');
    expect(commandOfKey('PageUp', { shiftKey: true }, true)).toBe('skip-back');
  });
});
