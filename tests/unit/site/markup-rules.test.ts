/** The rules by which `built-html.spec.ts` judges every page. */
import { expect, test } from 'vitest';
import { withPolicy } from '#site/build/csp.ts';
import { ACCESSIBILITY_RULES } from '../../browser/support/markup/accessibility.ts';
import { componentsOf } from '../../browser/support/markup/components.ts';
import { CONTENT_RULES, targetsOf } from '../../browser/support/markup/content.ts';
import { parsePage } from '../../browser/support/markup/page.ts';

const FRAME = withPolicy(`<html lang="en"><head><meta charset="utf-8"><title>Title</title>
  <meta name="viewport" content="width=device-width, initial-scale=1"><script>start()</script></head>
  <body><main><h1 id="top">Title</h1></main></body></html>`);

const pageWith = (markup: string) =>
  parsePage('/en/how-to/sample/', FRAME.replace('</main>', `${markup}</main>`));
const flawsOf = (page) => [...ACCESSIBILITY_RULES, ...CONTENT_RULES].flatMap((rule) => rule(page));

test.each([
  ['<h3>Deep</h3>', 'skipped level'],
  ['<p id="top">Again</p>', 'repeated id'],
  ['<p lang="english">Text</p>', 'unknown language'],
  ['<label for="gone">Name</label>', 'for names no element'],
  ['<button aria-describedby="top gone">Go</button>', 'aria-describedby names no element'],
  ['<a href="/"><span aria-hidden="true">→</span></a>', 'no name'],
  ['<button><svg></svg></button>', 'no name'],
  ['<img src="/a.png">', 'no name'],
  ['<svg role="img"><text>1</text></svg>', 'no name'],
  ['<input>', 'no name'],
  ['<label><select><option>One</option></select></label>', 'no name'],
  ['<h2></h2>', 'no name'],
  ['<p aria-lable="Name">Text</p>', 'invalid aria-lable'],
  ['<button aria-pressed="yes">Go</button>', 'invalid aria-pressed'],
  ['<a href="/" aria-pressed="true">Go</a>', 'misplaced aria-pressed'],
  ['<span aria-label="Name"></span>', 'misplaced aria-label'],
  ['<p role="text box">Text</p>', 'unknown role'],
  ['<p role="checkbox">Text</p>', 'role lacks its state'],
  ['<button role="tab">One</button>', 'role lacks its parent'],
  ['<button><a href="/">Go</a></button>', 'control within a control or picture'],
  ['<p aria-hidden="true"><a href="/">Go</a></p>', 'silent tab stop'],
  ['<ul><p>Text</p></ul>', 'no list item'],
  ['<div><li>Text</li></div>', 'outside a list'],
  ['<table><tr><td>1</td></tr></table>', 'no header cell'],
  ['<img alt="" src="https://example.org/a.png">', 'other host'],
  ['<style>p { background: url("//example.org/a.png") }</style>', 'other host'],
  ['<script>later()</script>', 'script that the policy blocks'],
  ['<button onclick="go()">Go</button>', 'handler that the policy blocks'],
  ['<p>It takes NaN minutes.</p>', 'missing value'],
  ['<a href="/undefined/">Go</a>', 'missing value in href'],
  ['<p>It takes {minutes} minutes.</p>', 'unresolved text'],
  ['<button aria-label="search.open"></button>', 'unresolved text'],
  ['<p class="own-command">zpool scrub tank</p>', 'example name in a command'],
  ['<p class="command-path">Datacenter</p>', 'click path outside a command'],
])('%s is reported', (markup, flaw) => {
  expect(flawsOf(pageWith(markup)).map((line) => line.split(':')[0])).toEqual([flaw]);
});

test('a page must declare the language of its address', () => {
  expect(flawsOf(parsePage('/about/', FRAME))).toEqual(['no language']);
});

test('the targets of a page are its own links and files', () => {
  const links = '<a href="#top">1</a><a href="../?a=1#b?b=c:1">2</a><a href="https://example.org/">3</a>';
  expect(targetsOf(pageWith(`${links}<img src="/a.png">`))).toEqual([
    '/en/how-to/sample/#top',
    '/en/how-to/',
    '/a.png',
  ]);
});

test('only what is neither hidden nor folded counts as a component of a page', () => {
  const markup = `<p class="note" style="color: red"></p><hr hidden><details><summary></summary><pre></pre></details>
    <astro-island component-url="/_astro/Quiz.a1.en.js"><form></form></astro-island>`;
  expect([...componentsOf(pageWith(markup)).difference(componentsOf(pageWith('')))]).toEqual([
    '<p>',
    '.note',
    'style color',
    '<details>',
    '<summary>',
    'script Quiz',
  ]);
});
