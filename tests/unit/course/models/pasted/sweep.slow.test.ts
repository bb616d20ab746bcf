/** Pastes what each pool tool offers into a working cluster: for every example, and for random pools. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import { capacityViewOf } from '#course/models/capacity-calculator/model.ts';
import { moveCommand } from '#course/models/capacity-calculator/move-command.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { changeOf } from '#course/models/expand-pool/change.ts';
import { type Game, replayGame } from '#course/models/expand-pool/game.ts';
import { parseMove } from '#course/models/expand-pool/move.ts';
import { EXAMPLE } from '#course/models/expand-pool/own-pool.ts';
import { puzzleNames, puzzles } from '#course/models/expand-pool/plan-request.ts';
import { allDisks, byName } from '#course/models/expand-pool/pool.ts';
import { purposeOf } from '#course/models/pool-setup/purpose.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { sandboxStart } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';
import { poolSetupCommands } from '#widgets/workbench/terminal/pool-commands.ts';
import { testSeed } from '../../../../seed.ts';
import { requests } from '../../../simulator/zfs/planner/random-requests.ts';
import { quota } from '../../../support/quota.ts';
import { planOf } from '../expand-pool/planned.ts';
import { SOLUTIONS, scriptOf } from '../expand-pool/solutions.ts';
import { LESS_REDUNDANCY, WorkingCluster } from './cluster.ts';
import { expectSafePlan, withDisksForMove } from './planner.ts';

function clusterFor(game: Game, setup: readonly string[] = []): WorkingCluster {
  const { pool } = replayGame({ ...game, moves: [] });
  const disks = allDisks(pool)
    .sort(byName)
    .map(({ sizeBytes }) => sizeBytes);
  const vdevs = pool.vdevs.map((vdev) => ({ ...vdev, purpose: purposeOf(vdev) }));
  const start = { bench: { version: game.version, disks }, lines: poolSetupCommands('tank', vdevs) };
  return new WorkingCluster(start, true, setup);
}

describe.each([true, false])('HA: %s', (ha) => {
  it.each(puzzleNames)('the planner’s example %s', (name) => {
    expect(expectSafePlan(withDisksForMove(puzzles[name]), ha)).not.toEqual([]);
  });
});

/** Most examples offer the same moves on the same layout. */
const needsMove = quota(2);

// These commands do not touch the guests, so they are the same without HA.
describe('with HA', () => {
  it.each(SOLUTIONS)('the pool tool’s commands for %s', (name, game, lines) => {
    const cluster = clusterFor(game);
    expect(cluster.paste(lines)).toBe('');
    // This level's task says that two copies of three are enough.
    cluster.expectWorking(name === 'regroup' ? ['fewer-disks'] : []);
  });

  it.each(Object.entries(REMOVALS))('the removal example %s', (_, preset) => {
    const game = removalCodec('', preset).initial;
    for (const target of replayGame(game).pool.vdevs.map(vdevName)) {
      const { next, attempts } = changeOf(game, [{ verb: 'remove', target }]);
      const [{ result }] = attempts;
      const cluster = new WorkingCluster(sandboxStart(game), true);
      const isDone = cluster.paste(result.ok ? scriptOf(next) : [`zpool remove tank ${target}`]) === '';
      expect(result.ok, target).toBe(isDone);
      cluster.expectWorking();
    }
  });

  it.each(Object.entries(presetDesigns).filter(([name]) => name !== 'empty'))(
    'the capacity tool’s commands for %s',
    (_, preset) => {
      const free = Array.from({ length: 6 }, () => Math.max(...preset.rack));
      const design = { ...preset, rack: [...preset.rack, ...free], isForced: true };
      const view = capacityViewOf(design);
      if (view.kind !== 'result') throw new Error('The example has no pool.');
      const create = writeCommand(design);
      const start = { bench: { version: design.version, disks: design.rack }, lines: [create] };
      const existing = new WorkingCluster(start, true);
      expect(existing.paste([create])).toMatch(/is in use/);
      existing.expectWorking();
      const known = preset.vdevs.some(({ layout }) => layout.type === 'disk') ? ['single-disk'] : [];
      for (const move of view.moves.filter(({ refusal }) => !refusal)) {
        if (!needsMove(preset.vdevs.map(({ layout, purpose }) => `${move.kind} ${layout.type} ${purpose}`)))
          continue;
        const cluster = new WorkingCluster(start, true);
        const command = moveCommand(design, move, 'NEW');
        // The command for a wide vdev is abbreviated, and must fail.
        expect(cluster.paste([command]) === '', command).toBe(!command.includes('…'));
        cluster.expectWorking([], move.kind === 'detach' ? LESS_REDUNDANCY : known);
      }
    },
  );
});

describe('free play in the expansion tool', () => {
  const setup = {
    ...EXAMPLE,
    rack: Array.from({ length: 6 }, () => 4e12),
    vdevs: [{ layout: { type: 'mirror' }, disks: [0, 1] }],
  } as const;

  it.each([
    [['add -f tank sdc'], ['single-disk']],
    [['detach tank sdb'], ['single-disk']],
    [['add tank special mirror sdc sdd', 'remove tank mirror-1'], []],
    [['add tank log mirror sdc sdd', 'add tank cache sde', 'remove tank mirror-1', 'remove tank sde'], []],
    [['add tank spare sdc', 'replace tank sda sdc'], []],
  ])('%j does only the harm that the tool shows', (lines, harms) => {
    const moves = lines.flatMap((line) => parseMove(`zpool ${line}`) ?? []);
    const game: Game = { level: 'free', version: '2.4', setup, moves };
    const { history } = replayGame(game);
    expect(history).toHaveLength(lines.length);
    const cluster = clusterFor(game);
    expect(cluster.paste(scriptOf(game))).toBe('');
    cluster.expectWorking(harms, harms.length > 0 ? ['fewer-disks'] : []);
  });
});

it('the expansion tool detaches no disk if its successor could not be attached', () => {
  const moves = ['zpool attach tank sda sdc', 'zpool detach tank sda'].flatMap(
    (line) => parseMove(line) ?? [],
  );
  const setup = { rack: [4e12, 4e12, 4e12], vdevs: [{ layout: { type: 'mirror' }, disks: [0, 1] }] } as const;
  const own: Game = { level: 'free', version: '2.4', setup: { ...EXAMPLE, ...setup }, moves };
  const { history } = replayGame(own);
  expect(history).toHaveLength(2);
  const cluster = clusterFor(own, ['@ fault pull-disk PMX1 sdc']);
  expect(cluster.paste(scriptOf(own))).toContain('sdc');
  cluster.expectWorking();
});

it('plans for random pools', async () => {
  const seen = new Set<string>();
  const isNeeded = quota(2);
  for (const [at, request] of (await fc.sample(requests, { numRuns: 70, seed: testSeed(4) })).entries()) {
    const view = planOf(request);
    if ('rule' in view || (!view.answer.ok && view.answer.rebuild.missingDisks > 0)) continue;
    const { ok, steps } = view.answer;
    if (!isNeeded(ok ? steps.map(({ kind }) => kind) : [`create, HA ${at % 2 === 0}`])) continue;
    for (const kind of expectSafePlan(request, at % 2 === 0)) seen.add(kind);
  }
  expect([...seen].sort()).toEqual([
    'add',
    'attach',
    'create',
    'detach',
    'enable',
    'expand',
    'grow',
    'remove',
    'replace',
  ]);
});
