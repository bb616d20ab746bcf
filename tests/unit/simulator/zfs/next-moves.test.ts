import { describe, expect, it } from 'vitest';
import { type MoveKind, nextMoves, type VdevShape } from '#simulator/zfs/next-moves.ts';
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';

const vdev = (layout: Layout, disks: number, ashift = 12): VdevShape => ({ layout, disks, ashift });
const mirror = vdev({ type: 'mirror' }, 2);
const raidz1 = vdev({ type: 'raidz', parity: 1 }, 3);
const draid = vdev({ type: 'draid', parity: 2, data: 4, spares: 1 }, 8);

const answer = (pool: VdevShape[], version: OpenZfsVersion, kind: MoveKind) =>
  nextMoves(pool, version).find((move) => move.kind === kind)?.refusal?.rule ?? 'possible';

describe('the possible next operations on a pool', () => {
  it('attaching a disk to a raidz needs 2.3 and is irreversible', () => {
    expect(answer([raidz1], '2.2', 'attach')).toBe('attach.expansion-unknown');
    expect(answer([raidz1], '2.3', 'attach')).toBe('possible');
    expect(nextMoves([raidz1], '2.4').find(({ kind }) => kind === 'attach')?.isReversible).toBe(false);
  });

  it('attaching a disk to a mirror or single disk always works and is reversible', () => {
    expect(answer([mirror], '0.7', 'attach')).toBe('possible');
    expect(answer([vdev({ type: 'disk' }, 1)], '0.7', 'attach')).toBe('possible');
    expect(nextMoves([mirror], '0.7').find(({ kind }) => kind === 'attach')?.isReversible).toBe(true);
    expect(answer([draid], '2.4', 'attach')).toBe('attach.not-attachable');
  });

  it('removing a vdev needs 0.8, another vdev, no raidz or dRAID, and a uniform ashift', () => {
    expect(answer([mirror, mirror], '0.7', 'remove')).toBe('remove.version');
    expect(answer([mirror, mirror], '0.8', 'remove')).toBe('possible');
    expect(answer([mirror], '2.4', 'remove')).toBe('remove.last');
    expect(answer([mirror, raidz1], '2.4', 'remove')).toBe('remove.raidz-present');
    expect(answer([mirror, draid], '2.4', 'remove')).toBe('remove.raidz-present');
    expect(answer([mirror, { ...mirror, ashift: 9 }], '2.4', 'remove')).toBe('remove.ashift-differs');
  });

  it('adding a vdev is reversible if it can be removed again', () => {
    const isReversible = (pool: VdevShape[], version: OpenZfsVersion) =>
      nextMoves(pool, version).find(({ kind }) => kind === 'add')?.isReversible;
    expect(isReversible([mirror], '2.4')).toBe(true);
    expect(isReversible([mirror], '0.7')).toBe(false);
    expect(isReversible([raidz1], '2.4')).toBe(false);
    expect(answer([draid], '0.8', 'add')).toBe('add.version');
  });

  it('detaching a disk works only for a mirror', () => {
    expect(answer([mirror], '2.4', 'detach')).toBe('possible');
    expect(answer([raidz1], '2.4', 'detach')).toBe('detach.not-mirrored');
  });
});
