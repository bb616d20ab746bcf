/** Visits every position of every level of the expansion game. */
import { describe, expect, it } from 'vitest';
import { applyMove } from '#course/models/expand-pool/apply.ts';
import { type Game, positionOf } from '#course/models/expand-pool/game.ts';
import { initialPool, LEVEL_IDS, LEVELS } from '#course/models/expand-pool/levels.ts';
import { formatMove } from '#course/models/expand-pool/move.ts';
import { stateKey } from '#simulator/zfs/planner/state.ts';
import { gameCodec } from '../../../widgets/explorables/zfs/expand-pool/opened-tool.ts';
import { possibleMoves } from './moves.ts';

const open = (level: string) => gameCodec('game', 'protect').decode({ level, moves: '', zfs: '2.4' });

/** Every position that the player can reach, by its shortest sequence of moves. */
function explore(start: Game) {
  const conditions = { version: start.version, usedBytes: LEVELS[start.level].usedBytes };
  const nodeOf = (game: Game) => ({ game, position: positionOf(game), next: new Set<string>() });
  const nodes = new Map([[stateKey(initialPool(LEVELS[start.level])), nodeOf(start)]]);
  for (const { game, position, next } of nodes.values()) {
    for (const move of possibleMoves(position.pool)) {
      const result = applyMove(position.pool, move, conditions);
      if (!result?.ok) continue;
      const key = stateKey(result.pool);
      next.add(key);
      if (!nodes.has(key)) nodes.set(key, nodeOf({ ...game, moves: [...game.moves, move] }));
    }
  }
  return { nodes, conditions };
}

describe('the expansion game', () => {
  it.each(LEVEL_IDS)('has valid hints and only true dead ends in every position of %s', (level) => {
    const { nodes, conditions } = explore(open(level));
    for (const { game, position, next } of nodes.values()) {
      const { status, hint, pool, par = 0 } = position;
      const path = game.moves.map(formatMove).join('; ');
      if (status === 'solved') expect(game.moves.length, path).toBeGreaterThanOrEqual(par);
      else if (status === 'playing') expect(hint && applyMove(pool, hint, conditions)?.ok, path).toBe(true);
      else
        expect(
          [...next].filter((key) => nodes.get(key)?.position.status !== 'dead-end'),
          path,
        ).toEqual([]);
    }
  });
});
