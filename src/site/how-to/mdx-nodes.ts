/** Reads the syntax tree of a guide's MDX. */
import type { MdastNode } from 'satteri';

export const childrenOf = (node: MdastNode): readonly MdastNode[] =>
  'children' in node ? node.children : [];

export const descendantsOf = (node: MdastNode): readonly MdastNode[] => [
  node,
  ...childrenOf(node).flatMap(descendantsOf),
];

export const lineOf = (node: MdastNode): number => node.position?.start.line ?? 0;

export const componentOf = (node: MdastNode): string => ('name' in node && node.name) || '';

export const isHeading = (node: MdastNode, depth: number): boolean =>
  node.type === 'heading' && node.depth === depth;

/** An attribute's text: empty if it is absent, and its own name if it has no value. */
export function attribute(node: MdastNode, name: string): string {
  if (node.type !== 'mdxJsxFlowElement' && node.type !== 'mdxJsxTextElement') return '';
  const { value } = node.attributes.find((one) => 'name' in one && one.name === name) ?? {};
  if (value === null) return name;
  return typeof value === 'string' ? value : (value?.value ?? '');
}

export const wordsOf = (node: MdastNode, name: string): readonly string[] =>
  attribute(node, name).match(/\S+/g) ?? [];
