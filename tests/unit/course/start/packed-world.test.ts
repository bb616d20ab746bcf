import { describe, expect, it } from 'vitest';
import { packWorld, unpackWorld } from '#course/start/packed-world.ts';
import { simulationOf } from '#course/start/simulation.ts';

const { world } = simulationOf({ cluster: 'pair' });
const repacked = <Extra extends object>(extra: Extra) =>
  unpackWorld(packWorld({ ...world, ...extra })) as typeof world & Extra;

describe('a packed World', () => {
  it('preserves shared references and keeps equal objects distinct', () => {
    const shared = { list: [1] };
    const { one, two, equal, list } = repacked({
      one: shared,
      two: [shared],
      equal: { list: [1] },
      list: shared.list,
    });
    expect(two[0]).toBe(one);
    expect(list).toBe(one.list);
    expect(equal).not.toBe(one);
  });

  it('preserves values that JSON cannot express, and the order of keys', () => {
    const odd = { gone: undefined, list: [undefined, -0, Number.NaN, Number.NEGATIVE_INFINITY], last: null };
    const copy = repacked({ odd }).odd;
    expect(copy).toStrictEqual(odd);
    expect(Object.keys(copy)).toEqual(['gone', 'list', 'last']);
  });

  it('stores a repeated long string once', () => {
    const texts = Array.from({ length: 3 }, () => 'key '.repeat(100));
    expect(packWorld({ ...world, texts }).match(/(key ){100}/g)).toHaveLength(1);
    expect(repacked({ texts }).texts).toEqual(texts);
  });

  it('throws with the path of a value that is not plain data', () => {
    expect(() => repacked({ odd: [new Map()] })).toThrow('not plain data at odd.0');
  });
});
