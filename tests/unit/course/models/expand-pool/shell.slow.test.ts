/** Random gestures in the widget must do what their commands do in the simulated shell. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyMove } from '#course/models/expand-pool/apply.ts';
import { usableBytes } from '#course/models/expand-pool/capacity.ts';
import { stepsOf } from '#course/models/expand-pool/commands.ts';
import { fatalLoss } from '#course/models/expand-pool/failure.ts';
import { type Game, replayGame } from '#course/models/expand-pool/game.ts';
import { LEVEL_IDS, POOL } from '#course/models/expand-pool/levels.ts';
import { formatMove, parseMove } from '#course/models/expand-pool/move.ts';
import { EXAMPLE } from '#course/models/expand-pool/own-pool.ts';
import { planScript } from '#course/models/expand-pool/plan-script.ts';
import { allDisks, byName, isWidened, type Pool, vdevOfDisk } from '#course/models/expand-pool/pool.ts';
import { takeoversOf } from '#course/models/expand-pool/spares.ts';
import { isAuxiliary, purposeOf } from '#course/models/pool-setup/purpose.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { vdevName as plannedName } from '#simulator/zfs/planner/format.ts';
import { listedBytes, rewrittenBytes } from '#simulator/zfs/planner/space.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { pathName, vdevName } from '#simulator/zfs/vdev/names.ts';
import { leavesOf, liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import { poolSetupCommands } from '#widgets/workbench/terminal/pool-commands.ts';
import { testSeed } from '../../../../seed.ts';
import { quota } from '../../../support/quota.ts';
import { openShell, type Shell } from '../../../support/shell.ts';
import { possibleMoves } from './moves.ts';
import { GAME_VERSIONS, games, gestures, playGestures } from './random-play.ts';
import { SOLUTIONS } from './solutions.ts';

const HOST = 'PMX1';

const vdevNamed = (pool: Pool, name: string) =>
  vdevOfDisk(pool, name) ?? pool.vdevs.find((vdev) => plannedName(vdev) === name);

function shellWith(game: Game): Shell {
  const { pool, conditions } = replayGame(game);
  const disks = allDisks(pool)
    .sort(byName)
    .map(({ sizeBytes }) => sizeBytes);
  const shell = openShell(zfsSandboxName('pair', { version: game.version, disks }));
  const create = poolSetupCommands(
    'tank',
    pool.vdevs.map((vdev) => ({ ...vdev, purpose: purposeOf(vdev) })),
  );
  const setup = [...create, `zfs create -o reservation=${conditions.usedBytes} tank/data`];
  expect(shell.run(HOST, setup).text).toBe('');
  return shell;
}

function expectSamePool(shell: Shell, { vdevs }: Pool): void {
  const pool = poolByName(shell.world, HOST, 'tank');
  const actual = [
    ...liveTopLevels(pool).map(({ vdev, id, allocationClass }) => [
      allocationClass === 'normal' ? 'data' : allocationClass,
      vdevName(vdev, id),
      ...leavesOf(vdev).map((leaf) => pathName(leaf)),
    ]),
    ...pool.caches.map(({ leaf }) => ['cache', pathName(leaf), pathName(leaf)]),
    ...pool.spares.map(({ leaf }) => ['spare', pathName(leaf), pathName(leaf)]),
  ];
  const expected = vdevs.map((vdev) => [
    purposeOf(vdev),
    plannedName(vdev),
    ...vdev.disks.map(({ name }) => name),
  ]);
  expect(expected.sort()).toEqual(actual.sort());
  const [used, available] = shell.run(HOST, 'zfs list -Hp -o used,avail tank').text.split('\t').map(Number);
  expect(listedBytes(vdevs)).toBe(used + available);
  if (!vdevs.some(isWidened)) expect(usableBytes(vdevs)).toBe(used + available);
  expect(usableBytes(vdevs)).toBeLessThanOrEqual(rewrittenBytes(vdevs));
}

/** What the widget says happens when these disks fail. */
function outcomesOf(pool: Pool, failed: readonly string[]): string[] {
  const lost = fatalLoss(pool.vdevs, failed);
  if (lost) return [`${purposeOf(lost)} loses the pool`];
  return [
    ...failed.map((name) => `${purposeOf(vdevOfDisk(pool, name))} fails`),
    ...takeoversOf(pool, failed).map(() => 'spare steps in'),
  ];
}

