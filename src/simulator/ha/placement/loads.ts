/** Node loads, and the effect that starting or moving a service has on them (ha-manager.md, sections 8.2 and 8.6). */
import type { Usage } from '../environment.ts';
import { topsisScores } from './topsis.ts';

/** A node's capacity and usage. */
export interface NodeLoad {
  readonly node: string;
  readonly max: Usage;
  readonly used: Usage;
}

/** The weights of the scheduler's criteria: average and highest CPU load, average and highest memory load. */
const WEIGHTS = [1, 2, 5, 10];

function share(used: number, max: number): number {
  return max === 0 ? 0 : used / max;
}

function criteria(loads: readonly number[]): [average: number, highest: number] {
  const squares = loads.reduce((sum, load) => sum + load * load, 0);
  return [1 + Math.sqrt(squares / loads.length), 1 + Math.max(...loads)];
}

function row(loads: readonly NodeLoad[]): number[] {
  return [
    ...criteria(loads.map(({ used, max }) => share(used.cpu, max.cpu))),
    ...criteria(loads.map(({ used, max }) => share(used.memBytes, max.memBytes))),
  ];
}

/** The cores that a service counts for on a node. Without a CPU limit, that is all of the node's cores. */
function coresOn(node: NodeLoad, usage: Usage): number {
  return usage.cpu === 0 ? node.max.cpu : usage.cpu;
}

/** Adds a service's usage to a node's load. */
export function withService(load: NodeLoad, usage: Usage): NodeLoad {
  const { cpu, memBytes } = load.used;
  return { ...load, used: { cpu: cpu + coresOn(load, usage), memBytes: memBytes + usage.memBytes } };
}

/** Subtracts a service's usage from a node's load, clamping at zero. */
function withoutService(load: NodeLoad, usage: Usage): NodeLoad {
  const { cpu, memBytes } = load.used;
  const used = {
    cpu: Math.max(0, cpu - coresOn(load, usage)),
    memBytes: Math.max(0, memBytes - usage.memBytes),
  };
  return { ...load, used };
}

/** The loads after services went from one node to another. */
export function afterMove(
  loads: readonly NodeLoad[],
  usages: readonly Usage[],
  source: string,
  target: string,
): NodeLoad[] {
  return loads.map((load) => {
    if (load.node === source) return usages.reduce(withoutService, load);
    return load.node === target ? usages.reduce(withService, load) : load;
  });
}

/** Scores alternative load distributions with TOPSIS; higher is better. */
export function scoreOutcomes(outcomes: readonly (readonly NodeLoad[])[]): number[] {
  return topsisScores(outcomes.map(row), WEIGHTS);
}

/** A score for each node a service could start on, the higher the better. */
export function startScores(loads: readonly NodeLoad[], usage: Usage): Map<string, number> {
  const outcomes = loads.map(({ node }) =>
    loads.map((load) => (load.node === node ? withService(load, usage) : load)),
  );
  const scores = scoreOutcomes(outcomes);
  return new Map(loads.map(({ node }, at) => [node, scores[at] ?? 0]));
}

/**
 * The load imbalance: the standard deviation of the nodes' loads divided by their mean, or 0 if all are idle.
 * @param isScaled Also divide by the highest possible value, √(nodes − 1), as proxmox-resource-scheduling 2.1.0 does.
 */
export function imbalance(loads: readonly NodeLoad[], isScaled = false): number {
  const values = loads.map(
    ({ used, max }) => (share(used.cpu, max.cpu) + share(used.memBytes, max.memBytes)) / 2,
  );
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  if (values.length < 2 || mean === 0) return 0;
  const variance = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / values.length;
  return Math.sqrt(variance) / mean / (isScaled ? Math.sqrt(values.length - 1) : 1);
}
