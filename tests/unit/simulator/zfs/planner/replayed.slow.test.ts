/** Types the planner's commands into the simulated shell, on a pool with default properties. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { replayGame } from '#course/models/expand-pool/game.ts';
import { type PlanRequest, puzzleNames, puzzles } from '#course/models/expand-pool/plan-request.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { layoutKeyword, vdevName as plannedName } from '#simulator/zfs/planner/format.ts';
import { listedBytes as shownBytes } from '#simulator/zfs/planner/space.ts';
import { diskSizes, purposeOf } from '#simulator/zfs/planner/state.ts';
import type { PlanVdev, ReachedVdev } from '#simulator/zfs/planner/task.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { pathName, vdevName } from '#simulator/zfs/vdev/names.ts';
import { leavesOf, liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import { sandboxStart } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import { testSeed } from '../../../../seed.ts';
import { type Planned, planOf } from '../../../course/models/expand-pool/planned.ts';
import { quota } from '../../../support/quota.ts';
import { openShell, type Shell } from '../../../support/shell.ts';
import { requests } from './random-requests.ts';

const HOST = 'PMX1';

function listedBytes(shell: Shell): number {
  const [used, available] = shell.run(HOST, 'zfs list -Hp -o used,avail tank').text.split('\t').map(Number);
  return used + available;
}

function shellWith({ next }: Planned): Shell {
  const { bench, lines = [] } = sandboxStart(next);
  const shell = openShell(zfsSandboxName('pair', bench));
  expect(shell.run(HOST, [...lines]).text).toBe('');
  expect(shell.run(HOST, 'zpool get -H -o value autoexpand tank').text.trim()).toBe('off');
  expect(listedBytes(shell)).toBe(shownBytes(replayGame({ ...next, moves: [] }).pool.vdevs));
  return shell;
}

function type(shell: Shell, command: string): void {
  if (/^zpool \w+ -f/.test(command))
    expect(shell.run(HOST, command.replace('-f', '-n')).text, command).toContain("use '-f' to override");
  expect(shell.run(HOST, command), command).toMatchObject({ text: '', exitCode: 0 });
  shell.run(HOST, 'zpool wait tank');
  shell.advance(10_000);
}

function actualLayout(shell: Shell): string[] {
  const pool = poolByName(shell.world, HOST, 'tank');
  if (!pool) return [];
  const vdevs = liveTopLevels(pool).map(({ vdev, id, allocationClass }) => {
    const disks = leavesOf(vdev).map((leaf) => pathName(leaf));
    return `${allocationClass.replace('normal', 'data')} ${vdevName(vdev, id)}: ${disks}`;
  });
  const singles = (purpose: string, list: typeof pool.spares): string[] =>
    list
      .filter(({ leaf }) => !leaf.isDistributed)
      .map(({ leaf }) => `${purpose} ${pathName(leaf)}: ${pathName(leaf)}`);
  return [...vdevs, ...singles('cache', pool.caches), ...singles('spare', pool.spares)].sort();
}

const promisedLayout = (vdevs: readonly PlanVdev[]): string[] =>
  vdevs
    .map((vdev) => `${purposeOf(vdev)} ${plannedName(vdev)}: ${vdev.disks.map(({ name }) => name)}`)
    .sort();

function expectTarget({ task }: Planned, vdevs: readonly ReachedVdev[]): void {
  expect(vdevs).toHaveLength(task.wanted.length);
  expect(new Set(vdevs.map(({ wanted }) => wanted))).toEqual(new Set(task.wanted));
  for (const { wanted, ...vdev } of vdevs) {
    expect([purposeOf(vdev), layoutKeyword(vdev.layout)]).toEqual([
      purposeOf(wanted),
      layoutKeyword(wanted.layout),
    ]);
    const sizes = diskSizes(vdev.disks).sort((a, b) => a - b);
    const tooSmall = wanted.sizes.toSorted((a, b) => a - b).map((size, at) => isLarger(size, sizes[at]));
    expect(tooSmall).toEqual(sizes.map(() => false));
  }
}

/** Types the plan, or creates the new pool in place of the old one, and returns what was tried. */
function replay(request: PlanRequest, isNeeded = (_traits: string[]) => true): string[] {
  const view = planOf(request);
  if ('rule' in view) return [];
  const { answer, task } = view;
  if (!answer.ok && answer.rebuild.missingDisks > 0) return [];
  const tried = answer.ok
    ? answer.steps.map(({ kind, purpose, forced }) => (forced.length > 0 ? 'forced' : `${kind} ${purpose}`))
    : ['rebuild'];
  const layouts = task.wanted.map(({ layout }) => `${answer.ok} ${layoutKeyword(layout)}`);
  if (!isNeeded([...tried, ...layouts])) return [];
  const shell = shellWith(view);
  if (answer.ok) {
    expectTarget(view, answer.vdevs);
    expect(shell.run(HOST, `zfs create -o reservation=${task.usedBytes} tank/data`).text).toBe('');
  }
  const commands = answer.ok
    ? answer.steps.map(({ command }) => command)
    : [...answer.rebuild.commands, 'zpool export tank tank2', 'zpool import tank2 tank'];
  for (const command of commands) type(shell, command);
  expect(actualLayout(shell)).toEqual(promisedLayout(answer.ok ? answer.vdevs : answer.rebuild.vdevs));
  // The tool draws the pool that the plan's moves lead to, and takes its figures from that.
  const shown = answer.ok ? replayGame(view.next).pool.vdevs : answer.rebuild.vdevs;
  expect(actualLayout(shell), commands.join('; ')).toEqual(promisedLayout(shown));
  expect(listedBytes(shell)).toBe(shownBytes(shown));
  return tried;
}

it.each(puzzleNames)('the plan for the puzzle %s works', (name) => {
  const isPossible = name !== 'undo-raidz' && name !== 'parity';
  expect(replay({ ...puzzles[name], version: '2.4' }).length > 0).toBe(isPossible);
});

it('a RAIDZ2 is widened with disks of two sizes', () => {
  const start = { kind: 'raidz2', count: 4, sizes: [20e12] } as const;
  const free = [20e12, 22e12].map((size) => ({ count: 2, sizes: [size] }));
  const request = { ...puzzles.grow, start: [start], free, wanted: [{ ...start, count: 8 }] };
  expect(replay(request)).toEqual(['enable data', ...Array(4).fill('expand data')]);
});

it('random plans give the promised layout, and the promised capacity to the byte', async () => {
  const seen = new Set<string>();
  const isNeeded = quota(8);
  await fc.assert(
    fc.property(requests, (request) => {
      for (const step of replay(request, isNeeded)) seen.add(step);
    }),
    { numRuns: 600, seed: testSeed(4), endOnFailure: true },
  );
  const steps = (kinds: string, purposes: string): string[] =>
    kinds.split(' ').flatMap((kind) => purposes.split(' ').map((purpose) => `${kind} ${purpose}`));
  expect([...seen]).toEqual(
    expect.arrayContaining([
      ...steps('add remove', 'data special log cache spare'),
      ...steps('attach detach replace grow', 'data special log'),
      'expand data',
      'forced',
      'rebuild',
    ]),
  );
});
