/** UTF-8 for file content. The decoder is our own, because `TextDecoder` cannot keep invalid bytes. */

const ASCII = /^[\0-\x7f]*$/;

/** Whether the text is pure ASCII. This is a fast path for long logs, whose bytes then need no counting. */
export function isAscii(text: string): boolean {
  return ASCII.test(text);
}

/** Length of a text in UTF-8. */
export function utf8Length(text: string): number {
  if (isAscii(text)) return text.length;
  let bytes = 0;
  for (const char of text) {
    const code = char.codePointAt(0) ?? 0;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  }
  return bytes;
}

/** Encodes a text as UTF-8. */
export const utf8Bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** The length of the sequence that starts with this byte; 0 if it is not a valid lead byte. */
function sequenceLength(first: number): number {
  if (first < 0x80) return 1;
  if (first < 0xc2) return 0;
  return first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
}

/** By sequence length: the smallest valid code point, and the mask for the lead byte's payload bits. */
const MIN_CODE_POINT = [0, 0, 0x80, 0x800, 0x10000] as const;
const FIRST_BITS = [0, 0x7f, 0x1f, 0x0f, 0x07] as const;

/** Decodes the character at an offset; undefined if the bytes are invalid. */
function charAt(
  bytes: Uint8Array,
  at: number,
): { readonly char: string; readonly length: number } | undefined {
  const first = bytes[at] ?? 0;
  const length = sequenceLength(first);
  if (length === 0 || at + length > bytes.length) return undefined;
  let code = first & (FIRST_BITS[length] ?? 0);
  for (let i = 1; i < length; i++) {
    const byte = bytes[at + i] ?? 0;
    if ((byte & 0xc0) !== 0x80) return undefined;
    code = (code << 6) | (byte & 0x3f);
  }
  const isChar =
    code >= (MIN_CODE_POINT[length] ?? 0) && code <= 0x10ffff && (code < 0xd800 || code >= 0xe000);
  return isChar ? { char: String.fromCodePoint(code), length } : undefined;
}

/** A run of decoded text or of invalid bytes. */
export type Decoded = { readonly text: string } | { readonly raw: Uint8Array };

/** Decodes bytes into alternating runs of text and invalid bytes. */
export function decodeUtf8(bytes: Uint8Array): readonly Decoded[] {
  const parts: Decoded[] = [];
  let text = '';
  let rawFrom = 0;
  let at = 0;
  while (at < bytes.length) {
    const found = charAt(bytes, at);
    if (found && rawFrom < at && text === '') parts.push({ raw: bytes.slice(rawFrom, at) });
    if (!found && text !== '') {
      parts.push({ text });
      text = '';
    }
    if (found) {
      text += found.char;
      rawFrom = at + found.length;
    }
    at += found?.length ?? 1;
  }
  if (text !== '') parts.push({ text });
  else if (rawFrom < bytes.length) parts.push({ raw: bytes.slice(rawFrom) });
  return parts;
}
