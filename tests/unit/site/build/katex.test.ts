import { markdownToHtml } from 'satteri';
import { describe, expect, it } from 'vitest';
import { katexPlugin } from '../../../../src/site/build/katex.ts';
import { tablePlugin } from '../../../../src/site/build/tables.ts';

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
