import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { capacityOf, effectiveBytes } from '#course/models/capacity-calculator/capacity.ts';
import { withDisks } from '#course/models/capacity-calculator/layouts.ts';
import { capacityViewOf } from '#course/models/capacity-calculator/model.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { blockSizeKinds, blockSizes, type Design, diskCatalogue } from '#course/models/pool-setup/design.ts';
import { capacityStepsOf } from '#widgets/explorables/zfs/capacity-calculator/capacity-steps.ts';
import { decimalText } from '#widgets/ui/text/byte-text.ts';
import { anyDesign } from './designs.ts';

const settings = fc.record({
  owner: fc.constantFrom(...blockSizeKinds),
  recordBytes: fc.constantFrom(...blockSizes.file),
  volumeBlockBytes: fc.constantFrom(...blockSizes.volume),
  ashift: fc.constantFrom(9, 12, 13),
  ratio: fc.constantFrom(1, 1, 1.5, 4),
});

it('adds up to each total, and ends at the headline’s figure', async () => {
  const seen = new Set<string>();
  const valid = anyDesign.filter((design) => capacityViewOf(design).kind === 'result');
  await fc.assert(
    fc.property(fc.noBias(valid), settings, (pool, chosen) => {
      const design = { ...pool, ...chosen };
      const capacity = capacityOf(design);
      const [first, ...steps] = capacityStepsOf('en', design, capacity);
      let sum = first.bytes;
      for (const { key, bytes, isTotal } of steps) {
        seen.add(key);
        // The amount of data that fits is not a whole number of bytes.
        if (isTotal) expect(Math.abs(sum - bytes), key).toBeLessThan(1);
        else sum += bytes;
        if (!isTotal && key !== 'blocks' && key !== 'compression') expect(bytes, key).toBeLessThan(0);
      }
      expect(steps.at(-1)).toMatchObject({ key: 'usable', bytes: effectiveBytes(capacity) });
    }),
    { numRuns: 500 },
  );
  expect(seen.size).toBe(12);
});

it('shows what small blocks cost on a RAIDZ2 of eight disks', () => {
  const eight = withDisks(presetDesigns['six-raidz2'], Array(8).fill(diskCatalogue.hdd4));
  const design: Design = { ...eight, owner: 'volume', volumeBlockBytes: 8192 };
  const lines = capacityStepsOf('en', design, capacityOf(design)).map(({ label, bytes }) =>
    `${label}: ${bytes < 0 ? '-' : ''}${decimalText(Math.abs(bytes), 'en')}`.replace(/\s/g, ' '),
  );
  expect(lines.slice(-3)).toEqual([
    'capacity that ZFS reports: 22.6 TB',
    'correction for your block size of 8 KiB: -12 TB',
    'usable for your data: 10.6 TB',
  ]);
});
