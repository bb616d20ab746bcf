import { readFileSync } from 'node:fs';
import { getContrast } from 'color2k';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseColor, shadesOf } from '#presenter/details/accent.ts';

it.each([
  '#ff8800',
  'FF8800',
  ' # f80 ',
  'ff 88 00',
  '0xFF8800',
  '255, 136, 0',
  'RGB(255 136 0);',
  '255/136/0',
])('reads the colour %j', (typed) => expect(parseColor(typed)).toBe('#ff8800'));

it.each(['', '#12', '#12345', 'ff88', 'gelb', '300, 0, 0', 'transparent', 'red; color: blue'])(
  'refuses %j',
  (typed) => expect(parseColor(typed)).toBeUndefined(),
);

it('keeps a colour where it can be read', () => {
  expect(shadesOf('#1a58b8').light).toBe('#1a58b8');
  expect(shadesOf('#ffcc00').dark).toBe('#ffcc00');
});

it('makes any colour readable on the grounds of both themes and on covers', async () => {
  const tokens = readFileSync('src/site/styles/tokens.css', 'utf8');
  const grounds = [...tokens.matchAll(/--(?:paper|panel|sunken): (#\w{6})/g)].map(([, color]) => color);
  const colors = fc.nat(0xffffff).map((value) => `#${value.toString(16).padStart(6, '0')}`);
  await fc.assert(
    fc.property(colors, (color) => {
      const { light, dark, cover, glow } = shadesOf(color);
      const contrasts = grounds.map((ground, at) => getContrast(ground, at < 3 ? dark : light));
      return Math.min(...contrasts, getContrast(glow, cover), getContrast(glow, '#b9c6d6')) >= 4.5;
    }),
    { examples: [['#000000'], ['#ffffff'], ['#ffff00'], ['#0000ff']] },
  );
});
