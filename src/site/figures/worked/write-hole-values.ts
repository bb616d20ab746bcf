/** Lesson 4.2: the example bytes for the write hole, the partial parity log (PPL) and RAID-Z's old and new stripe. */
import {
  mismatch,
  reconstructBlock,
  stripeBefore,
  stripeTorn,
  stripeTornOtherWay,
  stripeUpdated,
  xor,
} from '../../../course/models/storage/stripe.ts';
import { bits, hexByte, plain, prefixedHex, type WorkedValue } from './worked-value.ts';

const [d1, d2, d3] = stripeBefore.data;
const { parity: p } = stripeBefore;
const [d1New] = stripeUpdated.data;
/** A separate byte for the hex-to-decimal example, so that the text does not give away a question's answer. */
const SAMPLE = 0x2a;

/**
 * Returns a byte in three notations: `<name>` (hex with prefix), `<name>.bits` and `<name>.byte` (plain hex, as in
 * the RAID-Z table).
 */
function block(name: string, byte: number): Record<string, WorkedValue> {
  return { [name]: prefixedHex(byte), [`${name}.bits`]: bits(byte), [`${name}.byte`]: hexByte(byte) };
}

export const writeHoleValues = {
  ...block('d1', d1),
  ...block('d2', d2),
  ...block('d3', d3),
  ...block('p', p),
  'd1-new': prefixedHex(d1New),
  'd1-new.byte': hexByte(d1New),
  'p-new': prefixedHex(stripeUpdated.parity),
  'p-new.byte': hexByte(stripeUpdated.parity),
  'd1-rebuilt': prefixedHex(reconstructBlock(stripeTorn, 0)),
  'd2-rebuilt': prefixedHex(reconstructBlock(stripeTorn, 1)),
  'd3-rebuilt': prefixedHex(reconstructBlock(stripeTorn, 2)),
  'd2-other-order': prefixedHex(reconstructBlock(stripeTornOtherWay, 1)),
  difference: prefixedHex(mismatch(stripeTorn)),
  ppl: prefixedHex(xor(d2, d3)),
  sample: prefixedHex(SAMPLE),
  'sample.decimal': plain(SAMPLE, 0),
};
