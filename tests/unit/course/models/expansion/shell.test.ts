/** Random gestures in the widget must do what their commands do in the simulated shell. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyMove } from '../../../../../src/course/models/expansion/apply.ts';
import {
  listedBytes,
  rewrittenBytes,
  usableBytes,
} from '../../../../../src/course/models/expansion/capacity.ts';
import { isVdevLost } from '../../../../../src/course/models/expansion/failure.ts';
import { GAME_VERSIONS, type Game, replayGame } from '../../../../../src/course/models/expansion/game.ts';
import { LEVEL_IDS } from '../../../../../src/course/models/expansion/levels.ts';
import { formatMove, parseMove } from '../../../../../src/course/models/expansion/move.ts';
import { EXAMPLES } from '../../../../../src/course/models/expansion/own-pool.ts';
import { allDisks, isWidened, type Pool } from '../../../../../src/course/models/expansion/pool.ts';
import { zfsSandboxName } from '../../../../../src/simulator/scenarios/zfs-sandbox-name.ts';
import { vdevName as plannedName } from '../../../../../src/simulator/zfs/planner/format.ts';
import { poolByName } from '../../../../../src/simulator/zfs/pool-state.ts';
import { pathName, vdevName } from '../../../../../src/simulator/zfs/vdev/names.ts';
import { leavesOf, liveTopLevels } from '../../../../../src/simulator/zfs/vdev/tree.ts';
import { poolSetupCommands } from '../../../../../src/widgets/workbench/terminal/pool-commands.ts';
import { Console } from '../../../shell/programs/system/console.ts';
import { possibleMoves } from './moves.ts';
import { games, gestures, playGestures } from './random-play.ts';

const HOST = 'PMX1';

function shellWith(game: Game): Console {
  const { pool, conditions } = replayGame(game);
  const disks = allDisks(pool).map(({ sizeBytes }) => sizeBytes);
  const shell = new Console(zfsSandboxName('pair', { version: game.version, disks }));
  const create = poolSetupCommands(
    'tank',
    pool.vdevs.map((vdev) => ({ ...vdev, purpose: 'data' })),
  );
  const setup = [
    ...create,
    'zpool set autoexpand=on tank',
    `zfs create -o reservation=${conditions.usedBytes} tank/data`,
  ];
  expect(shell.run(HOST, setup).text).toBe('');
  return shell;
}

function expectSamePool(shell: Console, { vdevs }: Pool): void {
  const pool = poolByName(shell.world, HOST, 'tank');
  const actual =
    pool &&
    liveTopLevels(pool).map(({ vdev, id }) => [
      vdevName(vdev, id),
      leavesOf(vdev).map((leaf) => pathName(leaf)),
    ]);
  expect(vdevs.map((vdev) => [plannedName(vdev), vdev.disks.map(({ name }) => name)])).toEqual(actual);
  const [used, available] = shell.run(HOST, 'zfs list -Hp -o used,avail tank').text.split('\t').map(Number);
  expect(listedBytes(vdevs)).toBe(used + available);
  if (!vdevs.some(isWidened)) expect(usableBytes(vdevs)).toBe(used + available);
  expect(usableBytes(vdevs)).toBeLessThanOrEqual(rewrittenBytes(vdevs));
}

it('agrees with zpool on layouts, refusals, capacities and failures', () => {
  const seen = new Set<string>();
  fc.assert(
    fc.property(
      games,
      gestures,
      fc.array(fc.nat(), { minLength: 1, maxLength: 3 }),
      (game, played, victims) => {
        const shell = shellWith(game);
        let { pool } = replayGame(game);
        for (const { move, result } of playGestures(game, played)) {
          const command = formatMove(move);
          seen.add(result.ok ? result.effect : result.rule);
          expect(shell.run(HOST, command).text.trim(), command).toBe(result.ok ? '' : result.message);
          if (!result.ok) continue;
          shell.run(HOST, 'zpool wait tank');
          shell.advance(10_000);
          pool = result.pool;
          expectSamePool(shell, pool);
        }
        const members = pool.vdevs.flatMap(({ disks }) => disks);
        const failed = [...new Set(victims.map((at) => members[at % members.length].name))];
        for (const disk of failed) shell.fault({ kind: 'pull-disk', host: HOST, disk });
        shell.advance(30_000);
        const state = pool.vdevs.some((vdev) => isVdevLost(vdev, failed)) ? 'SUSPENDED' : 'DEGRADED';
        expect(shell.run(HOST, 'zpool status tank').text).toContain(`state: ${state}`);
      },
    ),
    { seed: 63, numRuns: 100 },
  );
  const effects = 'add add-single attach expand replace replace-larger grow detach remove';
  const rules =
    'too-few mixed-sizes redundancy no-expansion too-small not-mirrored last-vdev no-space raidz-present';
  expect(seen).toEqual(new Set(`${effects} ${rules}`.split(' ')));
}, 120_000);

// Random play rarely gets this far.
it('refuses a RAIDZ after a removal, as zpool does', () => {
  const game = { level: 'smaller', version: '2.4', setup: EXAMPLES.raidz, moves: [] };
  const commands = [
    'zpool add tank mirror sdc sdd',
    'zpool remove tank mirror-1',
    'zpool add tank raidz1 sdc sdd sde',
  ];
  const { text } = shellWith(game).run(
    HOST,
    commands.flatMap((command) => [command, 'zpool wait tank']),
  );
  const { last } = replayGame({ ...game, moves: commands.map(parseMove) });
  expect(last.result).toEqual({ ok: false, rule: 'raidz-after-removal', message: text.trim() });
});

// A link can also hold commands that no gesture makes, such as attaching to a mirror by its name.
it.each(LEVEL_IDS.flatMap((level) => GAME_VERSIONS.map((version) => ({ level, version }))))(
  'refuses the same commands as zpool in $level on $version',
  (start) => {
    const game = { ...start, setup: EXAMPLES.raidz, moves: [] };
    const { pool, conditions } = replayGame(game);
    const shell = shellWith(game);
    const refusals = new Map<string, string>();
    for (const move of possibleMoves(pool)) {
      const result = applyMove(pool, move, conditions);
      if (!result.ok) refusals.set(result.message, formatMove(move));
    }
    expect(refusals.size).toBeGreaterThan(0);
    for (const [message, command] of refusals)
      expect(shell.run(HOST, command).text.trim(), command).toBe(message);
  },
);
