/** Each storage explorable asks the reader for a guess. These tests check when it reveals the outcome. */
import { expect, it } from 'vitest';
import { applyToTree, INTACT_TREE, type TreeAction } from '#course/models/storage/checksum-tree.ts';
import { applyToMirrors, INTACT_MIRRORS, type MirrorAction } from '#course/models/storage/mirrors.ts';
import { applyToPool, type BlockAction, NEW_POOL } from '#course/models/storage/shared-blocks.ts';
import * as flip from '#widgets/explorables/zfs/bit-flip/settings.ts';
import * as cut from '#widgets/explorables/zfs/power-cut/settings.ts';
import * as rebuild from '#widgets/explorables/zfs/rebuild-risk/settings.ts';
import * as shared from '#widgets/explorables/zfs/shared-blocks/settings.ts';
import * as layers from '#widgets/explorables/zfs/storage-layers/StorageLayers.tsx';

it('the mirror guess is resolved once the flipped copy has been read', () => {
  const after = (...actions: MirrorAction[]) =>
    flip.mirrorOutcome([...flip.mirrorCodec.opening, ...actions].reduce(applyToMirrors, INTACT_MIRRORS));
  expect([after(), after(['read']), after(flip.FLIP), after(['read'], flip.FLIP, ['read'])]).toEqual(
    Array(4).fill(undefined),
  );
  expect(after(flip.FLIP, ['read'])).toBe('wrong');
});

it('the tree guess is resolved once the stale copy has been read', () => {
  const after = (...actions: TreeAction[]) =>
    flip.treeOutcome([...flip.treeCodec.opening, ...actions].reduce(applyToTree, INTACT_TREE));
  expect([after(), after(['read', 'B']), after(['damage', 'B', 0])]).toEqual(Array(3).fill(undefined));
  expect(after(['place', 'beside'], ['damage', 'B', 0], ['read', 'B'])).toBeUndefined();
  expect(after(['damage', 'B', 0], ['read', 'B'])).toBe('correct');
});

it('the tree follows the data block that was last touched', () => {
  expect(flip.blockInFocus([])).toBe('B');
  expect(flip.blockInFocus([['read', 'A'], ['damage', 'D', 1], ['damage', 'P1', 0], ['scrub']])).toBe('D');
});

it('the stripe guess is resolved after a power cut between the writes and the loss of D₂', () => {
  const { opening } = cut.stripeCodec;
  const halfWritten = { ...opening, step: 2, failedDisk: 1 };
  for (const settings of [opening, halfWritten, cut.STRIPE_PRESETS.unnoticed, cut.STRIPE_PRESETS.ppl])
    expect(cut.stripeOutcome(settings)).toBeUndefined();
  expect(cut.stripeOutcome({ ...halfWritten, isPowered: false })).toBe('wrong');
});

it('the transaction group guess is resolved after a power cut between data and uberblock', () => {
  const { opening } = cut.txgCodec;
  expect(cut.txgOutcome(opening)).toBeUndefined();
  const outcomes = [0, 1, 2, 3, 4, 5].map((step) => cut.txgOutcome({ ...opening, step, isPowered: false }));
  expect(outcomes).toEqual([undefined, undefined, 'old', 'old', 'old', undefined]);
});

it('links without a power or health field show the failure', () => {
  expect(cut.stripeCodec.decode({ step: '2', failed: '2', parity: '0', ppl: '0' })).toEqual(
    cut.STRIPE_PRESETS.hole,
  );
  expect(cut.txgCodec.decode({ step: '0', mode: 'sync' })).toEqual(cut.TXG_PRESETS.database);
  expect(rebuild.codec.decode({ disks: '4', tb: '8', used: '30', ure: '14', clustered: '0' })).toEqual(
    rebuild.PRESETS.desktop,
  );
});

it('the snapshot guess is resolved after two overwritten blocks', () => {
  const after = (...actions: BlockAction[]) => shared.snapshotOutcome(actions.reduce(applyToPool, NEW_POOL));
  expect([after(), after(['snapshot'], ['write', 0]), after(['write', 0], ['write', 1])]).toEqual(
    Array(3).fill(undefined),
  );
  expect(after(['snapshot'], ['write', 0], ['write', 1])).toBe('8');
});

it('the pool guess is resolved once /var has crowded out the database', () => {
  expect(shared.poolOutcome(shared.poolCodec.opening)).toBeUndefined();
  expect(shared.poolOutcome(shared.POOL_PRESETS.quota)).toBeUndefined();
  expect(shared.poolOutcome({ ...shared.poolCodec.opening, var: 18 })).toBe('pool');
});

it('the layers guess is resolved only by a lost write', () => {
  expect((['none', 'cache', 'lostWrite'] as const).map(layers.layersOutcome)).toEqual([
    undefined,
    undefined,
    '1',
  ]);
});

it('the rebuild guess is resolved to one of its options once the disk has failed', () => {
  expect(rebuild.rebuildOutcome(rebuild.codec.opening)).toBeUndefined();
  expect(rebuild.rebuildOutcome(rebuild.PRESETS.server)).toBeUndefined();
  expect(rebuild.rebuildOutcome({ ...rebuild.codec.opening, isHealthy: false })).toBe('85');
  expect(rebuild.GUESSES).toContain(85);
});
