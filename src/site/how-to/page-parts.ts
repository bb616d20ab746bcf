/** Finds the probes, steps and branches in a guide's MDX and gives each its key, for the outline and the page alike. */
import type { MdastNode } from 'satteri';
import { attribute, childrenOf, componentOf, descendantsOf, isHeading, lineOf } from './mdx-nodes.ts';

/** The fifth section, "What not to do", holds no instructions. */
const WARNINGS_SECTION = 4;
const KEYED = ['If', 'Verdict', 'Stop', 'Resume'];

export const sectionsOf = (root: MdastNode): readonly MdastNode[] =>
  childrenOf(root).filter((node) => isHeading(node, 2));

/** The blocks that the reader follows. */
export function procedureOf(root: MdastNode): readonly MdastNode[] {
  const blocks = childrenOf(root);
  const warnings = sectionsOf(root)[WARNINGS_SECTION];
  return blocks.slice(0, warnings && blocks.indexOf(warnings));
}

/** The blocks of the step with this heading: its siblings up to the next one that is or contains a heading. */
export function blocksOfStep(heading: MdastNode, siblings: readonly MdastNode[]): readonly MdastNode[] {
  const rest = siblings.slice(siblings.indexOf(heading) + 1);
  const end = rest.findIndex((node) => descendantsOf(node).some(({ type }) => type === 'heading'));
  return rest.slice(0, end < 0 ? undefined : end);
}

/** Reads a setting from the comment in a step's heading, which holds for example `id: start, about: old new`. */
export function settingOf(heading: MdastNode, name: 'id' | 'about'): string | undefined {
  const comment = childrenOf(heading).find(({ type }) => type === 'mdxTextExpression');
  return comment && 'value' in comment
    ? new RegExp(`\\b${name}: ([\\w-]+(?: [\\w-]+(?![\\w:-]))*)`).exec(comment.value)?.[1]
    : undefined;
}

export interface PartKeys {
  /** Of each `<Ask>`. */
  readonly probes: ReadonlyMap<MdastNode, string>;
  /** Of each step's heading, and of the other elements. */
  readonly others: ReadonlyMap<MdastNode, string>;
}

/** Says what is wrong with an element that the page would otherwise show without a part of it. */
function problemOf(node: MdastNode): string | undefined {
  const component = componentOf(node);
  if (component === 'Overview' && attribute(node, 'ask'))
    return '<Overview> has no `ask`. Write an <Ask question="…" /> for each question.';
  if (component === 'Stop' && (!attribute(node, 'answer') || attribute(node, 'expect')))
    return 'a <Stop> needs `answer`, the answer to the <Ask> above it, and has no `expect`.';
  const [title] = isHeading(node, 3) ? childrenOf(node) : [];
  if (title?.type === 'text' && /^\d+\. /.test(title.value))
    return 'remove the number from the heading, because the page counts its steps.';
  return undefined;
}

/** A probe or step without an id has its position instead. */
export function partKeys(root: MdastNode): PartKeys {
  const nodes = procedureOf(root).flatMap(descendantsOf);
  for (const node of nodes) {
    const problem = problemOf(node);
    if (problem) throw new Error(`Line ${lineOf(node)}: ${problem}`);
  }
  const probes = nodes
    .filter((node) => componentOf(node) === 'Ask')
    .map(
      (node, at) => [node, attribute(node, 'question') || `check:${attribute(node, 'id') || at}`] as const,
    );
  const steps = nodes
    .filter((node) => isHeading(node, 3))
    .map((node, at) => [node, `step:${settingOf(node, 'id') ?? at}`] as const);
  const elements = nodes
    .filter((node) => KEYED.includes(componentOf(node)))
    .map((node, at) => [node, `part:${at}`] as const);
  return { probes: new Map(probes), others: new Map([...steps, ...elements]) };
}
