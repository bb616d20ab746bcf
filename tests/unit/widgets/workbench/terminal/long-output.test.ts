import { expect, it } from 'vitest';
import { chunksToDraw } from '#widgets/workbench/terminal/screen.ts';

const chunk = (text: string, session = 'PMX1') => ({ session, stream: 'stdout', text });

it('draws all new output of the session', () => {
  const output = [chunk('old\n'), chunk('a\n'), chunk('other\n', 'PMX2'), chunk('b\n')];
  expect(chunksToDraw(output, 'PMX1', 1)).toEqual([output[1], output[3]]);
});

it('draws only the end of megabytes of output, in whole lines', () => {
  const output = [chunk('first\n'), chunk('123456\n'.repeat(300_000)), chunk('root@PMX1:~# ')];
  const text = chunksToDraw(output, 'PMX1', 0)
    .map((one) => one.text)
    .join('');
  expect(text.length).toBeGreaterThan(500_000);
  expect(text.length).toBeLessThanOrEqual(600_000);
  expect(new Set(text.split('\n'))).toEqual(new Set(['123456', 'root@PMX1:~# ']));
});
