import { expect, it } from 'vitest';
import { runOf } from '#course/models/fill-level/model.ts';
import {
  capacityOutcome,
  QUESTION_DESIGN,
} from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { removalGuess } from '#widgets/explorables/zfs/expand-pool/RemoveCheck.tsx';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';
import { bestFitOutcome } from '#widgets/explorables/zfs/fill-level/FillLevel.tsx';
import { fillCodec } from '#widgets/explorables/zfs/fill-level/settings.ts';

it('finds half of the capacity left once the blocks are 8 KiB', () => {
  expect(capacityOutcome(QUESTION_DESIGN)).toBeUndefined();
  expect(capacityOutcome({ ...QUESTION_DESIGN, recordBytes: 16_384 })).toBeUndefined();
  expect(capacityOutcome({ ...QUESTION_DESIGN, recordBytes: 8192 })).toBe('half');
  expect(capacityOutcome({ ...QUESTION_DESIGN, owner: 'volume', volumeBlockBytes: 8192 })).toBe('half');
});

it('finds fewer than half of the metaslabs on best fit once the pool is 90 % full', () => {
  const { initial } = fillCodec('fill-level');
  const run = runOf(initial);
  expect(bestFitOutcome(initial, run)).toBeUndefined();
  for (const level of [90, 100]) expect(bestFitOutcome({ ...initial, level }, run)).toBe('some');
});

it('finds the limit for removing a mirror at about 50 % once ZFS has refused', () => {
  const { initial } = removalCodec('remove-check', REMOVALS.mirrors);
  const outcomeAt = (used: number) =>
    removalGuess('en', initial, { ...initial, setup: { ...initial.setup, used } }).outcome;
  for (const used of [initial.setup.used, 45]) expect(outcomeAt(used)).toBeUndefined();
  for (const used of [50, 90]) expect(outcomeAt(used)).toBe('50');
});
