/**
 * Encodes file content as a string of pieces. Text is stored literally; bulk data, such as zeros or random bytes, is
 * a short description between two private-use marker characters. Content of any size is thus an ordinary string that
 * passes through pipes, variables and copies.
 */

import { bytesToHex } from '@noble/hashes/utils.js';
import { memoize } from '../../kernel/memoize.ts';
import { decodeUtf8, utf8Bytes, utf8Length } from './utf8.ts';

/** The marker characters that open and close the description of a bulk piece. */
export const BULK_OPEN = '\u{10F0A0}';
export const BULK_CLOSE = '\u{10F0A1}';

/** A run of content of one kind. `bytes` is its length. */
export type Piece =
  | { readonly kind: 'text'; readonly text: string; readonly bytes: number }
  /** Bytes that are not valid UTF-8, such as half a character, in hexadecimal. */
  | { readonly kind: 'raw'; readonly hex: string; readonly bytes: number }
  /** Bytes [from, from + bytes) of the endless random sequence with this seed. */
  | { readonly kind: 'random'; readonly seed: number; readonly from: number; readonly bytes: number }
  | { readonly kind: 'zero'; readonly bytes: number }
  /** Repetitions of `text`, starting at its byte offset `from`. */
  | { readonly kind: 'repeated'; readonly text: string; readonly from: number; readonly bytes: number }
  /**
   * Bytes [from, from + bytes) of a record in a `zfs send` stream. `json` describes the record, which is `total`
   * bytes long. Only a complete record can be interpreted.
   */
  | {
      readonly kind: 'record';
      readonly json: string;
      readonly total: number;
      readonly from: number;
      readonly bytes: number;
    };

export type PieceOf<K extends Piece['kind']> = Extract<Piece, { readonly kind: K }>;

/** The minimum length of a `zero` piece. Shorter runs of zeros are stored as text. */
const ZEROS_MIN = 32;

/** Escapes the marker characters. That is safe because in JSON they can only occur inside strings. */
function withoutMarks(json: string): string {
  return json
    .replaceAll(BULK_OPEN, '\\udbfc\\udca0')
    .replaceAll(BULK_CLOSE, '\\udbfc\\udca1')
    .replaceAll('\n', ' ');
}

function bulk(letter: string, numbers: readonly number[], rest = ''): string {
  return `${BULK_OPEN}${letter}${numbers.join(':')};${rest}${BULK_CLOSE}`;
}

function encodePiece(piece: Piece): string {
  switch (piece.kind) {
    case 'text':
      return piece.text;
    case 'raw':
      return bulk('b', [piece.bytes], piece.hex);
    case 'random':
      return bulk('r', [piece.seed, piece.from, piece.bytes]);
    case 'zero':
      return bulk('z', [piece.bytes]);
    case 'repeated':
      return bulk('t', [piece.from, piece.bytes], withoutMarks(JSON.stringify(piece.text)));
    case 'record':
      return bulk('s', [piece.total, piece.from, piece.bytes], withoutMarks(piece.json));
  }
}

const HEAD = /^([brzts])(\d{1,15})(?::(\d{1,15}))?(?::(\d{1,15}))?(?::\d{1,15})*;/;