/** Pulls disks one by one, and compares the pool's state and the spares that step in. */
function expectSameFailure(shell: Shell, pool: Pool, failed: readonly string[]): void {
  for (const disk of failed) {
    shell.fault({ kind: 'pull-disk', host: HOST, disk });
    shell.advance(10);
  }
  shell.advance(30_000);
  const hit = failed.map((name) => vdevOfDisk(pool, name));
  const lost = fatalLoss(pool.vdevs, failed);
  const state = lost ? 'SUSPENDED' : hit.every(isAuxiliary) ? 'ONLINE' : 'DEGRADED';
  const { text } = shell.run(HOST, 'zpool status tank');
  expect(text).toContain(`state: ${state}`);
  if (lost) return;
  const spares = takeoversOf(pool, failed).map(({ spare }) => spare);
  expect([...text.matchAll(/(\w+) +INUSE/g)].map(([, name]) => name).sort(), text).toEqual(spares.sort());
}

it('agrees with zpool on layouts, refusals, capacities and failures', async () => {
  const seen = new Set<string>();
  const roles = new Set<string>();
  const isNeeded = quota(2);
  await fc.assert(
    fc.property(
      games,
      gestures,
      fc.array(fc.nat(), { minLength: 1, maxLength: 3 }),
      (game, played, victims) => {
        const attempts = [...playGestures(game, played)];
        let { pool } = replayGame(game);
        const traits = attempts.map(({ move, result }) => {
          const vdev = move.verb === 'add' ? move : vdevNamed(pool, move.target);
          const outcome = result.ok ? result.effect : result.rule;
          seen.add(outcome);
          roles.add(`${purposeOf(vdev)} ${move.verb} ${result.ok ? 'runs' : 'refused'}`);
          if (result.ok) pool = result.pool;
          return `${game.version} ${purposeOf(vdev)} ${move.verb} ${outcome}`;
        });
        const members = pool.vdevs.flatMap(({ disks }) => disks);
        const failed = [...new Set(victims.map((at) => members[at % members.length].name))];
        const outcomes = outcomesOf(pool, failed);
        for (const outcome of outcomes) roles.add(outcome);
        if (!isNeeded([...traits, ...outcomes])) return;

        const shell = shellWith(game);
        for (const attempt of attempts) {
          const { result } = attempt;
          const commands = planScript({ pool: POOL, version: game.version }, stepsOf(attempt));
          expect(shell.run(HOST, commands).text.trim(), commands.join('; ')).toBe(
            result.ok ? '' : result.message,
          );
          if (!result.ok) continue;
          shell.run(HOST, 'zpool wait tank');
          shell.advance(10_000);
          expectSamePool(shell, result.pool);
        }
        expectSameFailure(shell, pool, failed);
      },
    ),
    { seed: testSeed(63), numRuns: 400, endOnFailure: true },
  );
  const effects =
    'add add-single add-support attach expand replace replace-larger use-spare grow detach remove remove-special release';
  const rules =
    'too-few mixed-sizes redundancy no-expansion too-small not-mirrored last-vdev no-space raidz-present auxiliary spare-for-data';
  // Only some seeds remove a vdev and then add a RAIDZ.
  seen.delete('raidz-after-removal');
  expect(seen).toEqual(new Set(`${effects} ${rules}`.split(' ')));
  const each = (purposes: string, outcomes: readonly string[]) =>
    purposes.split(' ').flatMap((purpose) => outcomes.map((outcome) => `${purpose} ${outcome}`));
  const wanted = [
    ...each('data special log cache spare', ['add runs', 'remove runs', 'fails']),
    ...each('data special log', ['attach runs', 'detach runs', 'replace runs']),
    ...each('data special', ['add refused', 'remove refused', 'loses the pool']),
    ...each('cache spare', ['attach refused', 'replace refused']),
    'spare steps in',
  ];
  expect(wanted.filter((outcome) => !roles.has(outcome))).toEqual([]);
});

it.each(SOLUTIONS)(
  'gives the capacity shown when the commands of "%s" are pasted into the shell',
  (_, game, lines) => {
    const shell = shellWith({ ...game, moves: [] });
    const { pool } = replayGame(game);
    expect(shell.run(HOST, lines).text).toBe('');
    expectSamePool(shell, pool);
  },
);

it.each([
  ['2.1', "invalid vdev specification: unsupported 'special' device: raidz"],
  ['2.4', ''],
])('the shell of OpenZFS %s answers a special RAIDZ as upstream does', (version, answer) => {
  const shell = shellWith({ level: 'second-raidz', version, setup: EXAMPLE, moves: [] });
  expect(shell.run(HOST, 'zpool add tank special raidz1 sdd sde sdf').text.trim()).toBe(answer);
});

// Random play rarely gets this far.
it('refuses a RAIDZ after a removal, as zpool does', () => {
  const game = { level: 'smaller', version: '2.4', setup: EXAMPLE, moves: [] };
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
    const game = { ...start, setup: EXAMPLE, moves: [] };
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
