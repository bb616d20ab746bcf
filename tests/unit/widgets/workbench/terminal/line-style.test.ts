import { expect, test } from 'vitest';
import { firstChunk, isHighlighted, splitPrompt } from '#widgets/workbench/terminal/line-style.ts';

test('prompt and command are separated, and output that resembles them is not', () => {
  expect(splitPrompt('root@hv-a:/etc/pve# ls # all')).toEqual({
    prompt: 'root@hv-a:/etc/pve# ',
    command: 'ls # all',
  });
  expect(splitPrompt('root@PMX2: Permission denied # x')).toBeUndefined();
});

test('the output is highlighted, not the command that searches for it', () => {
  const lines = ['root@PMX1:~# pvecm status | grep Quorate', 'Quorate: Yes'];
  expect(lines.map((line) => isHighlighted(line, [/Quorate/]))).toEqual([false, true]);
});

test('a cleared screen keeps the prompt that was waiting', () => {
  const chunk = (session: string, stream: 'prompt' | 'stdout') => ({
    seq: 0,
    atMs: 0,
    session,
    stream,
    text: '',
  });
  const output = [chunk('a', 'stdout'), chunk('a', 'prompt'), chunk('b', 'stdout')];
  expect([firstChunk(output, 'a', 3), firstChunk(output, 'b', 3)]).toEqual([1, 3]);
});
