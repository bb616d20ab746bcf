import katex from 'katex';
import { parse } from 'node-html-parser';
import { Fragment, jsx, jsxs } from 'preact/jsx-runtime';
import { render } from 'preact-render-to-string';
import { evaluate, markdownToHtml } from 'satteri';
import { describe, expect, it } from 'vitest';
import { katexPlugin } from '#site/build/katex.ts';
import { tablePlugin } from '#site/build/tables.ts';

describe('formulas', () => {
  const html = async (text: string) => {
    const result = await markdownToHtml(text, {
      features: { math: true },
      mdastPlugins: [katexPlugin],
      hastPlugins: [tablePlugin],
    });
    return result.html;
  };

  it('are rendered at build time, with MathML for screen readers', async () => {
    const block = await html('$$\nA = \\frac{a}{b}\n$$\n');
    expect(block).toContain('<math');
    expect(block).toMatch(/^<div class="formula"[^>]*tabindex="0"/);
    expect(await html('so $U = 1 - A$ it is')).toMatch(/so <span[^>]*>.*<math.*it is/s);
  });

  it('fail the build when they are invalid', async () => {
    await expect(html('$\\frac{1}$')).rejects.toThrow(/KaTeX|Expected/);
  });

  it('do not prevent tables from getting a keyboard-scrollable frame', async () => {
    const table = await html('| a |\n| --- |\n| 1 |\n');
    expect(table).toMatch(/<div class="table-frame" role="group" tabindex="0" aria-label="[^"]+"><table>/i);
  });
});

const options = {
  features: { math: true, directive: true, smartPunctuation: true },
  mdastPlugins: [katexPlugin],
};

describe.each([
  ['Markdown', async (source: string) => (await markdownToHtml(source, options)).html],
  [
    'MDX',
    async (source: string) =>
      render((await evaluate(source, { ...options, Fragment, jsx, jsxs })).default({})),
  ],
])('in %s', (_, toHtml) => {
  const contentOf = (html: string) =>
    parse(html)
      .querySelectorAll('.katex, .katex *')
      .map((element) => `${element.tagName} ${element.text}`);

  it.each([
    String.raw`\text{RPO}_\text{max} = T_\text{interval} + T_\text{transfer} + T_\text{retries}`,
    String.raw`\begin{aligned}
\text{RPO}_\text{max} &= T_\text{interval} + T_\text{transfer} \\
\text{RPO}_\text{mean} &\approx \tfrac{1}{2}\,T_\text{interval} + T_\text{transfer}
\end{aligned}`,
    String.raw`a*b*c < [x](y) + \{99\,\%\} + f' -- a:b`,
    String.raw`\text{\_a\_ *b* [c](d) "e"} + \sqrt{2}`,
  ])('the formula %j keeps its TeX and its text', async (tex) => {
    for (const [source, displayMode] of [
      [`$$\n${tex}\n$$\n`, true],
      [`so $${tex}$ it is`, false],
    ] as const) {
      const html = await toHtml(source);
      expect(parse(html).querySelector('annotation')?.text).toBe(tex);
      expect(contentOf(html)).toEqual(contentOf(katex.renderToString(tex, { displayMode })));
    }
  });
});
