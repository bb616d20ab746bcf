/** The layers below `widgets/` get the time and random numbers from their callers, so that every result can be replayed. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const FILES = globSync('src/{my-cluster,course,shell,simulator,availability,i18n}/**/*.{ts,tsx}');
const IMPURE = /\b(?:Date\.now|performance\.now|Math\.random)\b|\bnew Date\b(?!\([^)])/;

it('nothing below the widgets reads the clock or Math.random', () => {
  expect(FILES).not.toEqual([]);
  expect(FILES.filter((file) => IMPURE.test(readFileSync(file, 'utf8')))).toEqual([]);
});
