/** Runs the planner's commands in a shell and checks that they produce the wanted pool. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { taskOf } from '../../../../../src/course/models/pool-planner/model.ts';
import { puzzleNames, puzzles } from '../../../../../src/course/models/pool-planner/plan-request.ts';
import { formatVdevSpec } from '../../../../../src/simulator/zfs/planner/format.ts';
import { planPool } from '../../../../../src/simulator/zfs/planner/plan.ts';
import type { PlanDisk, PlanTask, PlanVdev } from '../../../../../src/simulator/zfs/planner/task.ts';
import { poolByName } from '../../../../../src/simulator/zfs/pool-state.ts';
import type { Layout } from '../../../../../src/simulator/zfs/vdev/layout.ts';
import { layoutOf, leavesOf, liveTopLevels } from '../../../../../src/simulator/zfs/vdev/tree.ts';
import { Console } from '../../../shell/programs/system/console.ts';

const HOST = 'PMX1';

function machineWith(disks: readonly PlanDisk[], version: PlanTask['version']): Console {
  const on = new Console('pair');
  const machine = on.world.hardware.hosts[HOST];
  const zfs = on.world.zfs[HOST];
  if (!machine || !zfs) throw new Error('there is no such host');
  machine.disks.length = 0;
  for (const { name, sizeBytes } of disks)
    machine.disks.push({ device: name, byId: `wwn-${name}`, serial: name, sizeBytes, sectorBytes: 512 });
  Object.assign(zfs, { version });
  return on;
}

/** Describes each vdev by type and disk sizes, such as `mirror 4000787030016 4000787030016`, and sorts the result. */
function shape(vdevs: readonly { readonly layout: Layout; readonly sizes: readonly number[] }[]): string[] {
  return vdevs
    .map(({ layout, sizes }) => formatVdevSpec(layout, [...sizes].sort((a, b) => a - b).map(String)))
    .sort();
}

function madeShape(on: Console): string[] {
  const pool = poolByName(on.world, HOST, 'tank');
  const disks = on.world.hardware.hosts[HOST]?.disks ?? [];
  const sizeOf = (path: string) =>
    disks.find(({ device }) => path.replace(/^\/dev\//, '').replace(/\d+$/, '') === device)?.sizeBytes ?? 0;
  return shape(
    (pool ? liveTopLevels(pool) : []).map(({ vdev }) => ({
      layout: layoutOf(vdev),
      sizes: leavesOf(vdev).map(({ path }) => sizeOf(path)),
    })),
  );
}

/**
 * Runs a plan, waiting for each command's work to finish. Returns the resulting and the wanted layout, or undefined
 * if there is no plan.
 */
function typePlan(task: PlanTask): { readonly made: string[]; readonly wanted: string[] } | undefined {
  const answer = planPool(task);
  if (!answer.ok) return undefined;
  const on = machineWith([...task.start.flatMap(({ disks }) => disks), ...task.free], task.version);
  const start = task.start.map(({ layout, disks }) =>
    formatVdevSpec(
      layout,
      disks.map(({ name }) => name),
    ),
  );
  // Add the vdevs one at a time: a single disk after "mirror" would become a member of that mirror.
  for (const [at, words] of start.entries()) {
    const command = at === 0 ? 'zpool create -f -o ashift=12' : 'zpool add -f';
    expect(on.run(HOST, `${command} tank ${words}`)).toMatchObject({ text: '' });
  }
  for (const { command } of answer.steps) {
    expect(on.run(HOST, command), command).toMatchObject({ text: '', exitCode: 0 });
    on.run(HOST, 'zpool wait tank');
    on.advance(2000);
  }
  return { made: madeShape(on), wanted: shape(task.wanted) };
}

describe('an executed plan', () => {
  it.each(puzzleNames)('for the puzzle %s produces the wanted pool', (name) => {
    const typed = typePlan(taskOf({ ...puzzles[name], version: '2.4' }));
    const isPossible = name !== 'undo-raidz' && name !== 'parity';
    expect(typed !== undefined).toBe(isPossible);
    expect(typed?.made).toEqual(typed?.wanted);
  });

  it('between two random layouts produces the wanted pool', () => {
    const SIZES = [960_197_124_096, 4_000_787_030_016] as const;
    const kinds: readonly Layout[] = [
      { type: 'disk' },
      { type: 'mirror' },
      { type: 'raidz', parity: 1 },
      { type: 'raidz', parity: 2 },
    ];
    const least: Readonly<Record<string, number>> = { disk: 1, mirror: 2 };
    const vdev = fc
      .record({ layout: fc.constantFrom(...kinds), more: fc.nat(1), size: fc.constantFrom(...SIZES) })
      .map(({ layout, more, size }) => {
        const parity = layout.type === 'raidz' ? layout.parity : 0;
        const count = layout.type === 'disk' ? 1 : (least[layout.type] ?? parity + 1) + more;
        return { layout, sizes: Array.from({ length: count }, () => size) };
      });
    const journey = fc.record({
      start: fc.array(vdev, { minLength: 1, maxLength: 2 }),
      free: fc.array(fc.constantFrom(...SIZES), { maxLength: 3 }),
      wanted: fc.array(vdev, { minLength: 1, maxLength: 3 }),
    });
    let plans = 0;
    fc.assert(
      fc.property(journey, ({ start, free, wanted }) => {
        let next = 0;
        const named = (sizeBytes: number): PlanDisk => ({
          name: `sd${String.fromCharCode(97 + next++)}`,
          sizeBytes,
        });
        const vdevs: PlanVdev[] = start.map(({ layout, sizes }, id) => ({
          id,
          layout,
          ashift: 12,
          disks: sizes.map(named),
        }));
        const task: PlanTask = {
          pool: 'tank',
          version: '2.4',
          start: vdevs,
          free: free.map(named),
          wanted,
          usedBytes: 0,
        };
        const typed = typePlan(task);
        if (!typed) return;
        plans++;
        expect(typed.made).toEqual(typed.wanted);
      }),
      { numRuns: 3000, seed: 4 },
    );
    expect(plans).toBeGreaterThan(150);
  }, 120_000);
});
