/** Formulas become HTML with MathML at build time: the page needs no script for them. */
import katex from 'katex';
import { defineMdastPlugin } from 'satteri';

/** Matches a tag, a character reference, or else one line break or ASCII punctuation mark, which it captures. */
const PUNCTUATION = /<[^>]*>|&#?\w+;|([\n!-/:-@[-`{-~])/g;

/**
 * Raw HTML is parsed as Markdown again, which would read `_` in the TeX annotation as emphasis and drop backslashes.
 * Character references are safe from that.
 */
const withoutMarkdown = (html: string): string =>
  html.replace(PUNCTUATION, (whole, mark?: string) => (mark ? `&#${mark.charCodeAt(0)};` : whole));

const render = (tex: string, displayMode: boolean): string =>
  withoutMarkdown(
    katex.renderToString(tex, { displayMode, output: 'htmlAndMathml', strict: 'error', throwOnError: true }),
  );

/** Renders `$…$` and `$$…$$`; a formula that KaTeX does not understand fails the build. */
export const katexPlugin = defineMdastPlugin({
  name: 'katex',
  math(node, context) {
    const formula = `<div class="formula" data-pagefind-ignore tabindex="0" role="group">${render(node.value, true)}</div>`;
    context.replaceNode(node, { raw: formula, mdxExpressions: false });
  },
  inlineMath(node, context) {
    const formula = `<span data-pagefind-ignore>${render(node.value, false)}</span>`;
    // Raw HTML becomes a paragraph of its own in Markdown; an HTML node does not exist in MDX.
    const isMdx = context.sourceFormat === 'mdx';
    context.replaceNode(
      node,
      isMdx ? { raw: formula, mdxExpressions: false } : { type: 'html', value: formula },
    );
  },
});
