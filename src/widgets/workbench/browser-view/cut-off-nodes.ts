import type { ClusterView, NodeItem } from '../picture/view.ts';

/** Returns the nodes that have several cables, all of which have failed. */
export function cutOffNodes({ nodes, networks }: Pick<ClusterView, 'nodes' | 'networks'>): NodeItem[] {
  return nodes.filter((_, index) => {
    const own = networks.flatMap(({ cables }) => cables.filter(({ column }) => column === index));
    return own.length > 1 && own.every(({ tone }) => tone === 'failed');
  });
}
