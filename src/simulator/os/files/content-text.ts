/** Text operations on encoded file content (see `content-pieces.ts`), for terminals and line-oriented programs. */

import { isBulk, sliceContent } from './content.ts';
import { bytesOf } from './content-bytes.ts';
import { BULK_CLOSE, BULK_OPEN, contentFrom, type Piece, piecesOf } from './content-pieces.ts';
import { decodeUtf8, utf8Length } from './utf8.ts';

const REPLACEMENT = '\uFFFD';
const MARKS = new RegExp(`[${BULK_OPEN}${BULK_CLOSE}]`, 'gu');

/**
 * The maximum number of bytes that a terminal shows of binary data and of repeated text. Repeated text is cut at the
 * start, which would have scrolled away.
 */
const [SHOWN_BYTES, SHOWN_REPEATED] = [32, 65_536] as const;

function printablePiece(piece: Piece): string {
  switch (piece.kind) {
    case 'text':
      return piece.text.replace(MARKS, REPLACEMENT);
    case 'zero':
      return '';
    case 'repeated':
      return characters(sliceContent(contentFrom([piece]), Math.max(0, piece.bytes - SHOWN_REPEATED)));
    default:
      return REPLACEMENT.repeat(Math.min(SHOWN_BYTES, piece.bytes));
  }
}

/** The content as a terminal shows it. Binary data appears as a few replacement characters. */
export function printableText(content: string): string {
  return content.search(MARKS) >= 0 ? piecesOf(content).map(printablePiece).join('') : content;
}

/** Decodes content as UTF-8, with a replacement character for each invalid byte. */
function characters(content: string): string {
  return decodeUtf8(bytesOf(content))
    .map((part) => ('text' in part ? part.text : REPLACEMENT.repeat(part.raw.length)))
    .join('');
}

/** The largest piece of each kind, in bytes, that is expanded to characters. Larger ones stay encoded. */
const EXPANDED_MAX: Readonly<Record<Piece['kind'], number>> = {
  text: 0,
  raw: 2 ** 20,
  random: 2 ** 20,
  zero: 2 ** 24,
  repeated: 2 ** 24,
  record: 0,
};

/** Expands the content's pieces to characters, except those too large for a browser tab. */
export function expandContent(content: string): string {
  if (!isBulk(content)) return content;
  return piecesOf(content)
    .map((piece) => {
      const own = contentFrom([piece]);
      return piece.bytes <= EXPANDED_MAX[piece.kind] ? characters(own) : own;
    })
    .join('');
}

const LINE_FEED = 10;
/** The chunk size for scanning, in bytes. */
const STEP = 4096;

/** Byte position of the first line feed of a piece; undefined when it has none. */
function lineFeedIn(piece: Piece): number | undefined {
  if (piece.kind === 'zero' || piece.kind === 'raw') return undefined;
  if (piece.kind === 'text') {
    const index = piece.text.indexOf('\n');
    return index < 0 ? undefined : utf8Length(piece.text.slice(0, index));
  }
  const end = piece.kind === 'repeated' ? Math.min(piece.bytes, utf8Length(piece.text)) : piece.bytes;
  const own = contentFrom([piece]);
  for (let at = 0; at < end; at += STEP) {
    const index = bytesOf(own, at, Math.min(end, at + STEP)).indexOf(LINE_FEED);
    if (index >= 0) return at + index;
  }
  return undefined;
}

/** The byte position of the first line feed; undefined if there is none. */
function firstLineFeed(content: string): number | undefined {
  let at = 0;
  for (const piece of piecesOf(content)) {
    const found = lineFeedIn(piece);
    if (found !== undefined) return at + found;
    at += piece.bytes;
  }
  return undefined;
}

/** Whether the content has a line feed. Piece descriptions never contain a literal one. */
export function hasLineFeed(content: string): boolean {
  return content.includes('\n') || (isBulk(content) && firstLineFeed(content) !== undefined);
}

