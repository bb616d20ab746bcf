/** Nothing happens behind the blank screen or the QR code. */
import { signal } from '@preact/signals';
import { userEvent } from '@testing-library/user-event';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { executeCommand, uncoverOnUse } from '#presenter/talk/commands.ts';
import { SlideShow } from '#presenter/talk/state.ts';

const SLIDES = ['one', 'two', 'three'].map((id) => ({ id, reveals: 1 }));
const MOVES = ['next', 'back', 'skip', 'skip-back', 'first', 'last', 'panic', 'zoom', 'pointer'];

const runningDemo = () => ({
  play: signal({ state: { kind: 'paused' }, phase: 'done', stepIndex: 2 }),
  selection: { from: 0 },
  next: vi.fn(),
  back: vi.fn(),
  returnToStep: vi.fn(),
});

function openTalk(demo?: unknown) {
  const show = new SlideShow(SLIDES, '16:9', Date.now, SLIDES[1]);
  const context = {
    demo: () => demo,
    spot: () => ({ x: 0, y: 0 }),
    open: vi.fn(),
    resizeNotes: vi.fn(),
    address: async () => 'https://example.org/',
  };
  const execute = async (...commands: string[]) => {
    for (const command of commands) executeCommand(command, show, context);
    await Promise.resolve();
  };
  const covers = () =>
    [show.state.value.isDark && 'dark', show.state.value.address && 'address'].filter(Boolean);
  return { show, execute, covers };
}

describe.each(['dark', 'address'])('after the command %s', (cover) => {
  it.each(MOVES)('%s shows the slide, with or without a demo', async (move) => {
    for (const demo of [undefined, 'loading', runningDemo()]) {
      const { show, execute, covers } = openTalk(demo);
      await execute(cover);
      expect([covers(), show.moves.value]).toEqual([[cover], 0]);
      await execute(move);
      expect(covers()).toEqual([]);
      expect(show.moves.value).toBeGreaterThan(0);
    }
  });

  it('the speaker can use the overview and the notes unseen, until a slide is chosen', async () => {
    const { show, execute, covers } = openTalk();
    await execute(cover);
    await execute('overview', 'help', 'larger');
    expect(covers()).toEqual([cover]);
    show.goTo(0);
    expect(covers()).toEqual([]);
  });

  it('the other cover replaces it', async () => {
    const { execute, covers } = openTalk();
    const other = cover === 'dark' ? 'address' : 'dark';
    await execute(cover);
    await execute(other);
    expect(covers()).toEqual([other]);
  });

  it('the demo’s buttons and its terminal show the slide, and the notes do not', async () => {
    document.body.innerHTML = `<div class="slide-sheet"><input></div>
      <div class="slide-notes"><p>Notes</p><div class="slide-demo-controls"><button>Play</button></div></div>`;
    const { show, execute, covers } = openTalk();
    const listening = new AbortController();
    onTestFinished(() => listening.abort());
    uncoverOnUse(show, listening.signal);
    const user = userEvent.setup({ delay: null });
    await execute(cover);
    await user.click(document.querySelector('p'));
    expect(covers()).toEqual([cover]);
    await user.click(document.querySelector('button'));
    expect(covers()).toEqual([]);
    await execute(cover);
    document.querySelector('input').focus();
    await user.keyboard('{Alt}');
    expect(covers()).toEqual([cover]);
    await user.keyboard('q');
    expect(covers()).toEqual([]);
  });
});

it('drops a QR code that is ready only after the next move', async () => {
  const { execute, covers } = openTalk();
  await execute('address', 'next');
  expect(covers()).toEqual([]);
});
