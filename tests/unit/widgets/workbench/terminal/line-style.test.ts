import { expect, test } from 'vitest';
import {
  firstChunk,
  isHighlighted,
  proseLines,
  splitPrompt,
} from '../../../../../src/widgets/workbench/terminal/line-style.ts';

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

test('log entries may wrap, and table rows with a time may not', () => {
  const lines = [
    "Mar 02 09:06:10 PMX2 pve-ha-crm[796]: node 'PMX1': state changed from 'online' => 'unknown'",
    '2026-03-02 09:03:36 migration finished successfully (duration 00:00:11)',
    '100-0      Yes        local/PMX2      2026-03-02_09:00:01',
  ];
  expect(proseLines(lines)).toEqual([true, true, false]);
});
