import { describe, expect, it } from 'vitest';
import { blockChecksum, fletcher4, flipBit, shortChecksum } from '#course/models/storage/block-checksum.ts';
import type { TreeAction } from '#course/models/storage/checksum-tree.ts';
import { applyToTree, DAMAGES, INTACT_TREE } from '#course/models/storage/checksum-tree.ts';
import type { MirrorAction } from '#course/models/storage/mirrors.ts';
import { applyToMirrors, INTACT_MIRRORS, WRITTEN } from '#course/models/storage/mirrors.ts';
import { MIRROR_PRESETS, TREE_PRESETS } from '#widgets/explorables/zfs/bit-flip/settings.ts';

const mirrors = (...actions: MirrorAction[]) => actions.reduce(applyToMirrors, INTACT_MIRRORS);
const tree = (...actions: TreeAction[]) => actions.reduce(applyToTree, INTACT_TREE);

describe('fletcher4', () => {
  it('sums little-endian words', () => {
    expect(fletcher4(Uint8Array.of(1, 0, 0, 0, 2, 0, 0, 0, 3, 0, 0, 0))).toEqual([6n, 10n, 15n, 21n]);
  });

  it('wraps at 64 bits', () => {
    const words = 1024n;
    const factor = (words * (words + 1n) * (words + 2n) * (words + 3n)) / 24n;
    expect(fletcher4(new Uint8Array(4096).fill(255))[3]).toBe((0xffffffffn * factor) % 2n ** 64n);
  });

  it('changes with every bit that a learner can flip', () => {
    const flipped = Array.from({ length: 32 }, (_, bit) => flipBit(WRITTEN, bit));
    expect(new Set([WRITTEN, ...flipped].map(blockChecksum)).size).toBe(33);
    expect(new Set([WRITTEN, ...flipped].map(shortChecksum)).size).toBe(33);
  });
});

describe('a flipped bit on a mirror', () => {
  it('reaches the application on RAID-1 and is repaired by ZFS', () => {
    const state = mirrors(...MIRROR_PRESETS.flipped);
    expect(state).toMatchObject({ result: { raid: '9000', zfs: '1000' }, cksum: [1, 0] });
    expect(state.zfs.map(({ content }) => content)).toEqual(['1000', '1000']);
    expect(mirrors(...MIRROR_PRESETS.flipped, ['read']).result?.raid).toBe('1000');
    expect(mirrors(...MIRROR_PRESETS.flipped, ['read'], ['read'])).toMatchObject({
      result: { raid: '9000' },
      cksum: [1, 0],
    });
  });

  it('on the disk that is not read takes a scrub to find', () => {
    expect(mirrors(...MIRROR_PRESETS.unnoticed).cksum).toEqual([0, 0]);
    expect(mirrors(...MIRROR_PRESETS.unnoticed, ['scrub']).cksum).toEqual([0, 1]);
  });

  it('is copied over the good disk by md’s repair', () => {
    expect(mirrors(...MIRROR_PRESETS.repair).raid).toEqual(['9000', '9000']);
  });

  it('on both disks gives EIO', () => {
    expect(mirrors(...MIRROR_PRESETS.both)).toMatchObject({ result: { zfs: undefined }, cksum: [1, 1] });
  });
});

describe('the checksum tree', () => {
  it.each(DAMAGES)('repairs damage of kind %s only with a second copy', (kind) => {
    const outcomes = (['mirror', 'copies', 'single'] as const).map((layout) =>
      tree(['layout', layout], ['kind', kind], ...TREE_PRESETS.heal).outcomes.get('B'),
    );
    expect(outcomes).toEqual(['correct', 'correct', 'eio']);
  });

  it('misses lost and misdirected writes if the checksum is beside the block', () => {
    const outcomes = DAMAGES.map((kind) =>
      tree(['place', 'beside'], ['kind', kind], ...TREE_PRESETS.heal).outcomes.get('B'),
    );
    expect(outcomes).toEqual(['correct', 'wrong', 'wrong']);
  });

  it('repairs metadata on one disk, and loses the branch when both ditto blocks are bad', () => {
    expect(tree(...TREE_PRESETS.metadata)).toMatchObject({ mismatches: 1 });
    const { outcomes } = tree(['layout', 'single'], ['damage', 'P2', 0], ['damage', 'P2', 1], ['scrub']);
    expect(Object.fromEntries(outcomes)).toEqual({ A: 'correct', B: 'correct', C: 'eio', D: 'eio' });
  });
});
