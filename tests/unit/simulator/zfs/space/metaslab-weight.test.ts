import { describe, expect, it } from 'vitest';
import { fragmentation, meanFragmentation } from '#simulator/zfs/space/fragmentation.ts';
import { isHeavier, segmentWeight, shouldSwitchMetaslab } from '#simulator/zfs/space/metaslab-weight.ts';
import { MIB } from '../vdevs.ts';

const free = (...sizes: number[]) => {
  let at = 0;
  return sizes.map((size) => {
    const range = { from: at, to: at + size };
    at = range.to + MIB;
    return range;
  });
};

describe('the weight of a metaslab', () => {
  it('is the size class of its largest free segment and the number of segments in that class', () => {
    expect(segmentWeight(free(MIB, 3 * MIB, 2 * MIB))).toEqual({ power: 21, count: 2 });
    expect(segmentWeight(free(16 * MIB))).toEqual({ power: 24, count: 1 });
    expect(segmentWeight(free(16 * MIB - 1))).toEqual({ power: 23, count: 1 });
    expect(segmentWeight([]).power).toBeLessThan(0);
  });

  it('ranks one large segment above many small ones, and breaks ties by count', () => {
    const [one, many] = [segmentWeight(free(4 * MIB)), segmentWeight(free(MIB, MIB, MIB))];
    expect(isHeavier(one, many)).toBe(true);
    expect(isHeavier(segmentWeight(free(4 * MIB, 4 * MIB)), one)).toBe(true);
    expect(isHeavier(one, one)).toBe(false);
  });

  it('counts as exhausted once it has dropped by two size classes', () => {
    const taken = segmentWeight(free(16 * MIB));
    expect(shouldSwitchMetaslab(taken, segmentWeight(free(8 * MIB)))).toBe(false);
    expect(shouldSwitchMetaslab(taken, segmentWeight(free(8 * MIB - 1)))).toBe(true);
  });
});

describe('FRAG of a vdev', () => {
  it('is the mean of its metaslabs, weighted by their free space, and those never written to count as 0', () => {
    const [fragmented, whole] = [free(MIB, MIB), free(15 * MIB)];
    expect(fragmentation(fragmented)).toBe(43);
    expect(fragmentation(whole)).toBe(23);
    expect(meanFragmentation([fragmented, whole], 0)).toBe(25);
    expect(meanFragmentation([whole, whole, whole, whole, whole, whole], 54 * 16 * MIB)).toBe(2);
    expect(meanFragmentation([], 0)).toBe(0);
  });
});
