/** Names the reason for what the simulator did in a round. It decides no outcome itself. */
import type { ShellWorld } from '#shell/types.ts';
import { type Obstacle, obstacleOf } from '#simulator/story/outages.ts';
import { GUEST } from '../../three-architectures/start.ts';
import { poolDisksOf } from './cluster.ts';
import { brokenParts, type Game, NODES, type NodeName, type PartId, partOf, partsIn } from './game.ts';
import { type NodeView, openNodeOf, otherNode, type Reason, type Round, type Snapshot } from './rounds.ts';

type Explanation = Pick<Round, 'reason' | 'node'>;
type Observed = Pick<Round, 'snapshots' | 'end'>;

/** By the state of the node that the shop has left. One with quorum had a configuration that lost against the other's. */
const WHY_MOVED = { off: 'failover', blocked: 'fenced', fenced: 'fenced', on: 'diverged' } as const;

const WHY_CLOSED: Partial<Record<Obstacle['kind'], Reason>> = {
  unreached: 'lan',
  'all-off': 'allOff',
  'not-ha': 'noHa',
  'not-started': 'notStarted',
  'no-quorum': 'noQuorum',
  'disk-silent': 'noReplica',
  error: 'haError',
};

const nodeNamed = (name?: string): NodeName => NODES.find((node) => node === name) ?? NODES[0];

const isRunning = ({ shop }: NodeView): boolean => shop !== undefined && shop !== 'stopped';

/** The node on which the shop wrote last. */
const lastNodeOf = (world: ShellWorld): NodeName => nodeNamed(world.guests.answering[GUEST]?.at(-1)?.host);

function whyClosed(world: ShellWorld, { snapshots, end }: Observed): Explanation {
  const obstacle = obstacleOf(world, GUEST);
  const { owner } = end;
  const node = 'node' in obstacle ? nodeNamed(obstacle.node) : owner;
  const last = lastNodeOf(world);
  const withNewDisk = obstacle.kind === 'error' ? 'gaveUp' : 'emptyDisk';
  // Unless HA has moved on to a replica, the shop has gone with the data that it last ran on.
  if (end.nodes[last].orders.length === 0 && (last === owner || end.nodes[owner].orders.length === 0))
    return { reason: poolDisksOf(world, last).length === 0 ? 'disks' : withNewDisk, node: last };
  if (obstacle.kind === 'no-quorum' && snapshots.some(({ nodes }) => nodes[owner].state === 'fenced'))
    return { reason: 'reset', node: owner };
  const reason = WHY_CLOSED[obstacle.kind] ?? 'starting';
  return { reason: reason === 'haError' && end.nodes[node].orders.length === 0 ? 'noReplica' : reason, node };
}

/** Why a move has left the shop on `node` undisturbed. */
function whyUndisturbed(game: Game, move: PartId, node: NodeName, { nodes }: Snapshot): Reason {
  const part = partOf(move);
  const broken = brokenParts(game);
  const isAlone = nodes[otherNode(node)].state === 'off';
  const hasLink = partsIn(game).some((id) => partOf(id).kind === 'link' && !broken.includes(id));
  const isTwoNode = game.without.includes('majority');
  if (!broken.includes(move)) return part.kind === 'disk' ? 'newDisk' : 'repaired';
  if (nodes[node].state === 'blocked') return 'notFenced';
  if (part.kind === 'node') return isTwoNode ? 'twoNode' : 'thirdVote';
  if (part.kind === 'link' && !isAlone) return hasLink ? 'link' : isTwoNode ? 'twoNode' : 'tie';
  if (part.kind === 'qdevice' || part.kind === 'qdeviceCable') return 'twoVotes';
  if (part.kind === 'replication') return 'replicaAges';
  if (part.node !== node) return 'notNeeded';
  return part.kind === 'disk' ? 'mirror' : 'bond';
}

/** `game` ends with `move`. */
export function explain(world: ShellWorld, game: Game, move: PartId, observed: Observed): Explanation {
  const { snapshots, end } = observed;
  const [before = end] = snapshots;
  const node = openNodeOf(end);
  if (!node) return whyClosed(world, observed);
  const other = otherNode(node);
  if (isRunning(end.nodes[other])) return { reason: 'splitBrain', node };
  if (NODES.every((one) => isRunning(before.nodes[one]))) return { reason: 'splitOver', node };
  if (isRunning(before.nodes[other]) && partOf(move).kind !== 'disk')
    return { reason: WHY_MOVED[end.nodes[other].state], node };
  if (before.nodes[other].orders.length > 0 && poolDisksOf(world, other).length === 0)
    return { reason: 'replicaGone', node };
  if (end.lost.length > before.lost.length) return { reason: 'overwritten', node };
  if (snapshots.some((snapshot) => !openNodeOf(snapshot))) return { reason: 'reopened', node };
  return { reason: whyUndisturbed(game, move, node, end), node };
}

/** `master` is the node that was the HA master before the move. */
export function noteOn(
  world: ShellWorld,
  { reason, node, snapshots, end }: Round,
  master?: string,
): Round['note'] {
  // A survivor that was cut off before the move has other timers to wait for.
  const wasReady = snapshots[0]?.nodes[node].state === 'on';
  if (reason === 'failover') return wasReady && master === otherNode(node) ? 'master' : undefined;
  const hasLost = end.lost.length !== snapshots[0]?.lost.length;
  if (reason === 'splitBrain' && hasLost && end.nodes[otherNode(node)].orders.length > 0)
    return 'overwritten';
  if (openNodeOf(end) || end.nodes[lastNodeOf(world)].orders.length > 0) return undefined;
  return end.lost.length < end.confirmedMs.length ? 'onlyReplica' : 'onlyBackup';
}
