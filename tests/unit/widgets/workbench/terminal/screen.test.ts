import { describe, expect, it } from 'vitest';
import { EMPTY_SCREEN, screenOf, writeToScreen } from '#widgets/workbench/terminal/screen.ts';

const shown = (text: string) => writeToScreen(EMPTY_SCREEN, text);

describe('the plain-text screen', () => {
  it("separates completed lines from the cursor's line", () => {
    expect(shown('one\ntwo\nroot@PMX1:~# ')).toEqual({
      lines: ['one', 'two'],
      last: 'root@PMX1:~# ',
      column: 13,
      isCovered: false,
    });
  });

  it.each([
    ['a carriage return writes over', 'abc\rX', 'Xbc'],
    ['a backspace goes back', 'abc\bX', 'abX'],
    ['a tab goes to the next stop', 'a\tb', 'a       b'],
    ['colours leave no trace', '\x1b[1;31mred\x1b[0m', 'red'],
    ['titles leave no trace', '\x1b]0;title\x07text', 'text'],
    ['the bell is silent', 'a\x07b', 'ab'],
    ['erase to the end of the line', 'abcdef\x1b[3G\x1b[K', 'ab'],
  ])('%s', (_, text, last) => {
    expect(shown(text).last).toBe(last);
  });

  it('omits the output on the alternate screen', () => {
    const text = 'one\nroot@PMX1:~# nano\n\x1b[?1049h\x1b[2J\x1b[1;1Htwo\nthree\x1b[?1049lroot@PMX1:~# ';
    expect(shown(text)).toMatchObject({ lines: ['one', 'root@PMX1:~# nano'], last: 'root@PMX1:~# ' });
  });

  it('is emptied by the clear sequence', () => {
    expect(shown('one\ntwo\n\x1b[H\x1b[2J\x1b[3Jroot@PMX1:~# ')).toEqual({
      lines: [],
      last: 'root@PMX1:~# ',
      column: 13,
      isCovered: false,
    });
  });

  it('is the same whether text is written at once or character by character', () => {
    const text = 'one\r\ntwo\tx\nthr\bee';
    const inPieces = [...text].reduce(writeToScreen, EMPTY_SCREEN);
    expect(inPieces).toEqual(shown(text));
  });

  it('shows one session and not the others', () => {
    const chunk = (session: string, text: string) => ({
      seq: 1,
      atMs: 0,
      session,
      stream: 'stdout' as const,
      text,
    });
    expect(screenOf([chunk('PMX1', 'a\n'), chunk('PMX2', 'b\n')], 'PMX2').lines).toEqual(['b']);
  });
});
