import { expect, it } from 'vitest';
import { errorChance, rebuildOf } from '#course/models/storage/rebuild.ts';
import { PRESETS } from '#widgets/explorables/zfs/rebuild-risk/settings.ts';

it.each([
  ['desktop', 24, 85.3, 11.1, 'array'],
  ['server', 24, 17.5, 11.1, 'array'],
  ['raidz', 7.2, 43.8, 3.3, 'file'],
  ['mirrors', 2.4, 17.5, 3.3, 'file'],
  ['large', 98, 54.3, 19.4, 'none'],
] as const)(
  '%s reads %d TB with a risk of %d per cent in %d hours',
  (name, terabytes, percent, hours, loss) => {
    const rebuild = rebuildOf(PRESETS[name]);
    expect(rebuild.bytesRead / 1e12).toBeCloseTo(terabytes);
    expect(100 * rebuild.chance).toBeCloseTo(percent, 1);
    expect(rebuild.hours).toBeCloseTo(hours, 1);
    expect(rebuild.loss).toBe(loss);
  },
);

it('reading 12 TB hits an error in 61.7 per cent of cases, or 9.2 if errors are clustered', () => {
  expect(errorChance(PRESETS.desktop, 12e12)).toBeCloseTo(0.617, 3);
  expect(errorChance({ ...PRESETS.desktop, isClustered: true }, 12e12)).toBeCloseTo(0.092, 3);
});
