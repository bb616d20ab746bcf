/** Builds a simulator pool from a removal case, so that the simulator's own rules can check the removal. */

import type { BlockRun } from '../../../simulator/zfs/blocks/types.ts';
import { emptyFileTree } from '../../../simulator/zfs/dataset/tree-change.ts';
import type { Dataset } from '../../../simulator/zfs/dataset-types.ts';
import { NO_ERRORS } from '../../../simulator/zfs/error-log.ts';
import { newFeatures } from '../../../simulator/zfs/features.ts';
import type { PlanDisk } from '../../../simulator/zfs/planner/task.ts';
import type { MemberDevice } from '../../../simulator/zfs/pool/member-device.ts';
import { newLeaf, newTopLevel } from '../../../simulator/zfs/pool/new-vdev.ts';
import { allocatedBytes, deflatedBytes } from '../../../simulator/zfs/space/allocation.ts';
import type { Pool } from '../../../simulator/zfs/types.ts';
import { wholeDiskBytes } from '../../../simulator/zfs/vdev/device.ts';
import { partitionPath } from '../../../simulator/zfs/vdev/names.ts';
import { createdGeometry, liveTopLevels } from '../../../simulator/zfs/vdev/tree.ts';
import type { AllocationClass, TopLevel } from '../../../simulator/zfs/vdev/types.ts';
import { isAuxiliary } from '../pool-design/purpose.ts';
import type { RemoveCase } from './case.ts';
import { type CaseVdev, caseVdevs } from './vdevs.ts';

export const poolName = 'tank';
const blockBytes = 128 * 1024;
const [createdTxg, writtenTxg, txg] = [4, 10, 20] as const;

/** A counter in place of a random source, since GUIDs only need to be distinct. */
function sequentialIds(): { randomInt(stream: string, min: number, max: number): number } {
  let next = 1;
  return { randomInt: (_stream, min, max) => min + (next++ % (max - min)) };
}

function deviceOf({ name, sizeBytes }: PlanDisk): MemberDevice {
  return {
    path: partitionPath(`/dev/${name}`),
    isWholeDisk: true,
    sizeBytes: wholeDiskBytes(sizeBytes),
    logicalSectorBytes: 512,
    physicalSectorBytes: 4096,
  };
}

function runOn(top: TopLevel, share: number): BlockRun {
  const shape = createdGeometry(top);
  const allocated = allocatedBytes(shape, blockBytes);
  const count = Math.floor((top.metaslabs * 2 ** top.metaslabShift * share) / allocated);
  return {
    first: top.id * 2 ** 40,
    count,
    logicalBytes: blockBytes,
    physicalBytes: blockBytes,
    birthTxg: writtenTxg,
    dvas: [{ vdev: top.id, offset: 0, allocatedBytes: allocated }],
    chargedBytes: deflatedBytes(shape, allocated),
  };
}

/** The pool's root dataset, with one file that fills this share of every data vdev. */
function rootDataset(tops: readonly TopLevel[], share: number): Dataset {
  const head = emptyFileTree(0);
  const root = head.objects[''];
  const runs = share === 0 ? [] : tops.map((top) => runOn(top, share));
  const file = root && { ...root, id: head.nextObjectId, kind: 'file' as const, blockBytes, runs };
  return {
    guid: '1',
    type: 'filesystem',
    createTxg: createdTxg,
    createdAtMs: 0,
    properties: {},
    received: {},
    head: file ? { ...head, objects: { ...head.objects, file } } : head,
    snapshots: [],
    bookmarks: [],
    isMounted: true,
  };
}

/** Marks the vdev's first disk as removed. */
function withoutFirstDisk(top: TopLevel): TopLevel {
  const lost = { state: 'removed', missingTxgs: [{ from: createdTxg, to: txg }] } as const;
  if (top.vdev.type === 'leaf') return { ...top, vdev: { ...top.vdev, ...lost } };
  const children = top.vdev.children.map((child, at) =>
    at === 0 && child.type === 'leaf' ? { ...child, ...lost } : child,
  );
  return { ...top, vdev: { ...top.vdev, children } };
}

function withTrouble(pool: Pool, trouble: RemoveCase['trouble']): Pool {
  const [first] = liveTopLevels(pool, 'normal');
  if (!first) return pool;
  if (trouble === 'missing-disk') {
    const topLevels = pool.topLevels.map((top) => (top === first ? withoutFirstDisk(first) : top));
    return { ...pool, topLevels };
  }
  if (trouble === 'checkpoint') {
    const { content, topLevels } = pool;
    return { ...pool, checkpoint: { txg, createdAtMs: 0, content, topLevels } };
  }
  if (trouble === 'none') return pool;
  const progress = { atMs: 0, doneBytes: 0, totalBytes: 1, bytesPerSecond: 0 };
  const removal = { topLevel: first.id, state: 'running', startedAtMs: 0, progress, mappings: 0 } as const;
  return { ...pool, removal, evacuating: first.id };
}

function classOf({ purpose }: CaseVdev): AllocationClass {
  return purpose === 'special' || purpose === 'log' ? purpose : 'normal';
}

export function samplePool(removeCase: RemoveCase): Pool {
  const { version, used, trouble } = removeCase;
  const idSource = sequentialIds();
  const vdevs = caseVdevs(removeCase);
  const topLevels = vdevs
    .filter((vdev) => !isAuxiliary(vdev))
    .flatMap((vdev, id) => {
      const { layout, ashift, disks } = vdev;
      return (
        newTopLevel(idSource, {
          id,
          allocationClass: classOf(vdev),
          layout,
          devices: disks.map(deviceOf),
          ashift,
        }) ?? []
      );
    });
  const single = (purpose: 'cache' | 'spare') =>
    vdevs
      .filter((vdev) => vdev.purpose === purpose)
      .flatMap(({ disks }) => disks.map((disk) => ({ leaf: newLeaf(idSource, deviceOf(disk)) })));
  const data = topLevels.filter(({ allocationClass }) => allocationClass === 'normal');
  const pool: Pool = {
    guid: '2',
    name: poolName,
    state: 'active',
    isLoaded: true,
    isReadOnly: false,
    isSuspended: false,
    txg,
    topLevels,
    caches: single('cache'),
    spares: single('spare'),
    properties: {},
    features: newFeatures(version, () => true),
    content: { datasets: { [poolName]: rootDataset(data, used / 100) }, tables: [] },
    errorLog: NO_ERRORS,
    history: [],
    allocation: { cursors: {}, credits: {} },
    createdAtMs: 0,
  };
  return withTrouble(pool, trouble);
}
