/** Plays short games, and compares the challenges that they win with the sentences and counters that the reader sees. */
import { expect, it } from 'vitest';
import { brokenParts, partsIn } from '#course/models/shop-game/game.ts';
import { afterMove, newSession } from '#course/models/shop-game/play.ts';
import { createShellEngine } from '#course/three-architectures/start.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { gameFrame } from '#widgets/figures/shop-game/frame.tsx';

function metAsShown({ game, round }) {
  const { result, snapshot } = gameFrame({ lang: 'en', layout: 'wide', game, round, time: 60, startedAt: 0 });
  const broken = brokenParts(game);
  const isClosed = result.startsWith('The shop is closed');
  const hasAllSafeguards = game.without.length === 0;
  const isRepair = !broken.includes(game.moves.at(-1));
  const met = {
    closeShop: hasAllSafeguards && broken.length <= 2 && isClosed && !/pmx/.test(broken.join()),
    loseOrder:
      hasAllSafeguards && isRepair && result.includes('lost for good') && !/disk/.test(game.moves.join()),
    spareServer: game.without.join() === 'qdevice' && broken.join() === 'pmx2' && isClosed,
    missTen: hasAllSafeguards && broken.length <= 2 && snapshot.missing.length >= 10,
    sellTwice: result.startsWith('The shop runs on both servers'),
  };
  return Object.keys(met).filter((challenge) => met[challenge]);
}

/** Returns the challenges that any continuation wins. */
function playAll(session, parts: string[], depth: number): string[] {
  return parts.flatMap((move) => {
    const engine = createShellEngine(cloneWorld(session.engine.world, ['events', 'output']));
    const next = afterMove({ ...session, engine }, move);
    const { won } = next.round;
    expect(new Set(won), next.game.moves.join('.')).toEqual(
      new Set([...session.round.won, ...metAsShown(next)]),
    );
    return [...won, ...(depth > 1 ? playAll(next, parts, depth - 1) : [])];
  });
}

it.each([
  [[], 'pmx1 pmx2 replication link0', ['loseOrder', 'missTen']],
  [[], 'lan1a lan1b qdevice', ['closeShop']],
  [['qdevice'], 'pmx1 pmx2 link0', ['spareServer']],
  [['replication'], 'pmx1 pmx2', []],
  [['mirror'], 'disk1a pmx2', []],
  [['qdevice', 'majority'], 'pmx2 link0 link1', ['sellTwice']],
])('without %j, three moves on "%s" win just what the picture shows', (without, names, winnable) => {
  const parts = partsIn({ without }).filter((part) => names.split(' ').includes(part));
  expect(new Set(playAll(newSession({ without, moves: [] }), parts, 3))).toEqual(new Set(winnable));
});
