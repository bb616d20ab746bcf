/** Converts between the state of the pool expansion game and the pool description that the ZFS tools share. */
import { diskName } from '../../../simulator/hardware/disk-name.ts';
import type { OpenZfsVersion } from '../../../simulator/zfs/types.ts';
import { versions } from '../pool-design/design.ts';
import type { PoolAdapter, SharedPool } from '../pool-design/handover.ts';
import { type Game, replayGame } from './game.ts';
import { MAX_DISKS, setupOf, setupProblem, withTrialDisks } from './own-pool.ts';
import { isWidened, type Pool } from './pool.ts';

/** Maps an OpenZFS version to one of the game's two: with or without RAIDZ expansion, which came with 2.3. */
const gameVersion = (version: OpenZfsVersion): Game['version'] =>
  versions.indexOf(version) < versions.indexOf('2.3') ? '2.1' : '2.4';

/** Drops the unused trial disks, which the reader does not own. Once the reader has edited the disks, they all count. */
function withoutTrialDisks(pool: Pool, { level, setup }: Game, received?: SharedPool): Pool {
  if (!received || level !== 'free' || withTrialDisks(received).rack.join() !== setup.rack.join())
    return pool;
  const owned = received.rack.map((_, slot) => diskName(slot));
  return { ...pool, free: pool.free.filter(({ name }) => owned.includes(name)) };
}

export const gameAdapter: PoolAdapter<Game> = {
  maxDisks: MAX_DISKS,
  hasPurposes: true,
  fromPool({ rack, vdevs, ashift, used, version }) {
    const setup = { rack, vdevs, ashift, used };
    return (
      setupProblem(setup) ?? {
        level: 'free',
        setup: withTrialDisks(setup),
        version: gameVersion(version),
        moves: [],
      }
    );
  },
  toPool(game, received) {
    const { pool, conditions } = replayGame(game);
    const version =
      received && gameVersion(received.version) === game.version ? received.version : game.version;
    const setup = setupOf(withoutTrialDisks(pool, game, received), conditions.usedBytes);
    return { ...setup, version, isWidened: pool.vdevs.some(isWidened) };
  },
};
