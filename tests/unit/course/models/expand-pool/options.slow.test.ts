/** Types each kind of way and wish that the pool tool lists into the simulated shell, for random pools on both versions. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { usableBytes } from '#course/models/expand-pool/capacity.ts';
import { stepsOf } from '#course/models/expand-pool/commands.ts';
import { poolSurvival, worstDisks } from '#course/models/expand-pool/failure.ts';
import { type Game, replayGame } from '#course/models/expand-pool/game.ts';
import { formatMove } from '#course/models/expand-pool/move.ts';
import { expansionOptionsOf, OPTION_KINDS } from '#course/models/expand-pool/options.ts';
import { otherChangesOf } from '#course/models/expand-pool/other-changes.ts';
import { planScript } from '#course/models/expand-pool/plan-script.ts';
import { isWidened } from '#course/models/expand-pool/pool.ts';
import { wayBack } from '#course/models/expand-pool/reversal.ts';
import { diskCatalogue } from '#course/models/pool-setup/design.ts';
import { fromRows, type VdevRow } from '#course/models/pool-setup/rows.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { listedBytes } from '#simulator/zfs/planner/space.ts';
import { sandboxStart } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import { quota } from '../../../support/quota.ts';
import { openShell, type Shell } from '../../../support/shell.ts';

const HOST = 'PMX1';
type Shape = Omit<VdevRow, 'sizes'>;

const DATA: Shape[] = [
  { kind: 'stripe', count: 1 },
  { kind: 'stripe', count: 2 },
  { kind: 'mirror', count: 2 },
  { kind: 'mirror', count: 2 },
  { kind: 'mirror', count: 3 },
  { kind: 'raidz1', count: 3 },
  { kind: 'raidz2', count: 5 },
  { kind: 'raidz3', count: 5 },
  { kind: 'draid1', count: 4 },
  { kind: 'draid2', count: 6, draid: { data: 2, spares: 0 } },
];
const OTHERS: Shape[] = [
  { purpose: 'special', kind: 'mirror', count: 2 },
  { purpose: 'special', kind: 'mirror', count: 3 },
  { purpose: 'special', kind: 'stripe', count: 1 },
  { purpose: 'log', kind: 'stripe', count: 1 },
  { purpose: 'cache', kind: 'stripe', count: 1 },
];

const size = fc.constantFrom(...Object.values(diskCatalogue), 4e12, 20e12);
const sizes = fc.oneof({ weight: 3, arbitrary: fc.tuple(size) }, fc.tuple(size, size));
const rowOf = (shapes: Shape[]) =>
  fc
    .tuple(fc.constantFrom(...shapes), sizes)
    .map(([shape, some]) => ({ ...shape, sizes: some.slice(0, shape.count) }));

const games = fc
  .record({
    first: rowOf(DATA),
    repeat: fc.integer({ min: 1, max: 2 }),
    second: fc.option(rowOf(DATA), { freq: 2 }),
    others: fc.array(rowOf(OTHERS), { maxLength: 2 }),
    free: fc.array(fc.record({ count: fc.integer({ min: 1, max: 3 }), sizes: fc.tuple(size) }), {
      maxLength: 1,
    }),
    version: fc.constantFrom('2.1', '2.4'),
    used: fc.constantFrom(10, 45, 90),
  })
  .map(({ first, repeat, second, others, free, version, used }): Game => {
    const vdevs = [...Array(repeat).fill(first), ...(second ? [second] : []), ...others];
    return { level: 'free', version, moves: [], setup: { ...fromRows({ vdevs, free }), ashift: 12, used } };
  });

/** A node with the disks of `next`, and the pool with its data after the moves of `game`. */
function shellWith(game: Game, next: Game): Shell {
  const { bench, lines } = sandboxStart(next);
  const shell = openShell(zfsSandboxName('pair', bench));
  const { history, conditions } = replayGame(game);
  const earlier = planScript({ pool: 'tank', version: game.version }, history.flatMap(stepsOf));
  const reserve = `zfs create -o reservation=${conditions.usedBytes} tank/data`;
  expect(shell.run(HOST, [...lines, reserve, ...earlier]).text).toBe('');
  return shell;
}

function spaceIn(shell: Shell): number {
  const [used, available] = shell.run(HOST, 'zfs list -Hp -o used,avail tank').text.split('\t').map(Number);
  return used + available;
}

function stateWithout(shell: Shell, disks: readonly string[]): string {
  for (const disk of disks) shell.fault({ kind: 'pull-disk', host: HOST, disk });
  shell.advance(10_000);
  return /state: (\w+)/.exec(shell.run(HOST, 'zpool status tank').text)?.[1];
}

