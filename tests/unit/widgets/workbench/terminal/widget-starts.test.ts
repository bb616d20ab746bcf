import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { replayGame } from '#course/models/expand-pool/game.ts';
import { gameOfRequest, puzzleNames, puzzles } from '#course/models/expand-pool/plan-request.ts';
import { problemsOf } from '#course/models/pool-setup/problems.ts';
import { isAuxiliary, purposeOf } from '#course/models/pool-setup/purpose.ts';
import { startSimulation } from '#shell/simulation.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { vdevName as shownName } from '#simulator/zfs/planner/format.ts';
import { wholeDiskBytes } from '#simulator/zfs/vdev/device.ts';
import { vdevName } from '#simulator/zfs/vdev/names.ts';
import { leavesOf, liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import { capacityStart } from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { sandboxStart } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';
import { fillStart } from '#widgets/explorables/zfs/fill-level/FillLevel.tsx';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import {
  decodeZfsSandboxStart,
  encodeZfsSandboxStart,
  type ZfsSandboxStart,
} from '#widgets/workbench/scene/zfs-sandbox-link.ts';
import { removalPools } from '../../../course/models/expand-pool/removal-pools.ts';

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
      const { pool, said, disks } = openSandbox(capacityStart(design));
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
    expect(capacityStart(presetDesigns.empty)).toBeUndefined();
  });

  it.each(puzzleNames)('has the starting pool and the free disks of the puzzle %s', (name) => {
    const game = gameOfRequest(puzzles[name]);
    const { pool, disks } = openSandbox(sandboxStart(game));
    const { vdevs: start, free } = replayGame(game).pool;
    expect(disks).toHaveLength(start.flatMap((vdev) => vdev.disks).length + free.length);
    expect(pool && liveTopLevels(pool).map(({ vdev }) => leavesOf(vdev).map(({ path }) => path))).toEqual(
      start.map((vdev) => vdev.disks.map((disk) => `/dev/${disk.name}1`)),
    );
  });

  it.each(Object.keys(REMOVALS))('has the pool of the case %s, named as in the widget', (name) => {
    const game = removalCodec('', REMOVALS[name]).initial;
    const { pool, said } = openSandbox(sandboxStart(game));
    expect(said).not.toContain('invalid vdev');
    expect(pool && liveTopLevels(pool).map(({ vdev, id }) => vdevName(vdev, id))).toEqual(
      replayGame(game)
        .pool.vdevs.filter((vdev) => !isAuxiliary(vdev))
        .map(shownName),
    );
    expect(pool?.caches).toHaveLength(name === 'aux' ? 1 : 0);
    expect(pool?.spares).toHaveLength(name === 'aux' ? 1 : 0);
  });

  it('has every vdev of any removal case, with any mix of classes and sector sizes', async () => {
    await fc.assert(
      fc.property(removalPools, (game) => {
        const { pool, said } = openSandbox(sandboxStart(game));
        const { vdevs } = replayGame(game).pool;
        const shapes =
          pool &&
          liveTopLevels(pool).map(({ vdev, ashift, allocationClass }) => [
            allocationClass.replace('normal', 'data'),
            ashift,
            leavesOf(vdev).map(({ path }) => path),
          ]);
        expect(shapes, said).toEqual(
          vdevs
            .filter((vdev) => !isAuxiliary(vdev))
            .map((vdev) => [purposeOf(vdev), vdev.ashift, vdev.disks.map(({ name }) => `/dev/${name}1`)]),
        );
        expect(pool?.caches).toHaveLength(vdevs.filter(({ purpose }) => purpose === 'cache').length);
        expect(pool?.spares).toHaveLength(vdevs.filter(({ purpose }) => purpose === 'spare').length);
      }),
      { numRuns: 40 },
    );
  });

  it('has the checkpoint of a case that has one', () => {
    expect(
      openSandbox(sandboxStart(removalCodec('', { ...REMOVALS.mirrors, trouble: 'checkpoint' }).initial)).pool
        ?.checkpoint,
    ).toBeDefined();
  });

  it('has the single disk of the fill-level widget', () => {
    const { pool, disks } = openSandbox(fillStart);
    expect(disks.map(({ sizeBytes }) => wholeDiskBytes(sizeBytes))).toEqual([wholeDiskBytes(100 * 2 ** 30)]);
    expect(pool?.name).toBe('tank');
  });
});
