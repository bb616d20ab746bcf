import { expect, it } from 'vitest';
import { runOf } from '../../../../../src/course/models/fill-level/model.ts';
import { bestFitOutcome } from '../../../../../src/widgets/explorables/zfs/fill-level/guess.ts';
import { fillCodec } from '../../../../../src/widgets/explorables/zfs/fill-level/settings.ts';
import {
  limitOutcome,
  QUESTION_CASE,
} from '../../../../../src/widgets/explorables/zfs/remove-check/guess.ts';
import {
  capacityOutcome,
  QUESTION_DESIGN,
} from '../../../../../src/widgets/explorables/zfs/vdev-builder/guess.ts';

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
  for (const used of [QUESTION_CASE.used, 45])
    expect(limitOutcome({ ...QUESTION_CASE, used })).toBeUndefined();
  for (const used of [50, 90]) expect(limitOutcome({ ...QUESTION_CASE, used })).toBe('50');
});