/** Splits content into its first line, expanded and without the line feed, and the rest. */
export function splitFirstLine(content: string): { readonly line: string; readonly rest: string } {
  const index = content.indexOf('\n');
  const line = index < 0 ? content : content.slice(0, index);
  if (!isBulk(line)) return { line, rest: index < 0 ? '' : content.slice(index + 1) };
  const end = firstLineFeed(content);
  if (end === undefined) return { line: expandContent(content), rest: '' };
  return { line: expandContent(sliceContent(content, 0, end)), rest: sliceContent(content, end + 1) };
}

/** Line feeds in random data are counted up to this length. Beyond it, one in 256 bytes is assumed. */
const SEARCHED_MAX = 2 ** 20;

function countIn(piece: Piece): number {
  return bytesOf(contentFrom([piece])).filter((byte) => byte === LINE_FEED).length;
}

function lineFeeds(piece: Piece): number {
  if (piece.kind === 'zero') return 0;
  if (piece.kind === 'text') return piece.text.split('\n').length - 1;
  if (piece.kind === 'repeated') {
    const period = utf8Length(piece.text);
    const whole = Math.floor(piece.bytes / period);
    return whole * countIn({ ...piece, bytes: period }) + countIn({ ...piece, bytes: piece.bytes % period });
  }
  return piece.bytes > SEARCHED_MAX ? Math.floor(piece.bytes / 256) : countIn(piece);
}

/** Counts the line feeds. */
export function countLines(content: string): number {
  return piecesOf(content).reduce((sum, piece) => sum + lineFeeds(piece), 0);
}

/** Counts the whitespace-separated words in a text. */
function wordsIn(text: string): number {
  let words = 0;
  let isInside = false;
  for (let index = 0; index < text.length; index++) {
    const isBlank = /\s/.test(text.charAt(index));
    if (!isBlank && !isInside) words++;
    isInside = !isBlank;
  }
  return words;
}

const WORDS_PER_RANDOM_BYTE = (6 / 256) * (250 / 256);

/** Counts the words. For bulk pieces the number is an estimate. */
export function countWords(content: string): number {
  return piecesOf(content).reduce((sum, piece) => {
    if (piece.kind === 'text') return sum + wordsIn(piece.text);
    if (piece.kind === 'zero' || piece.kind === 'raw') return sum + 1;
    if (piece.kind === 'repeated')
      return sum + Math.ceil((wordsIn(piece.text) * piece.bytes) / utf8Length(piece.text));
    return sum + Math.ceil(piece.bytes * WORDS_PER_RANDOM_BYTE);
  }, 0);
}

/** The length of a piece up to and including its `count`th line feed, or its full length if it has fewer. */
function lineEndIn(piece: Piece, count: number): number {
  const period = piece.kind === 'repeated' ? utf8Length(piece.text) : piece.bytes;
  const inPeriod = piece.kind === 'repeated' ? countIn({ ...piece, bytes: period }) : 0;
  const skipped = inPeriod === 0 ? 0 : Math.floor((count - 1) / inPeriod);
  const own = contentFrom([piece]);
  let left = count - skipped * inPeriod;
  for (let at = skipped * period; at < piece.bytes; at += STEP) {
    for (const [index, byte] of bytesOf(own, at, at + STEP).entries()) {
      if (byte === LINE_FEED) left--;
      if (left === 0) return at + index + 1;
    }
  }
  return piece.bytes;
}

/** Bytes of the first `count` lines. */
function linesLength(content: string, count: number): number {
  let [at, left] = [0, count];
  for (const piece of piecesOf(content)) {
    const lines = lineFeeds(piece);
    if (lines >= left) return at + (left === 0 ? 0 : lineEndIn(piece, left));
    left -= lines;
    at += piece.bytes;
  }
  return at;
}

/** Splits content into the first `count` lines, with their line feeds, and the rest. */
export function splitLines(
  content: string,
  count: number,
): { readonly first: string; readonly rest: string } {
  const end = linesLength(content, count);
  return { first: sliceContent(content, 0, end), rest: sliceContent(content, end) };
}
