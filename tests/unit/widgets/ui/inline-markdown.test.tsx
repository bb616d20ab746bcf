import { renderToString } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { InlineMarkdown } from '#widgets/ui/text/InlineMarkdown.tsx';

it.each([
  ['Run `a * b * c` **now**, *once*', 'Run <code>a * b * c</code> <strong>now</strong>, <em>once</em>'],
  ['2 * 3 * 4, */5 and */10', '2 * 3 * 4, */5 and */10'],
  ['[docs](https://example.org/a)', '<a href="https://example.org/a" rel="noreferrer">docs</a>'],
  ['[x](javascript:alert(1)) <b>y</b>', '[x](javascript:alert(1)) &lt;b>y&lt;/b>'],
  ['one\n\ntwo\n- three', 'one<br/>two<br/>- three'],
])('renders %j', (text, html) => {
  expect(renderToString(<InlineMarkdown text={text} />)).toBe(html);
});
