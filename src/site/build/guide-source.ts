/** Turns the source of a how-to guide into what the page shows: steps get their frame, probes their answers, and all parts their keys. */
import { type MdastNode, mdxToMdast } from 'satteri';
import type { Lang } from '#i18n/language.ts';
import { attribute, childrenOf, componentOf, descendantsOf, isHeading, lineOf } from '../how-to/mdx-nodes.ts';
import { blocksOfStep, partKeys, sectionsOf } from '../how-to/page-parts.ts';
import { guideTexts } from '../how-to/texts.ts';
import { withVerifyText } from '../how-to/verify.ts';
import { withPlayedLines } from './played-lines.ts';

const endOf = (node: MdastNode): number => node.position?.end.line ?? 0;

/** The answers of the Stops and Resumes between an `<Ask>` and the next one. */
function stopsAfter(ask: MdastNode, nodes: readonly MdastNode[]): readonly object[] {
  const rest = nodes.slice(nodes.indexOf(ask) + 1);
  const end = rest.findIndex((node) => componentOf(node) === 'Ask');
  return rest
    .slice(0, end < 0 ? undefined : end)
    .filter((node) => attribute(node, 'answer'))
    .map((node) => ({ value: attribute(node, 'if'), label: attribute(node, 'answer') }));
}

function guardNote(guard: string, lang: Lang): string {
  const link = `<a href="#check-${guard.replace('check:', '')}">${guideTexts(lang)('guard')}</a>`;
  return `\n\n<p class="guide-guard" data-guard="${guard}" data-pagefind-ignore hidden>${link}</p>`;
}

/** Each edit keeps to one row, so that the rows keep their numbers. */
export function withGuideParts(source: string, lang: Lang): string {
  const mdx = withPlayedLines(withVerifyText(source, lang));
  const root = mdxToMdast(mdx);
  const nodes = descendantsOf(root);
  const keys = partKeys(root);
  const rows = mdx.split('\n');
  const edit = (line: number, change: (row: string) => string): void => {
    rows[line - 1] = change(rows[line - 1] ?? '');
  };

  /** Several elements of a kind in one row get their props in their order. */
  function addProps(node: MdastNode, props: string): void {
    const tag = new RegExp(`<${componentOf(node)}(?! part=)(?=[\\s/>]|$)`);
    edit(lineOf(node), (row) => row.replace(tag, (start) => `${start} ${props}`));
  }

  function frameStep(heading: MdastNode, key: string): void {
    const siblings = nodes.map(childrenOf).find((children) => children.includes(heading)) ?? [];
    const note = [...keys.probes]
      .filter(([ask]) => `step:${attribute(ask, 'guards')}` === key)
      .map(([, guard]) => guardNote(guard, lang))
      .join('');
    edit(lineOf(heading), (row) => {
      const title = row.replace(/ *\{\/\*.*\*\/\}/, '').trimStart();
      return `<GuideStep part="${key}">\n\n${title}${note}`;
    });
    edit(endOf(blocksOfStep(heading, siblings).at(-1) ?? heading), (row) => `${row}\n\n</GuideStep>\n`);
  }

  const [, , steps] = sectionsOf(root);
  if (!steps) return mdx;
  for (const [node, key] of keys.others)
    if (isHeading(node, 3)) frameStep(node, key);
    else addProps(node, `part="${key}"`);
  for (const [node, key] of keys.probes)
    addProps(node, `part="${key}" stops={${JSON.stringify(stopsAfter(node, nodes))}}`);
  edit(lineOf(steps), (row) => `<GuideCases />\n\n${row}`);
  return rows.join('\n');
}