function expectOption(game: Game, option): void {
  const { pool: before, conditions } = replayGame(game);
  const { vdevs } = replayGame(option.next).pool;
  const script = planScript(option.plan.task, option.plan.answer.steps);
  const run = (): Shell => {
    const shell = shellWith(game, option.next);
    expect(shell.run(HOST, script), script.join('\n')).toMatchObject({ text: '', exitCode: 0 });
    shell.advance(10_000);
    return shell;
  };
  expect(script.join()).not.toMatch(/ -f |detach|remove/);
  const shell = run();
  expect(spaceIn(shell)).toBe(listedBytes(vdevs));
  // For a widened RAIDZ, zfs list shows less than fits.
  if (vdevs.some(isWidened)) expect(usableBytes(vdevs)).toBeGreaterThanOrEqual(spaceIn(shell));
  else expect(usableBytes(vdevs)).toBe(spaceIn(shell));
  if (option.kind !== 'protect') expect(usableBytes(vdevs)).toBeGreaterThan(usableBytes(before.vdevs));

  const { guaranteed } = poolSurvival(vdevs);
  for (const { result } of option.attempts)
    expect(poolSurvival(result.pool.vdevs).guaranteed).toBeGreaterThanOrEqual(
      poolSurvival(before.vdevs).guaranteed,
    );
  const worst = worstDisks(vdevs, guaranteed + 1);
  expect(stateWithout(shell, worst.slice(1))).toBe(guaranteed > 0 ? 'DEGRADED' : 'ONLINE');
  // This starts afresh, because a dRAID's distributed spare may have stepped in by now.
  expect(stateWithout(run(), worst)).toBe('SUSPENDED');

  const back = wayBack(option.attempts, conditions);
  if (!back.ok) return;
  const undone = run();
  expect(
    undone.run(
      HOST,
      back.moves.flatMap((move) => [formatMove(move), 'zpool wait tank']),
    ).text,
  ).toBe('');
  expect(spaceIn(undone)).toBe(listedBytes(before.vdevs));
}

it('gives the stated space, fault tolerance and way back for every way, also after an earlier one', async () => {
  const isNeeded = quota(3);
  const seen = new Set<string>();
  await fc.assert(
    fc.property(games, fc.option(fc.nat(), { freq: 2 }), (start, earlier) => {
      const first = expansionOptionsOf(start);
      const game = earlier === null ? start : first[earlier % first.length].next;
      const options = expansionOptionsOf(game);
      expect(options.map(({ kind }) => kind)).toContain('larger');
      for (const option of options) {
        const { kind, vdev } = option;
        const traits = [
          game.version,
          vdev.layout.type,
          `parity ${vdev.layout.parity}`,
          vdev.purpose,
          earlier === null,
        ].map((trait) => `${kind} ${trait}`);
        if (!isNeeded(traits)) continue;
        expectOption(game, option);
        for (const trait of traits) seen.add(trait);
      }
    }),
    { numRuns: 60, endOnFailure: true },
  );
  const wanted = [
    // Only a pasted pool has space to claim, which `pool-facts.test.ts` plays.
    ...OPTION_KINDS.filter((kind) => kind !== 'claim').flatMap((kind) => [
      `${kind} 2.4`,
      ...(kind === 'widen' ? [] : [`${kind} 2.1`]),
    ]),
    ...['mirror', 'raidz', 'draid'].flatMap((type) => [`add ${type}`, `larger ${type}`]),
  ];
  expect(wanted.filter((one) => !seen.has(one))).toEqual([]);
  expect(seen).not.toContain('widen 2.1');
});

it('quotes the simulator for every wish', async () => {
  const isNeeded = quota(5);
  const seen = new Set<string>();
  await fc.assert(
    fc.property(games, (game) => {
      for (const { kind, next, attempts, plan, warning } of otherChangesOf(game)) {
        const [attempt] = attempts;
        seen.add(`${kind} ${attempt?.result.ok ? 'runs' : 'refused'}`);
        if (plan) {
          // No command converts a vdev, so the simulator's planner is the one that refuses.
          expect(plan.answer).toMatchObject({ ok: false, isProven: true });
          expect(plan.answer.obstacles[0].rule).toMatch(/parity|vdev-stays/);
          continue;
        }
        if (!isNeeded([`${kind} ${game.version} ${attempt.result.rule}`])) continue;
        const shell = shellWith(game, next);
        const command = formatMove(attempt.move);
        if (kind === 'single')
          expect(shell.run(HOST, command.replace('-f', '-n')).text).toContain(warning ?? 'would update');
        expect(shell.run(HOST, command).text.trim(), command).toBe(attempt.result.message ?? '');
      }
    }),
    { numRuns: 60, endOnFailure: true },
  );
  expect([...seen].sort()).toEqual([
    'copy runs',
    'fewer refused',
    'fewer runs',
    'parity refused',
    'raidz refused',
    'remove refused',
    'remove runs',
    'single runs',
    'wider refused',
  ]);
});
