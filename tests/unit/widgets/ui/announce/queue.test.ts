import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  AnnouncementQueue,
  asSentences,
  HOLD_MAX_MS,
  SETTLE_MS,
  TYPING_MAX_MS,
} from '#widgets/ui/announce/queue.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function listen() {
  const spoken: string[] = [];
  const queue = new AnnouncementQueue((text) => spoken.push(text));
  const say = (source: object, text: string, pauseMs = 100) => {
    queue.add(source, () => text);
    vi.advanceTimersByTime(pauseMs);
  };
  return { spoken, say, queue };
}

it('speaks a burst as one text, with the last message of each source', () => {
  const { spoken, say } = listen();
  const terminal = {};
  say(terminal, 'A program is running.');
  say({}, 'Done');
  say({}, 'Done');
  say(terminal, 'Quorate: Yes');
  expect(spoken).toEqual([]);
  vi.runAllTimers();
  expect(spoken).toEqual(['Quorate: Yes. Done.']);
});

it.each([
  [1, SETTLE_MS],
  [4, 4 * SETTLE_MS - 3 * 70],
  [30, TYPING_MAX_MS],
])('after %i fast keys, leaves a screen reader %i ms to catch up', (keys, waitMs) => {
  const { spoken, say, queue } = listen();
  for (let key = 1; key <= keys; key++) {
    queue.allowForKey();
    say(queue, String(key), 70);
  }
  vi.advanceTimersByTime(waitMs - 71);
  expect(spoken).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(spoken).toEqual([`${keys}.`]);
});

it('neither speaks a source that keeps changing nor lets it hold back the others', () => {
  const { spoken, say } = listen();
  const slider = {};
  say({}, 'Done');
  for (let ms = 0; ms < HOLD_MAX_MS + SETTLE_MS; ms += 100) say(slider, String(ms));
  expect(spoken).toEqual(['Done.']);
  say(slider, 'End', SETTLE_MS);
  expect(spoken).toEqual(['Done.', 'End.']);
});

it('leaves out a result with which another message ends', () => {
  const { spoken, say } = listen();
  say({}, 'OK');
  say({}, 'Same as: qm start 100. OK', SETTLE_MS);
  expect(spoken).toEqual(['Same as: qm start 100. OK.']);
});

it('repeats a message that comes again later, and skips an empty one', () => {
  const { spoken, say } = listen();
  const verdict = {};
  for (const text of ['Not quite.', '', 'Not quite.']) say(verdict, text, SETTLE_MS);
  expect(spoken).toEqual(['Not quite.', 'Not quite.']);
});

it('keeps paragraphs apart without doubling their punctuation', () => {
  expect(asSentences(['Done', ' ', 'Nodes:   2', '“Why?”', 'password: '])).toBe(
    'Done. Nodes: 2. “Why?” password:',
  );
});
