/** The game must behave like the simulated zpool command. */
import { expect, it } from 'vitest';
import { applyMove } from '../../../../src/course/models/expansion/apply.ts';
import { GAME_VERSIONS, type Game } from '../../../../src/course/models/expansion/game.ts';
import { initialPool, LEVEL_IDS, LEVELS } from '../../../../src/course/models/expansion/levels.ts';
import { formatMove } from '../../../../src/course/models/expansion/move.ts';
import { benchName } from '../../../../src/simulator/scenarios/bench-name.ts';
import type { PlanState } from '../../../../src/simulator/zfs/planner/state.ts';
import { vdevName as plannedName } from '../../../../src/simulator/zfs/planner/words.ts';
import { poolByName } from '../../../../src/simulator/zfs/pool-state.ts';
import { pathName, vdevName } from '../../../../src/simulator/zfs/vdev-names.ts';
import { leavesOf, liveTopLevels } from '../../../../src/simulator/zfs/vdev-tree.ts';
import { poolLines } from '../../../../src/widgets/workbench/terminal/pool-lines.ts';
import { Console } from '../../shell/programs/system/console.ts';
import { possibleMoves } from './moves.ts';

const HOST = 'PMX1';
const ROUNDS = 4;

function shellWith({ vdevs, free }: PlanState, version: Game['version'], usedBytes: number): Console {
  const disks = [...vdevs.flatMap((vdev) => vdev.disks), ...free].map(({ sizeBytes }) => sizeBytes);
  const shell = new Console(benchName('pair', { version, disks }));
  const create = poolLines(
    'tank',
    vdevs.map((vdev) => ({ ...vdev, purpose: 'data' })),
  );
  const setup = [
    ...create,
    'zpool set autoexpand=on tank',
    `zfs create -o reservation=${usedBytes} tank/data`,
  ];
  expect(shell.run(HOST, setup).text).toBe('');
  return shell;
}

function expectSameLayout(shell: Console, { vdevs }: PlanState): void {
  const pool = poolByName(shell.world, HOST, 'tank');
  const actual =
    pool &&
    liveTopLevels(pool).map(({ vdev, id }) => [
      vdevName(vdev, id),
      leavesOf(vdev).map((leaf) => pathName(leaf)),
    ]);
  expect(vdevs.map((vdev) => [plannedName(vdev), vdev.disks.map(({ name }) => name)])).toEqual(actual);
}

const games = LEVEL_IDS.flatMap((level) => GAME_VERSIONS.map((version) => ({ level, version })));

it.each(games.map((game, seed) => ({ ...game, seed })))(
  '$level on $version matches zpool',
  ({ level, version, seed }) => {
    const { usedBytes } = LEVELS[level];
    let pool = initialPool(LEVELS[level]);
    const shell = shellWith(pool, version, usedBytes);
    for (let round = 0; round < ROUNDS; round++) {
      const refusals = new Map<string, string>();
      const accepted: { command: string; pool: PlanState }[] = [];
      for (const move of possibleMoves(pool)) {
        const result = applyMove(pool, move, { version, usedBytes });
        if (!result) throw new Error(`Invalid move: ${formatMove(move)}`);
        if (result.ok) accepted.push({ command: formatMove(move), pool: result.pool });
        else refusals.set(result.message, formatMove(move));
      }
      for (const [message, command] of refusals)
        expect(shell.run(HOST, command).text.trim(), command).toBe(message);
      const next = accepted[(seed + round * 7) % accepted.length];
      if (!next) break;
      expect(shell.run(HOST, [next.command, 'zpool wait tank']).text, next.command).toBe('');
      shell.pass(10_000);
      pool = next.pool;
      expectSameLayout(shell, pool);
    }
  },
);
