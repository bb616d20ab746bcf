import { expect, it } from 'vitest';
import { xor } from '#course/models/storage/xor.ts';

it('gives the parity of a stripe, and with it a lost block', () => {
  expect(xor(0xb2, 0x5c, 0x0f)).toBe(0xe1);
  expect(xor(0xb2, 0x0f, 0xe1)).toBe(0x5c);
});
