import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  mismatch,
  rebuildStripe,
  reconstructBlock,
  type Stripe,
  stripeBefore,
  stripeTorn,
  stripeTornOtherWay,
  stripeUpdated,
  xor,
} from '../../../../../src/course/models/storage/stripe.ts';

const byte = fc.integer({ min: 0, max: 255 });
const data = fc.tuple(byte, byte, byte);
const lost = fc.integer({ min: 0, max: 2 });

describe('a stripe with parity', () => {
  it('reconstructs any lost block', () => {
    fc.assert(
      fc.property(data, lost, (blocks, at) => {
        const stripe: Stripe = { data: blocks, parity: xor(...blocks) };
        expect(reconstructBlock(stripe, at)).toBe(blocks[at]);
        expect(rebuildStripe(stripe, at)).toEqual(stripe);
      }),
    );
  });

  it('is consistent after a rebuild, whatever its parity was', () => {
    fc.assert(
      fc.property(data, byte, lost, (blocks, parity, at) => {
        expect(mismatch(rebuildStripe({ data: blocks, parity }, at))).toBe(0);
      }),
    );
  });
});

describe('the write hole of lesson 4.2', () => {
  it('leaves the updated and the old stripe consistent, and both torn ones not', () => {
    expect([stripeBefore, stripeUpdated].map(mismatch)).toEqual([0, 0]);
    expect([stripeTorn, stripeTornOtherWay].map(mismatch)).toEqual([0x88, 0x88]);
  });

  it('reconstructs 0x5C as 0xD4, whether only the data or only the parity was written', () => {
    expect(stripeBefore).toEqual({ data: [0xb2, 0x5c, 0x0f], parity: 0xe1 });
    expect(stripeUpdated.parity).toBe(0x69);
    expect(reconstructBlock(stripeTorn, 1)).toBe(0xd4);
    expect(reconstructBlock(stripeTornOtherWay, 1)).toBe(0xd4);
    expect(reconstructBlock(stripeTorn, 2)).toBe(0x87);
    expect(reconstructBlock(stripeTorn, 0)).toBe(0xb2);
  });
});
