import { describe, expect, it } from 'vitest';
import { SlideShow } from '#presenter/talk/state.ts';

/** Three slides. The second has `reveals` and a widget with three steps, which shows step `at` (-1: other settings). */
function deck(at: number, reveals = 0) {
  const widget = { at };
  const slides = ['a', 'b', 'c'].map((id) => ({
    id,
    title: id,
    seconds: 60,
    shortSeconds: undefined,
    module: 'M1',
    isOfTalk: true,
    reveals: id === 'b' ? reveals : 0,
  }));
  const show = new SlideShow(
    slides,
    '16:9',
    () => 0,
    slides[0],
    (id) => ({
      count: id === 'b' ? 3 : 0,
      marked: id === 'b' && widget.at >= 0 ? [widget.at] : [],
      show: (step) => Object.assign(widget, { at: step }),
    }),
  );
  const move = (key: 'forward' | 'backward', times: number) =>
    Array.from({ length: times }, () => {
      show[key]();
      const { slide, revealed = 0 } = show.state.value;
      return slide === 'b' ? `b${'+'.repeat(revealed)}${widget.at}` : slide;
    });
  return { widget, move };
}

describe('the clicker', () => {
  it('steps through a widget from its start, and back from its end', () => {
    const { move } = deck(1);
    expect(move('forward', 4)).toEqual(['b0', 'b1', 'b2', 'c']);
    expect(move('backward', 4)).toEqual(['b2', 'b1', 'b0', 'a']);
  });

  it('reveals the list first and hides it last', () => {
    const { move } = deck(0, 1);
    expect(move('forward', 5)).toEqual(['b0', 'b+0', 'b+1', 'b+2', 'c']);
    expect(move('backward', 5)).toEqual(['b+2', 'b+1', 'b+0', 'b0', 'a']);
  });

  it('continues from a step that was chosen by hand', () => {
    const { widget, move } = deck(0);
    move('forward', 1);
    widget.at = 2;
    expect(move('backward', 1)).toEqual(['b1']);
  });

  it('continues from its last step after other changes by hand', () => {
    const { widget, move } = deck(0);
    move('forward', 2);
    widget.at = -1;
    expect(move('forward', 2)).toEqual(['b2', 'c']);
  });

  it('shows prepared settings before the first step', () => {
    expect(deck(-1).move('forward', 2)).toEqual(['b-1', 'b0']);
  });
});
