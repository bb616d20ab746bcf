import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BREAKPOINTS, compareWithLimits, findOwnStyles } from '#tools/check/styles.ts';

const kindsIn = (file: string, source: string) => findOwnStyles(file, source).map(({ kind }) => kind);

test.each([
  ['p { font-size: 0.9rem; }', ['font sizes']],
  ['p { font: 13px / 1.2 var(--mono) }', ['font sizes']],
  ['p { gap: var(--gap-s) 0.6rem; row-gap: 2px; }', ['gaps', 'gaps']],
  ['@media (max-width: 41rem) {}', ['breakpoints']],
  ['@media (width < 34em) {}', ['breakpoints']],
  ['@container workbench (34rem <= inline-size < 57rem) {}', ['breakpoints']],
  ['@media (width >= 56rem) and (height >= 56rem) {}', ['breakpoints']],
  ['p { font-size: var(--text-s); gap: 0 var(--gap-2xl); font: inherit; }', []],
  ['p { font-size: 0.9em; gap: 0.4em; --own-gap: 3px; padding: 3px; }', []],
  ['/* gap: 3px; */', []],
  ['@container workbench (inline-size >= 56rem) and (block-size < 36rem) {}', []],
  ['@container node (7em <= width < 13em) {}', []],
])('the style %s counts as %j', (source, kinds) => {
  expect(kindsIn('a.css', source)).toEqual(kinds);
  expect(kindsIn('A.astro', `<style>${source}</style>`)).toEqual(kinds);
});

test.each([
  ['<button type="button" class="button">', 1],
  ['<button\n  onClick={() => go()}\n  class="wide button button-primary"\n>', 1],
  ["<a class={isNext ? 'button button-primary' : 'button'} href={href}>", 1],
  ['<button type="button" class="button-link">', 0],
  ['<button class={name} type="button" onClick={go}>', 0],
  ['<div class="button-row"><Button class="wide" /></div>', 0],
  ['<summary class="button">', 0],
])('the markup %j has %i buttons to replace', (source, count) => {
  expect(kindsIn('A.tsx', source)).toHaveLength(count);
});

test('a finding names its line, also after a comment', () => {
  expect(findOwnStyles('a.css', '/* One\n   two */\np {\n  gap: 3px;\n}')).toEqual([
    { kind: 'gaps', line: 4, text: 'gap: 3px' },
  ]);
});

test('a count may reach its limit, and above it the check says what to use', () => {
  const findings = findOwnStyles('a.css', 'p { gap: 3px; }');
  const limits = { 'font sizes': 0, gaps: 1, breakpoints: 0, buttons: 0 };
  expect(compareWithLimits(findings, limits).ok).toBe(true);
  const { ok, lines } = compareWithLimits(findings, { ...limits, gaps: 0 });
  expect(ok).toBe(false);
  expect(lines).toContain('gaps: 1 over the limit; use a --gap-… variable from src/site/styles/tokens.css');
});

test('the docs list exactly the breakpoints that the check allows', () => {
  const rows = readFileSync('docs/code/widgets.md', 'utf8').matchAll(/^\| (Width|Height) `(\w+)`/gm);
  expect([...rows].map(([, side, size]) => `${side} ${size}`)).toEqual([
    ...BREAKPOINTS.width.map((size) => `Width ${size}`),
    ...BREAKPOINTS.height.map((size) => `Height ${size}`),
  ]);
});
