/** Names the reason for what the simulator did in a round. It decides no outcome itself. */
import type { World } from '../../../simulator/cluster.ts';
import { obstacleOf } from '../../../simulator/story/outages.ts';
import { GUEST } from '../../worlds/start.ts';
import {
  brokenParts,
  type Game,
  hasLostAll,
  NODES,
  type NodeName,
  type PartId,
  partOf,
  partsIn,
} from './game.ts';
import { openNodeOf, otherNode, type Reason, type Round, type Snapshot } from './rounds.ts';

type Explanation = Pick<Round, 'reason' | 'node'>;
type Observed = Pick<Round, 'snapshots' | 'end'>;

/** By the state of the node that the shop has left. One with quorum had a configuration that lost against the other's. */
const WHY_MOVED = { off: 'failover', blocked: 'fenced', fenced: 'fenced', on: 'diverged' } as const;

const nodeNamed = (name: string): NodeName => NODES.find((node) => node === name) ?? NODES[0];

function whyClosed(world: World, game: Game, { snapshots, end }: Observed): Explanation {
  const obstacle = obstacleOf(world, GUEST);
  const owner = NODES.find((node) => end.nodes[node].shop) ?? NODES[0];
  const node = 'node' in obstacle ? nodeNamed(obstacle.node) : owner;
  switch (obstacle.kind) {
    case 'disk-silent':
      return { reason: 'disks', node };
    case 'unreached':
      return { reason: 'lan', node };
    case 'all-off':
      return { reason: 'allOff', node };
    case 'not-ha':
      return { reason: 'noHa', node };
    case 'not-started':
      return { reason: hasLostAll(game, node, 'disk') ? 'disks' : 'notStarted', node };
    case 'no-quorum':
      return snapshots.some(({ nodes }) => nodes[owner].state === 'fenced')
        ? { reason: 'reset', node: owner }
        : { reason: 'noQuorum', node };
    case 'error':
      return { reason: end.nodes[node].orders.length === 0 ? 'noReplica' : 'haError', node };
    default:
      return { reason: 'starting', node };
  }
}

/** Why a fault has left the shop on `node` undisturbed. */
function whyUndisturbed(game: Game, move: PartId, node: NodeName, { nodes }: Snapshot): Reason {
  const part = partOf(move);
  const broken = brokenParts(game);
  const isAlone = nodes[otherNode(node)].state === 'off';
  if (nodes[node].state === 'blocked') return 'notFenced';
  if (part.kind === 'node') return 'thirdVote';
  if (part.kind === 'link' && !isAlone)
    return partsIn(game).some((id) => partOf(id).kind === 'link' && !broken.includes(id)) ? 'link' : 'tie';
  if (part.kind === 'qdevice' || part.kind === 'qdeviceCable') return 'twoVotes';
  if (part.kind === 'replication') return 'replicaAges';
  if (part.node !== node) return 'notNeeded';
  return part.kind === 'disk' ? 'mirror' : 'bond';
}

/** `game` ends with `move`. */
export function explain(world: World, game: Game, move: PartId, observed: Observed): Explanation {
  const { snapshots, end } = observed;
  const [before = end] = snapshots;
  const node = openNodeOf(end);
  if (!node) return whyClosed(world, game, observed);
  const other = otherNode(node);
  const hasMoved = before.nodes[other].shop !== undefined && before.nodes[other].shop !== 'stopped';
  if (hasMoved) return { reason: WHY_MOVED[end.nodes[other].state], node };
  if (snapshots.some((snapshot) => !openNodeOf(snapshot))) return { reason: 'reopened', node };
  const isWiped = (order: number) =>
    before.nodes[other].orders.includes(order) && !end.nodes[other].orders.includes(order);
  if (end.lost.some(isWiped)) return { reason: 'overwritten', node };
  return {
    reason: brokenParts(game).includes(move) ? whyUndisturbed(game, move, node, end) : 'repaired',
    node,
  };
}
