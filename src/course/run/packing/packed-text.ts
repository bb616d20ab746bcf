/** Short texts for links: an arithmetic coder that writes down only what the guesser did not expect. */
import { Guesser } from './guesser.ts';

const WHOLE = 2 ** 32;
/** Ends the text. Texts may not contain it. */
const END = 0;
/** Surer than this, a guess costs nothing worth mentioning; being wrong would cost a lot. */
const CHANCE_MIN = 1 / 65_536;

const PIECE_BYTES = 1000;

interface Piece {
  readonly text: string;
  /** Length of `text` in UTF-8. */
  readonly bytes: number;
}

/** A guesser that has read `known` and expects more of the same. */
function readerOf(known: string): Guesser {
  const guesser = new Guesser();
  for (const byte of new TextEncoder().encode(known)) {
    for (let place = 7; place >= 0; place--) {
      guesser.guess();
      guesser.learn(bitOf(byte, place));
    }
  }
  return guesser;
}

function bitOf(byte: number, place: number): 0 | 1 {
  return (byte >> place) & 1 ? 1 : 0;
}

/** The part of the present span, from `low` to `high`, that belongs to a 1: its last number. */
function split(guesser: Guesser, low: number, high: number): number {
  const chance = Math.min(1 - CHANCE_MIN, Math.max(CHANCE_MIN, guesser.guess()));
  return low + Math.floor((high - low) * chance);
}

/** A text without NUL as bytes. `known`: what such texts usually say; the same is needed to read it again. */
export function packText(text: string, known: string): Uint8Array {
  const guesser = readerOf(known);
  const packed: number[] = [];
  let low = 0;
  let high = WHOLE - 1;
  for (const byte of [...new TextEncoder().encode(text), END]) {
    for (let place = 7; place >= 0; place--) {
      const bit = bitOf(byte, place);
      const middle = split(guesser, low, high);
      if (bit) high = middle;
      else low = middle + 1;
      guesser.learn(bit);
      while (low >>> 24 === high >>> 24) {
        packed.push(high >>> 24);
        low = (low << 8) >>> 0;
        high = ((high << 8) | 255) >>> 0;
      }
    }
  }
  return Uint8Array.from([...packed, ...lastBytes(low, high)]);
}

/** The fewest bytes that, with zeros behind them, lie in the span. */
function lastBytes(low: number, high: number): readonly number[] {
  for (const count of [0, 1, 2, 3]) {
    const unit = 256 ** (4 - count);
    const value = Math.ceil(low / unit) * unit;
    if (value <= high) return [24, 16, 8].slice(0, count).map((shift) => (value >>> shift) & 255);
  }
  return [24, 16, 8, 0].map((shift) => (low >>> shift) & 255);
}

/**
 * Reads what `packText` wrote, with the same `known`, in pieces. A few bytes can hold megabytes, so the caller sets a limit.
 * @throws when the text has no end or is not UTF-8.
 */
export function* unpackPieces(packed: Uint8Array, known: string): Generator<Piece, void, void> {
  const guesser = readerOf(known);
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const bytes: number[] = [];
  let at = 0;
  let low = 0;
  let high = WHOLE - 1;
  let value = 0;
  const shift = () => {
    value = ((value << 8) | (packed[at++] ?? 0)) >>> 0;
  };
  for (let count = 0; count < 4; count++) shift();
  while (at < packed.length + 8) {
    let byte = 0;
    for (let place = 7; place >= 0; place--) {
      const middle = split(guesser, low, high);
      const bit = value <= middle ? 1 : 0;
      if (bit) high = middle;
      else low = middle + 1;
      guesser.learn(bit);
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
