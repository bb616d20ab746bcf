/** Compresses texts for links with an arithmetic coder driven by `ContextModel`. */
import { ContextModel } from './context-model.ts';

const RANGE_SIZE = 2 ** 32;
/** The byte that marks the end of a text, which therefore must not contain it. */
const END = 0;
/** Clamps probabilities: more certainty would save almost nothing, and a wrong prediction would cost many bits. */
const CHANCE_MIN = 1 / 65_536;

const PIECE_BYTES = 1000;

interface Piece {
  readonly text: string;
  /** Length of `text` in UTF-8. */
  readonly bytes: number;
}

/** Copying a model is much faster than training one. It takes 10 MB, so the garbage collector may drop it. */
let latest: { readonly dictionary: string; readonly model: WeakRef<ContextModel> } | undefined;

/** Creates a model trained on the dictionary. */
function trainedModel(dictionary: string): ContextModel {
  const known = latest?.dictionary === dictionary ? latest.model.deref() : undefined;
  if (known) return known.copy();
  const model = new ContextModel();
  for (const byte of new TextEncoder().encode(dictionary)) {
    for (let bitIndex = 7; bitIndex >= 0; bitIndex--) {
      model.predict();
      model.learn(bitOf(byte, bitIndex));
    }
  }
  latest = { dictionary, model: new WeakRef(model) };
  return model.copy();
}

function bitOf(byte: number, bitIndex: number): 0 | 1 {
  return (byte >> bitIndex) & 1 ? 1 : 0;
}

/** Splits the interval from `low` to `high`. Returns the last value of the part that encodes a 1. */
function split(model: ContextModel, low: number, high: number): number {
  const chance = Math.min(1 - CHANCE_MIN, Math.max(CHANCE_MIN, model.predict()));
  return low + Math.floor((high - low) * chance);
}

/** Compresses a text, which must not contain NUL. `dictionary` is a typical text; decoding needs the same one. */
export function packText(text: string, dictionary: string): Uint8Array {
  const model = trainedModel(dictionary);
  const packed: number[] = [];
  let low = 0;
  let high = RANGE_SIZE - 1;
  for (const byte of [...new TextEncoder().encode(text), END]) {
    for (let bitIndex = 7; bitIndex >= 0; bitIndex--) {
      const bit = bitOf(byte, bitIndex);
      const middle = split(model, low, high);
      if (bit) high = middle;
      else low = middle + 1;
      model.learn(bit);
      while (low >>> 24 === high >>> 24) {
        packed.push(high >>> 24);
        low = (low << 8) >>> 0;
        high = ((high << 8) | 255) >>> 0;
      }
    }
  }
  return Uint8Array.from([...packed, ...lastBytes(low, high)]);
}

/** The fewest bytes that fall within the interval when padded with zeros. */
function lastBytes(low: number, high: number): readonly number[] {
  for (const count of [0, 1, 2, 3]) {
    const unit = 256 ** (4 - count);
    const value = Math.ceil(low / unit) * unit;
    if (value <= high) return [24, 16, 8].slice(0, count).map((shift) => (value >>> shift) & 255);
  }
  return [24, 16, 8, 0].map((shift) => (low >>> shift) & 255);
}

/**
 * Decodes the output of `packText` in pieces, with the same `dictionary`. A few bytes can expand to megabytes, so the
 * caller must set a limit.
 * @throws if the text has no end marker or is not UTF-8.
 */
export function* unpackPieces(packed: Uint8Array, dictionary: string): Generator<Piece, void, void> {
  const model = trainedModel(dictionary);
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const bytes: number[] = [];
  let at = 0;
  let low = 0;
  let high = RANGE_SIZE - 1;
  let value = 0;
  const shift = () => {
    value = ((value << 8) | (packed[at++] ?? 0)) >>> 0;
  };
  for (let count = 0; count < 4; count++) shift();
  while (at < packed.length + 8) {
    let byte = 0;
    for (let bitIndex = 7; bitIndex >= 0; bitIndex--) {
      const middle = split(model, low, high);
      const bit = value <= middle ? 1 : 0;
      if (bit) high = middle;
      else low = middle + 1;
      model.learn(bit);
      byte = byte * 2 + bit;
      while (low >>> 24 === high >>> 24) {
        low = (low << 8) >>> 0;
        high = ((high << 8) | 255) >>> 0;
        shift();
      }
    }
    if (byte !== END && bytes.push(byte) < PIECE_BYTES) continue;
    const piece = Uint8Array.from(bytes.splice(0));
    const text = decoder.decode(piece, { stream: byte !== END });
    yield { text, bytes: piece.length };
    if (byte === END) return;
  }
  throw new RangeError('The text has no end.');
}
