/** Turns the source of a how-to guide into what the page shows: steps get their frame, and checks their answers. */
import { type MdastNode, mdxToMdast } from 'satteri';
import type { Lang } from '../../i18n/language.ts';
import {
  attribute,
  childrenOf,
  componentOf,
  descendantsOf,
  isHeading,
  lineOf,
  wordsOf,
} from '../how-to/mdx-nodes.ts';
import { withVerifyText } from '../how-to/verify.ts';
import { withPlayedLines } from './played-lines.ts';

const endOf = (node: MdastNode): number => node.position?.end.line ?? 0;
const hasHeading = (node: MdastNode): boolean => descendantsOf(node).some(({ type }) => type === 'heading');

/** The answers of the Stops between an `<Ask>` and the next one. */
function stopsAfter(ask: MdastNode, nodes: readonly MdastNode[]): readonly object[] {
  const rest = nodes.slice(nodes.indexOf(ask) + 1);
  const end = rest.findIndex((node) => componentOf(node) === 'Ask');
  return rest
    .slice(0, end < 0 ? undefined : end)
    .filter((node) => componentOf(node) === 'Stop' && attribute(node, 'answer'))
    .map((node) => ({ value: attribute(node, 'if'), label: attribute(node, 'answer') }));
}

/** Each edit keeps to one row, so that the rows keep their numbers. */
export function withGuideParts(source: string, lang: Lang): string {
  const mdx = withPlayedLines(withVerifyText(source, lang));
  const root = mdxToMdast(mdx);
  const nodes = descendantsOf(root);
  const rows = mdx.split('\n');
  const edit = (line: number, change: (row: string) => string): void => {
    rows[line - 1] = change(rows[line - 1] ?? '');
  };

  function frameStep(heading: MdastNode, rest: readonly MdastNode[]): void {
    const next = rest.findIndex(hasHeading);
    const last = rest.at(next < 0 ? -1 : next - 1);
    edit(lineOf(heading), (row) => {
      const [, number = '', title = ''] = /### (?:(\d+)\. )?(.*)/.exec(row) ?? [];
      const words = number ? `<span class="sr-only">${number}. </span>${title}` : title;
      return `<GuideStep number="${number}">\n\n### ${words}`;
    });
    edit(endOf(next === 0 ? heading : (last ?? heading)), (row) => `${row}\n\n</GuideStep>\n`);
  }

  function visit(block: readonly MdastNode[]): void {
    for (const [index, node] of block.entries()) {
      if (isHeading(node, 3)) frameStep(node, block.slice(index + 1));
      if (componentOf(node) !== 'Ask') {
        visit(childrenOf(node));
        continue;
      }
      const props = `stops={${JSON.stringify(stopsAfter(node, nodes))}}`;
      edit(lineOf(node), (row) => row.replace('<Ask', () => `<Ask ${props}`));
    }
  }

  const blocks = childrenOf(root);
  const [, checks, steps, , warnings] = blocks.filter((node) => isHeading(node, 2));
  if (!checks || !steps) return mdx;
  visit(blocks.slice(blocks.indexOf(checks), warnings && blocks.indexOf(warnings)));
  const asked = nodes
    .filter((node) => componentOf(node) === 'Overview')
    .flatMap((node) => wordsOf(node, 'ask'));
  edit(lineOf(checks), (row) => [row, ...asked.map((id) => `<Ask question="${id}" />`)].join('\n\n'));
  edit(lineOf(steps), (row) => `<GuideCases />\n\n${row}`);
  return rows.join('\n');
}
