import { expect, test } from 'vitest';
import { tallOutput } from '#widgets/workbench/terminal/output-scroll.ts';

const lines = ['earlier', 'root@PMX1:~# count', ...Array.from({ length: 12 }, (_, at) => `line ${at + 1}.`)];
const size = { columns: 80, rows: 6 };
const topFor = (...highlight: RegExp[]) => lines[tallOutput(lines, size, highlight)?.highlightTop ?? -1];

test('an output that fits above the prompt is not tall, unless its lines wrap', () => {
  expect(tallOutput(lines, { columns: 80, rows: 14 }, [/line 1\./])).toBeUndefined();
  expect(tallOutput(lines, { columns: 80, rows: 13 })).toEqual({ command: 1 });
  expect(tallOutput(lines, { columns: 7, rows: 14 })).toEqual({ command: 1 });
});

test('the screen stays at the prompt while the highlighted line is visible there', () => {
  expect(topFor(/line 8\./)).toBeUndefined();
  expect(topFor(/line 7\./)).toBe('line 6.');
});

test('the screen starts at the command if the highlighted lines fit below it', () => {
  expect(topFor(/line 2\./, /line 4\./)).toBe('root@PMX1:~# count');
  expect(topFor(/line 3\./, /line 6\./)).toBe('line 2.');
});

test('of highlighted lines that do not fit together, the first is shown', () => {
  expect(topFor(/line 2\./, /line 12\./)).toBe('line 2.');
});

test('only the output of the latest command counts', () => {
  expect(topFor(/earlier/, /count/)).toBeUndefined();
  expect(tallOutput([...lines, 'root@PMX1:~# '], size, [/line 2\./])).toBeUndefined();
});
