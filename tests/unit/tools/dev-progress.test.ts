import { expect, it } from 'vitest';
import { compileReporter } from '#tools/astro/dev-progress.ts';

/** The lines that are logged if one file is compiled at each of these seconds. */
function logged(seconds: number[]): string[] {
  const lines: string[] = [];
  let time = 0;
  const report = compileReporter(
    (line) => lines.push(line),
    () => time * 1000,
  );
  for (time of seconds) report(`${time}.ts`);
  return lines;
}

it('reports long work every few seconds', () => {
  expect(logged([10, 11, 13, 14, 15, 17])).toEqual([
    'Compiled 3 files so far, now 13.ts',
    'Compiled 6 files so far, now 17.ts',
  ]);
});

it('stays silent for single edits, and counts anew after a pause', () => {
  expect(logged([10, 10.5, 40, 90, 92, 94])).toEqual(['Compiled 3 files so far, now 94.ts']);
});
