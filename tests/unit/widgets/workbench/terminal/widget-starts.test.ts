import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { versions } from '../../../../../src/course/models/pool-design/design.ts';
import { presetDesigns } from '../../../../../src/course/models/pool-design/presets.ts';
import { problemsOf } from '../../../../../src/course/models/pool-design/problems.ts';
import { purposes } from '../../../../../src/course/models/pool-design/purpose.ts';
import { KINDS_WITHOUT_DRAID } from '../../../../../src/course/models/pool-design/rows.ts';
import { taskOf } from '../../../../../src/course/models/pool-planner/model.ts';
import { puzzleNames, puzzles } from '../../../../../src/course/models/pool-planner/plan-request.ts';
import {
  type CaseRow,
  presetNames as caseNames,
  presets,
  type RemoveCase,
} from '../../../../../src/course/models/remove-check/case.ts';
import { removeView } from '../../../../../src/course/models/remove-check/model.ts';
import { samplePool } from '../../../../../src/course/models/remove-check/sample-pool.ts';
import { startSimulation } from '../../../../../src/shell/simulation.ts';
import { zfsSandboxName } from '../../../../../src/simulator/scenarios/zfs-sandbox-name.ts';
import type { Pool } from '../../../../../src/simulator/zfs/types.ts';
import { wholeDiskBytes } from '../../../../../src/simulator/zfs/vdev/device.ts';
import { vdevName } from '../../../../../src/simulator/zfs/vdev/names.ts';
import { leavesOf, liveTopLevels } from '../../../../../src/simulator/zfs/vdev/tree.ts';
import { fillStart } from '../../../../../src/widgets/explorables/zfs/fill-level/terminal-start.ts';
import { plannerSandboxStart } from '../../../../../src/widgets/explorables/zfs/pool-planner/terminal-start.ts';
import { removalSandboxStart } from '../../../../../src/widgets/explorables/zfs/remove-check/terminal-start.ts';
import { builderStart } from '../../../../../src/widgets/explorables/zfs/vdev-builder/terminal-start.ts';
import { openSessions } from '../../../../../src/widgets/workbench/scene/cluster-scene.ts';
import {
  decodeZfsSandboxStart,
  encodeZfsSandboxStart,
  type ZfsSandboxStart,
} from '../../../../../src/widgets/workbench/scene/zfs-sandbox-link.ts';

/** Starts the linked ZFS sandbox and runs the link's commands. Returns the pool, the output and the disks. */
function openSandbox(start: ZfsSandboxStart | undefined) {
  if (!start) throw new Error('there is no start');
  expect(decodeZfsSandboxStart(encodeZfsSandboxStart(start))).toEqual({ ok: true, start });
  const simulation = startSimulation(zfsSandboxName('pair-qdevice', start.bench));
  openSessions(simulation, 'en');
  for (const text of start.lines) simulation.apply({ kind: 'shell.line', session: 'PMX1', text });
  simulation.apply({ kind: 'advance', ms: 120_000 });
  const { world } = simulation;
  const [pool] = Object.values(world.zfs.PMX1?.pools ?? {});
  const said = world.output.map(({ text }) => text).join('');
  return { pool, said, disks: world.hardware.hosts.PMX1?.disks ?? [] };
}

describe('the terminal that a widget links to', () => {
  it.each(Object.keys(presetDesigns).filter((name) => name !== 'empty'))(
    'has the pool of the builder’s %s',
    (name) => {
      const design = presetDesigns[name];
      const { pool, said, disks } = openSandbox(builderStart(design));
      expect(disks.map(({ sizeBytes }) => sizeBytes)).toEqual(design.rack.filter((bytes) => bytes > 0));
      if (problemsOf(design).overridable.length > 0 && !design.isForced) {
        expect(pool).toBeUndefined();
        expect(said).toContain('mismatched replication level');
        return;
      }
      expect(pool?.name).toBe(design.pool);
      const used = design.vdevs.flatMap((vdev) => vdev.disks).length;
      expect(pool && liveTopLevels(pool).flatMap(({ vdev }) => leavesOf(vdev))).toHaveLength(used);
    },
  );

  it('is not offered for an empty design', () => {
    expect(builderStart(presetDesigns.empty)).toBeUndefined();
  });

  it.each(puzzleNames)('has the starting pool and the free disks of the puzzle %s', (name) => {
    const { pool, disks } = openSandbox(plannerSandboxStart(puzzles[name]));
    const { start, free } = taskOf(puzzles[name]);
    expect(disks).toHaveLength(start.flatMap((vdev) => vdev.disks).length + free.length);
    expect(pool && liveTopLevels(pool).map(({ vdev }) => leavesOf(vdev).map(({ path }) => path))).toEqual(
      start.map((vdev) => vdev.disks.map((disk) => `/dev/${disk.name}1`)),
    );
  });

  it.each(caseNames)('has the pool of the case %s, named as in the widget', (name) => {
    const view = removeView(presets[name]);
    const { pool, said } = openSandbox(removalSandboxStart(presets[name]));
    expect(said).not.toContain('invalid vdev');
    expect(pool && liveTopLevels(pool).map(({ vdev, id }) => vdevName(vdev, id))).toEqual(
      view.kind === 'pool' &&
        view.vdevs
          .filter(({ purpose }) => purpose !== 'cache' && purpose !== 'spare')
          .map((vdev) => vdev.name),
    );
    expect(pool?.caches).toHaveLength(name === 'aux' ? 1 : 0);
    expect(pool?.spares).toHaveLength(name === 'aux' ? 1 : 0);
  });

  it('has every vdev of any removal case, with any mix of classes and sector sizes', () => {
    const row: fc.Arbitrary<CaseRow> = fc.record({
      purpose: fc.constantFrom(...purposes),
      kind: fc.constantFrom(...KINDS_WITHOUT_DRAID),
      sizes: fc.constantFrom([1e12], [1e12, 4e12]),
      count: fc.integer({ min: 1, max: 4 }),
      ashift: fc.constantFrom(9, 12),
    });
    const cases = fc
      .record({ rows: fc.array(row, { minLength: 1, maxLength: 5 }), version: fc.constantFrom(...versions) })
      .map((drawn): RemoveCase => ({ ...presets.mirrors, ...drawn }))
      .filter((drawn) => removeView(drawn).kind === 'pool');
    fc.assert(
      fc.property(cases, (drawn) => {
        const { pool, said } = openSandbox(removalSandboxStart(drawn));
        const expected = samplePool({ ...drawn, used: 0 });
        const shapes = (of: Pool) =>
          liveTopLevels(of)
            .map(({ vdev, ashift, allocationClass }) => [
              allocationClass,
              ashift,
              leavesOf(vdev).map(({ path }) => path),
            ])
            .sort();
        expect(pool && shapes(pool), said).toEqual(shapes(expected));
        expect(pool?.caches).toHaveLength(expected.caches.length);
        expect(pool?.spares).toHaveLength(expected.spares.length);
      }),
      { numRuns: 40 },
    );
  }, 60_000);

  it('has the checkpoint of a case that has one', () => {
    expect(
      openSandbox(removalSandboxStart({ ...presets.mirrors, trouble: 'checkpoint' })).pool?.checkpoint,
    ).toBeDefined();
  });

  it('has the single disk of the fill-level widget', () => {
    const { pool, disks } = openSandbox(fillStart);
    expect(disks.map(({ sizeBytes }) => wholeDiskBytes(sizeBytes))).toEqual([wholeDiskBytes(100 * 2 ** 30)]);
    expect(pool?.name).toBe('tank');
  });
});
