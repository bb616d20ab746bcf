/** Plays a game in the simulator. Runs in the worker, in the build and in tests. */
import type { ShellWorld } from '#shell/types.ts';
import { clientView, downtimeMs } from '#simulator/experiments/client-view.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import type { Engine } from '#simulator/kernel/engine.ts';
import { GUEST } from '../../three-architectures/start.ts';
import { isWon } from './challenges.ts';
import { applyMove, setUpNewDisk, startEngine } from './cluster.ts';
import { CHALLENGES, type Game, NODES, type PartId } from './game.ts';
import { observe } from './observe.ts';
import { explain, noteOn } from './reason.ts';
import { ROUND_S, type Round, SAMPLE_S } from './rounds.ts';

interface Session {
  readonly engine: Engine<ShellWorld>;
  readonly game: Game;
  readonly round: Round;
}

export function newSession({ without }: Game): Session {
  const engine = startEngine({ without });
  const end = observe(engine.world);
  const round: Round = { snapshots: [], end, closedS: 0, reason: 'start', node: NODES[0], won: [] };
  return { engine, game: { without, moves: [] }, round };
}

export function afterMove(session: Session, move: PartId): Session {
  const { engine, round: previous } = session;
  const { world } = engine;
  const game = { ...session.game, moves: [...session.game.moves, move] };
  const sinceMs = world.kernel.nowMs;
  const master = masterOf(world);
  applyMove(engine, game, move);
  const snapshots = [previous.end];
  let { end } = previous;
  for (let passedS = SAMPLE_S; passedS <= ROUND_S; passedS += SAMPLE_S) {
    engine.runUntil(sinceMs + passedS * 1000);
    for (const node of NODES) setUpNewDisk(engine, game, node);
    end = observe(world, end);
    snapshots.push(end);
  }
  const closedMs = downtimeMs(clientView(world, GUEST, { sinceMs, untilMs: world.kernel.nowMs }));
  const observed = { snapshots, end, closedS: Math.round(closedMs / 1000) };
  const explained = { ...observed, ...explain(world, game, move, observed) };
  const won = CHALLENGES.filter((one) => previous.won.includes(one) || isWon(one, game, explained));
  const round = { ...explained, won };
  return { engine, game, round: { ...round, note: noteOn(world, round, master) } };
}

const leadsTo = ({ without, moves }: Game, game: Game): boolean =>
  without.join() === game.without.join() && moves.every((move, at) => game.moves[at] === move);

/** Most games are the last one with one more move, so that one is kept. */
let last: Session | undefined;

/** The round of the game's last move, or the cluster at rest if it has none. */
export function playGame(game: Game): Round {
  const start = last && leadsTo(last.game, game) ? last : newSession(game);
  last = game.moves.slice(start.game.moves.length).reduce(afterMove, start);
  return last.round;
}
