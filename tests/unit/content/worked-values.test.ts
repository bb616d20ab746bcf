import { describe, expect, it } from 'vitest';
import { workedText } from '#site/figures/worked/worked-value.ts';
import { workedNames, workedValue } from '#site/figures/worked/worked-values.ts';
import { elementsOf, lessonSlugs, readPage } from '#tools/content/lesson-page.ts';

/** Values that are used inside figures, not in the text. */
const DRAWN = ['chain/chain.a', 'chain/chain-two-switches.a'];

describe('computed numbers of the lessons', () => {
  it('are each used by a lesson, by the build guide, or by the page /simulation/ or /errata/', () => {
    const named = [...lessonSlugs(), 'simulation', 'errata', 'how-to/build-cluster'].flatMap((slug) =>
      elementsOf(readPage('de', slug).tree).flatMap(({ name, attributes }) =>
        name === 'Value' ? attributes.of : [],
      ),
    );
    const used = new Set([...named, ...DRAWN]);
    expect(workedNames.filter((name) => !used.has(name))).toEqual([]);
  });

  it('refuse a name that does not exist', () => {
    expect(() => workedValue('formula/nothing')).toThrow(/no such value/);
  });

  /** Reference values, computed by hand with 8,760 h a year. */
  it.each([
    ['formula/server.a', '99,9696\u202f%', '99.9696\u202f%'],
    ['formula/server.year', '2,67\u00a0h', '2.67\u00a0h'],
    ['table/cluster.slide-minutes', '31,8\u00a0min', '31.8\u00a0min'],
    ['table/cluster.slide-a', '99,99395\u202f%', '99.99395\u202f%'],
    ['table/cluster.year-minutes', '52,56\u00a0min', '52.56\u00a0min'],
    ['formula/server.mttf', '26.280\u00a0h', '26,280\u00a0h'],
    ['chain/chain.a', '99,790\u202f%', '99.790\u202f%'],
    ['chain/pair-0.year', '2,9\u00a0s', '2.9\u00a0s'],
    ['migration/gigabit.bandwidth', '0,12\u00a0GiB/s', '0.12\u00a0GiB/s'],
    ['rebuild/three-disks.volume', '24\u00a0TB', '24\u00a0TB'],
    ['stages/ceph.memory', '256\u00a0GB', '256\u00a0GB'],
    ['dual-node/copy.full-1g', '4,3\u00a0min', '4.3\u00a0min'],
    ['zfs/arc.tenth-64', '6,4\u00a0GiB', '6.4\u00a0GiB'],
    ['zfs/arc.pool-64', '4,4\u00a0TiB', '4.4\u00a0TiB'],
    // The lesson names four SSDs of 3.84 TB in each node.
    ['ceph/three.raw', '46,08\u00a0TB', '46.08\u00a0TB'],
    ['ceph/three.healable', '9,3\u00a0TB', '9.3\u00a0TB'],
    ['ceph/memory.node', '45\u00a0GiB', '45\u00a0GiB'],
    ['zfs/dedup.table', '24\u00a0GiB', '24\u00a0GiB'],
    ['zfs-limits/six.usable', '14,41\u00a0TiB', '14.41\u00a0TiB'],
    ['zfs-limits/six.small-tb', '7,9\u00a0TB', '7.9\u00a0TB'],
    ['zfs-limits/mirrors.usable-tb', '11,8\u00a0TB', '11.8\u00a0TB'],
  ])('%s is %s', (name, german, english) => {
    expect(workedText('de', workedValue(name))).toBe(german);
    expect(workedText('en', workedValue(name))).toBe(english);
  });
});
