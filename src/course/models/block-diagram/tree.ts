/** Queries on the tree of a block diagram. */
import { blocksOf, type Diagram, nodesOf, type Redundant, type Series } from '#availability/diagram.ts';

export type Group = Series | Redundant;

/** A node's position in its parent group. */
export interface NodePosition {
  readonly parent: Group;
  readonly index: number;
}

export function findNode(diagram: Diagram, id: string): Diagram | undefined {
  return nodesOf(diagram).find((node) => node.id === id);
}

/** The group of a node and its index there; undefined for the root. */
export function positionOf(diagram: Diagram, id: string): NodePosition | undefined {
  for (const node of nodesOf(diagram)) {
    if (node.kind === 'block') continue;
    const index = node.members.findIndex((member) => member.id === id);
    if (index >= 0) return { parent: node, index };
  }
  return undefined;
}

/** An id that no node has. */
export function freshId(diagram: Diagram): string {
  const used = nodesOf(diagram).map(({ id }) => Number(id.slice(1)));
  return `n${Math.max(0, ...used) + 1}`;
}

/** Returns a copy of the tree with new ids, numbered from `first`. */
export function withNewIds<Node extends Diagram>(diagram: Node, first: number): Node {
  let next = first;
  const visit = (node: Diagram): Diagram => {
    const id = `n${next++}`;
    return node.kind === 'block' ? { ...node, id } : { ...node, id, members: node.members.map(visit) };
  };
  const id = `n${next++}`;
  return diagram.kind === 'block'
    ? { ...diagram, id }
    : { ...diagram, id, members: diagram.members.map(visit) };
}

/** A name for a group, from its blocks: `2 × Switch`, `Server + Hypervisor`. */
export function nameOf(node: Diagram): string {
  if (node.kind === 'block') return node.name;
  const names = node.members.map(nameOf);
  const [first = ''] = names;
  if (names.every((name) => name === first))
    return truncateName(names.length > 1 ? `${names.length} × ${first}` : first);
  const shown = [...new Set(names)];
  return truncateName(shown.length > 2 ? `${shown.slice(0, 2).join(' + ')} + …` : shown.join(' + '));
}

/** Truncates long group names, because they appear as subscripts in formulas. */
function truncateName(name: string): string {
  return name.length > 26 ? `${name.slice(0, 25).trimEnd()}…` : name;
}

export function blockCount(diagram: Diagram): number {
  return blocksOf(diagram).length;
}

/** Returns the id to select: `wanted`, or the first block if that node no longer exists. */
export function selectableId(root: Group, wanted: string): string {
  return positionOf(root, wanted) ? wanted : (blocksOf(root)[0]?.id ?? root.id);
}
