import * as fc from 'fast-check';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { type Design, diskCatalogue } from '#course/models/pool-setup/design.ts';
import { vdevKinds } from '#course/models/pool-setup/edit.ts';
import { type VdevRow, withRows } from '#course/models/pool-setup/rows.ts';

const anyBytes = fc.oneof(
  fc.constantFrom(...Object.values(diskCatalogue), 18e12),
  fc.integer({ min: 70, max: 100_000 }).map((mega) => mega * 1_000_000),
);
const sizes = fc.oneof({ arbitrary: fc.tuple(anyBytes), weight: 5 }, fc.tuple(anyBytes, anyBytes));
const fewDisks = fc.integer({ min: 1, max: 4 });

const dataRow = fc.record<VdevRow>({
  kind: fc.constantFrom(...vdevKinds),
  count: fc.integer({ min: 1, max: 20 }),
  sizes,
  draid: fc.option(fc.record({ data: fc.nat(9), spares: fc.nat(4) }), { nil: undefined, freq: 2 }),
});

const otherRow = fc.oneof(
  fc.record<VdevRow>({
    purpose: fc.constant('special'),
    kind: fc.constantFrom('stripe', 'mirror', 'raidz1'),
    count: fewDisks,
    sizes,
  }),
  fc.record<VdevRow>({
    purpose: fc.constant('log'),
    kind: fc.constantFrom('stripe', 'mirror'),
    count: fewDisks,
    sizes,
  }),
  fc.record<VdevRow>({
    purpose: fc.constantFrom('cache', 'spare'),
    kind: fc.constant('stripe'),
    count: fewDisks,
    sizes,
  }),
);

/** A random design from the rows of the form, valid or not, with vdevs of every role. */
export const anyDesign: fc.Arbitrary<Design> = fc
  .tuple(fc.array(dataRow, { maxLength: 4 }), fc.array(otherRow, { maxLength: 5 }))
  .map((rows) => withRows(presetDesigns.empty, { vdevs: rows.flat() }));
