import { describe, expect, it } from 'vitest';
import { bytesOf, parseTerminalInput } from '#shell/lineeditor/typed-keys.ts';

const key = (name: string, held: { ctrl?: boolean; alt?: boolean } = {}) => ({
  kind: 'key',
  key: { name, ctrl: held.ctrl ?? false, alt: held.alt ?? false },
});

describe('decoding terminal input', () => {
  it.each([
    ['text', 'pvecm ü', [{ kind: 'text', text: 'pvecm ü' }]],
    ['Enter', '\r', [key('Enter')]],
    ['Tab', '\t', [key('Tab')]],
    ['Backspace', '\x7f', [key('Backspace')]],
    ['Escape alone', '\x1b', [key('Escape')]],
    ['Ctrl-C', '\x03', [key('c', { ctrl: true })]],
    ['Ctrl-R', '\x12', [key('r', { ctrl: true })]],
    ['arrow up', '\x1b[A', [key('ArrowUp')]],
    ['arrow down in application mode', '\x1bOB', [key('ArrowDown')]],
    ['Ctrl and arrow left', '\x1b[1;5D', [key('ArrowLeft', { ctrl: true })]],
    ['Home and End', '\x1b[H\x1b[4~', [key('Home'), key('End')]],
    ['Delete', '\x1b[3~', [key('Delete')]],
    ['Alt-B', '\x1bb', [key('b', { alt: true })]],
    ['Ctrl and underscore', '\x1f', [key('_', { ctrl: true })]],
    ['an unknown key', '\x1b[24~', []],
    [
      'pasted lines',
      'one\rtwo',
      [{ kind: 'text', text: 'one' }, key('Enter'), { kind: 'text', text: 'two' }],
    ],
  ])('%s', (_, data, typed) => {
    expect(parseTerminalInput(data)).toEqual(typed);
  });
});

describe('encoding a key', () => {
  it.each(['\r', '\t', '\x7f', '\x1b', '\x03', '\x0f', '\x1b[A', '\x1b[H', '\x1bb', 'ü'])('%j', (data) => {
    const [typed] = parseTerminalInput(data);
    expect(typed?.kind === 'key' ? bytesOf(typed.key) : typed?.text).toBe(data);
  });
});
