import fc from 'fast-check';
import { expect, it } from 'vitest';
import { throughJson } from './copied-world.ts';

it('the copy that tests resume from loses exactly what JSON loses', () => {
  const anything = fc.anything({
    withBoxedValues: true,
    withDate: true,
    withMap: true,
    withNullPrototype: true,
    withSet: true,
    withSparseArray: true,
    withTypedArray: true,
    withUnicodeString: true,
  });
  fc.assert(
    fc.property(anything, (value) => {
      const world = { value, again: value, odd: [-0, Number.NaN, undefined], run() {} };
      const copy = throughJson(world);
      expect(copy).toStrictEqual(JSON.parse(JSON.stringify(world)));
      if (copy.value instanceof Object) expect(copy.again).not.toBe(copy.value);
    }),
  );
});
