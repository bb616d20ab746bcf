/** Converts between the state of the pool expansion game and the pool description that the ZFS tools share. */
import type { OpenZfsVersion } from '../../../simulator/zfs/types.ts';
import { versions } from '../pool-design/design.ts';
import type { PoolAdapter } from '../pool-design/handover.ts';
import { type Game, replayGame } from './game.ts';
import { MAX_DISKS, setupOf, setupProblem } from './own-pool.ts';
import { isWidened } from './pool.ts';

/** Maps an OpenZFS version to one of the game's two: with or without RAIDZ expansion, which came with 2.3. */
const gameVersion = (version: OpenZfsVersion): Game['version'] =>
  versions.indexOf(version) < versions.indexOf('2.3') ? '2.1' : '2.4';

export const gameAdapter: PoolAdapter<Game> = {
  maxDisks: MAX_DISKS,
  hasPurposes: true,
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
