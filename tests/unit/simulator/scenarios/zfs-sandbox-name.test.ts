import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  readZfsSandbox,
  splitSandboxName,
  writeZfsSandbox,
  type ZfsSandbox,
  zfsSandboxLimits,
  zfsSandboxName,
} from '#simulator/scenarios/zfs-sandbox-name.ts';
import { OPENZFS_VERSIONS } from '#simulator/zfs/features.ts';

const bytes = fc.oneof(
  fc.constantFrom(0, 4_000_787_030_016),
  fc.integer({ min: zfsSandboxLimits.minimum, max: zfsSandboxLimits.maximum }),
);
const benches: fc.Arbitrary<ZfsSandbox> = fc.record({
  version: fc.constantFrom(...OPENZFS_VERSIONS),
  disks: fc.array(bytes, { maxLength: zfsSandboxLimits.disks }),
});

describe('the encoded name of a ZFS sandbox', () => {
  it('round-trips every sandbox', async () => {
    await fc.assert(
      fc.property(benches, (bench) => {
        expect(readZfsSandbox(writeZfsSandbox(bench))).toEqual({ ok: true, bench });
        expect(splitSandboxName(zfsSandboxName('pair', bench))).toEqual({
          lab: 'pair',
          bench: writeZfsSandbox(bench),
        });
      }),
    );
  });

  it('keeps an empty slot, so that the following disks keep their names', () => {
    const bench: ZfsSandbox = {
      version: '2.4',
      disks: [4_000_787_030_016, 4_000_787_030_016, 0, 960_197_124_096],
    };
    expect(writeZfsSandbox(bench)).toBe('2.4~2*4000787030016~1*0~1*960197124096');
  });

  it.each([
    ['', 'version'],
    ['9.9~1*4000787030016', 'version'],
    ['2.4~', 'version'],
    ['2.4~~', 'disks'],
    ['2.4~0*4000787030016', 'disks'],
    ['2.4~101*4000787030016', 'disks'],
    ['2.4~1*512', 'disks'],
    ['2.4~1*9999999999999999', 'disks'],
    ['2.4~1*hdd4', 'disks'],
    ['2.4~4000787030016', 'disks'],
  ])('refuses %j because of its %s', (text, problem) => {
    expect(readZfsSandbox(text)).toEqual({ ok: false, problem });
  });

  it('is parsed from any text without throwing', async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        const read = readZfsSandbox(text);
        if (read.ok) expect(readZfsSandbox(writeZfsSandbox(read.bench))).toEqual(read);
      }),
    );
  });
});