function readText(json: string): string | undefined {
  try {
    const value: unknown = JSON.parse(json);
    return typeof value === 'string' && value !== '' ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Parses the description between two markers; undefined if it is malformed. */
function readPiece(inside: string): Piece | undefined {
  const match = HEAD.exec(inside);
  if (!match) return undefined;
  const a = Number(match[2]);
  const b = Number(match[3] ?? 0);
  const c = Number(match[4] ?? 0);
  const rest = inside.slice(match[0].length);
  switch (match[1]) {
    case 'b':
      return /^([0-9a-f]{2})*$/.test(rest) && rest.length === 2 * a
        ? { kind: 'raw', hex: rest, bytes: a }
        : undefined;
    case 'r':
      return { kind: 'random', seed: a, from: b, bytes: c };
    case 'z':
      return { kind: 'zero', bytes: a };
    case 't': {
      const text = readText(rest);
      return text === undefined
        ? undefined
        : { kind: 'repeated', text, from: a % utf8Length(text), bytes: b };
    }
    default:
      return { kind: 'record', json: rest, total: a, from: b, bytes: c };
  }
}

function textPiece(text: string): Piece[] {
  return text === '' ? [] : [{ kind: 'text', text, bytes: utf8Length(text) }];
}

function splitContent(content: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let [at, open] = [0, content.indexOf(BULK_OPEN)];
  while (open >= 0) {
    const close = content.indexOf(BULK_CLOSE, open);
    if (close < 0) break;
    const piece = readPiece(content.slice(open + BULK_OPEN.length, close));
    if (piece) {
      pieces.push(...textPiece(content.slice(at, open)));
      if (piece.bytes > 0) pieces.push(piece);
      at = close + BULK_CLOSE.length;
    }
    open = content.indexOf(BULK_OPEN, piece ? at : open + BULK_OPEN.length);
  }
  return [...pieces, ...textPiece(content.slice(at))];
}

/** Each write to a file or volume splits the same few contents many times. Long ones would hold on to much memory. */
const splitShortContent = memoize(splitContent);
const CACHED_LENGTH_MAX = 4096;

/** Splits content into its pieces. Stray markers are treated as text. */
export function piecesOf(content: string): readonly Piece[] {
  return content.length > CACHED_LENGTH_MAX ? splitContent(content) : splitShortContent(content);
}

export function rawBytes({ hex }: PieceOf<'raw'>): Uint8Array {
  return Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
}

/** Converts bytes to text pieces, with raw pieces for invalid UTF-8. */
export function piecesOfBytes(bytes: Uint8Array): readonly Piece[] {
  return decodeUtf8(bytes).flatMap((part): Piece[] =>
    'text' in part
      ? textPiece(part.text)
      : [{ kind: 'raw', hex: bytesToHex(part.raw), bytes: part.raw.length }],
  );
}

/** Expands a `repeated` piece into bytes. */
export function repeatedBytes({ text, from, bytes }: PieceOf<'repeated'>): Uint8Array {
  const period = utf8Bytes(text);
  const repeated = new Uint8Array(bytes);
  let at = from % period.length;
  for (let index = 0; index < bytes; index++) {
    repeated[index] = period[at] ?? 0;
    at = at + 1 === period.length ? 0 : at + 1;
  }
  return repeated;
}

/** The canonical form of a piece: short runs of zeros become text, and long runs within text become `zero` pieces. */
function canonical(piece: Piece): readonly Piece[] {
  if (piece.kind === 'zero' && piece.bytes < ZEROS_MIN) return textPiece('\0'.repeat(piece.bytes));
  if (piece.kind !== 'text' || !piece.text.includes('\0')) return [piece];
  return piece.text
    .split(new RegExp(`(\\0{${ZEROS_MIN},})`))
    .flatMap((part, index): Piece[] =>
      index % 2 === 1 ? [{ kind: 'zero', bytes: part.length }] : textPiece(part),
    );
}

/** Merges two adjacent pieces; undefined if they cannot be merged. */
function mergePieces(a: Piece, b: Piece): readonly Piece[] | undefined {
  const bytes = a.bytes + b.bytes;
  if (a.kind === 'text' && b.kind === 'text')
    return canonical({ kind: 'text', text: a.text + b.text, bytes });
  if (a.kind === 'raw' && b.kind === 'raw')
    return piecesOfBytes(Uint8Array.of(...rawBytes(a), ...rawBytes(b)));
  if (a.kind === 'zero' && b.kind === 'zero') return [{ kind: 'zero', bytes }];
  if (a.kind === 'zero' && b.kind === 'text') {
    const more = /^\0*/.exec(b.text)?.[0].length ?? 0;
    return more === 0
      ? undefined
      : [{ kind: 'zero', bytes: a.bytes + more }, ...textPiece(b.text.slice(more))];
  }
  if (a.kind === 'text' && b.kind === 'zero') {
    let end = a.text.length;
    while (a.text[end - 1] === '\0') end--;
    const more = a.text.length - end;
    const text = a.text.slice(0, end);
    return more === 0 ? undefined : [...textPiece(text), { kind: 'zero', bytes: b.bytes + more }];
  }
  if (a.kind === 'random' && b.kind === 'random')
    return a.seed === b.seed && a.from + a.bytes === b.from ? [{ ...a, bytes }] : undefined;
  if (a.kind === 'record' && b.kind === 'record') {
    const isContiguous = a.json === b.json && a.total === b.total && a.from + a.bytes === b.from;
    return isContiguous ? [{ ...a, bytes }] : undefined;
  }
  if (a.kind === 'repeated' && b.kind === 'repeated') {
    const isContiguous = a.text === b.text && (a.from + a.bytes - b.from) % utf8Length(a.text) === 0;
    return isContiguous ? [{ ...a, bytes }] : undefined;
  }
  return undefined;
}

function append(pieces: Piece[], piece: Piece): void {
  if (piece.bytes === 0) return;
  const last = pieces.at(-1);
  const both = last && mergePieces(last, piece);
  if (!both) {
    pieces.push(piece);
    return;
  }
  pieces.pop();
  for (const part of both) append(pieces, part);
}

/** Encodes pieces as a content string. Adjacent pieces are merged, so that equal content gives equal strings. */
export function contentFrom(pieces: readonly Piece[]): string {
  const list: Piece[] = [];
  for (const piece of pieces) for (const part of canonical(piece)) append(list, part);
  return list.map(encodePiece).join('');
}
