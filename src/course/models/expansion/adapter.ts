/** Converts between a game and the pool that the tools share. */
import type { OpenZfsVersion } from '../../../simulator/zfs/types.ts';
import { versions } from '../pool-design/design.ts';
import type { PoolAdapter } from '../pool-design/handover.ts';
import { type Game, replayGame } from './game.ts';
import { MAX_DISKS, setupOf, setupProblem } from './own-pool.ts';
import { isWidened } from './pool.ts';

/** RAIDZ expansion came with 2.3. */
const gameVersion = (version: OpenZfsVersion): Game['version'] =>
  versions.indexOf(version) < versions.indexOf('2.3') ? '2.1' : '2.4';

export const gameAdapter: PoolAdapter<Game> = {
  maxDisks: MAX_DISKS,
  fromPool({ rack, vdevs, ashift, used, version }) {
    const setup = { rack, vdevs, ashift, used };
    return setupProblem(setup) ?? { level: 'free', setup, version: gameVersion(version), moves: [] };
  },
  toPool(game, received) {
    const { pool, conditions } = replayGame(game);
    const version =
      received && gameVersion(received.version) === game.version ? received.version : game.version;
    return { ...setupOf(pool, conditions.usedBytes), version, isWidened: pool.vdevs.some(isWidened) };
  },
};
