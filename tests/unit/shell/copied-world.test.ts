import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { throughJson } from './copied-world.ts';

it('the copy that tests resume from loses exactly what JSON loses', async () => {
  const anything = fc.anything({
    withBoxedValues: true,
    withDate: true,
    withMap: true,
    withNullPrototype: true,
    withSet: true,
    withSparseArray: true,
    // JSON refuses a BigInt, so the arrays that hold one are left out.
    values: [
      fc.jsonValue({ maxDepth: 0, stringUnit: 'binary' }),
      fc.double(),
      fc.constant(undefined),
      fc.uint8Array(),
      fc.float64Array(),
    ],
    withUnicodeString: true,
  });
  await fc.assert(
    fc.property(anything, (value) => {
      const world = { value, again: value, odd: [-0, Number.NaN, undefined], run() {} };
      const copy = throughJson(world);
      expect(copy).toStrictEqual(JSON.parse(JSON.stringify(world)));
      if (copy.value instanceof Object) expect(copy.again).not.toBe(copy.value);
    }),
  );
});
