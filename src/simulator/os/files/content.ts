/**
 * File content, encoded as a string. Small content is the text itself. Large content contains bulk pieces,
 * placeholders for bytes that are not stored: random data, zeros, repeated text or a `zfs send` stream.
 */
import { memoize } from '../../kernel/memoize.ts';
import { BULK_OPEN, contentFrom, type Piece, piecesOf, piecesOfBytes, rawBytes } from './content-pieces.ts';
import { isAscii, utf8Bytes, utf8Length } from './utf8.ts';

export { type Piece, piecesOf } from './content-pieces.ts';

/** Bytes [from, from + bytes) of the endless random sequence with this seed. */
export function randomContent(seed: number, from: number, bytes: number): string {
  return contentFrom([{ kind: 'random', seed, from, bytes }]);
}

export function zeroContent(bytes: number): string {
  return contentFrom([{ kind: 'zero', bytes }]);
}

/** Repeats `text`, starting at its byte `from`, to a length of `bytes`. */
export function repeatedContent(text: string, bytes: number, from = 0): string {
  if (text === '') return '';
  return contentFrom([{ kind: 'repeated', text, from: from % utf8Length(text), bytes }]);
}

/** Creates the content of one `zfs send` record: `json` describes it, and `bytes` is the real record's length. */
export function recordContent(json: string, bytes: number): string {
  return contentFrom([{ kind: 'record', json, total: bytes, from: 0, bytes }]);
}

/** Encodes literal bytes as content. */
export function contentOfBytes(bytes: Uint8Array): string {
  return contentFrom(piecesOfBytes(bytes));
}

/** Whether the content contains bulk pieces. */
export function isBulk(content: string): boolean {
  return content.includes(BULK_OPEN);
}

const countBytes = (content: string): number => piecesOf(content).reduce((sum, { bytes }) => sum + bytes, 0);

/** An image is measured many times. Shorter content is counted faster than it is hashed. */
const measureImage = memoize((content) => ({ bytes: countBytes(content) }), 100);

/** The length of the decoded content in bytes. */
export function byteLength(content: string): number {
  if (!isBulk(content)) return utf8Length(content);
  return content.length > 2 ** 14 ? measureImage(content).bytes : countBytes(content);
}

/** The part of a text between two byte positions; a character that is cut leaves raw bytes. */
function sliceText(text: string, from: number, to: number): readonly Piece[] {
  if (isAscii(text)) {
    const part = text.slice(from, to);
    return [{ kind: 'text', text: part, bytes: part.length }];
  }
  return piecesOfBytes(utf8Bytes(text).slice(from, to));
}

function slicePiece(piece: Piece, from: number, to: number): readonly Piece[] {
  const bytes = to - from;
  switch (piece.kind) {
    case 'text':
      return sliceText(piece.text, from, to);
    case 'raw':
      return piecesOfBytes(rawBytes(piece).slice(from, to));
    case 'zero':
      return [{ kind: 'zero', bytes }];
    case 'repeated':
      return [{ ...piece, from: (piece.from + from) % utf8Length(piece.text), bytes }];
    default:
      return [{ ...piece, from: piece.from + from, bytes }];
  }
}

/** Bytes [from, to) of a content. */
export function sliceContent(content: string, from: number, to = Number.POSITIVE_INFINITY): string {
  const parts: Piece[] = [];
  let at = 0;
  for (const piece of piecesOf(content)) {
    const start = Math.max(0, from - at);
    const end = Math.min(piece.bytes, to - at);
    if (end > start) parts.push(...(end - start === piece.bytes ? [piece] : slicePiece(piece, start, end)));
    at += piece.bytes;
    if (at >= to) break;
  }
  return contentFrom(parts);
}

/** Appends content. Plain text is appended without parsing the existing content, however long that is. */
export function appendContent(content: string, more: string): string {
  const isPlain = !more.startsWith(BULK_OPEN) && !more.includes('\0');
  return isPlain ? content + more : contentFrom([...piecesOf(content), ...piecesOf(more)]);
}

/** Concatenates contents. */
export function joinContent(...contents: readonly string[]): string {
  return contents.reduce(appendContent, '');
}

/** Overwrites the content with `part` from byte `at`. A gap before it is filled with zeros. */
export function overwriteContent(content: string, at: number, part: string): string {
  const length = byteLength(content);
  const before = at <= length ? sliceContent(content, 0, at) : joinContent(content, zeroContent(at - length));
  return joinContent(before, part, sliceContent(content, at + byteLength(part)));
}

/** Truncates the content, or pads it with zeros, to this length. */
export function resizeContent(content: string, bytes: number): string {
  const length = byteLength(content);
  if (bytes <= length) return sliceContent(content, 0, bytes);
  return joinContent(content, zeroContent(bytes - length));
}
