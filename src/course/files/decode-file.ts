/** Decodes a text file saved as UTF-8, UTF-16 or Windows-1252. */

function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}

/** Bytes 0x80 to 0x9f in Windows-1252. The decoder of Node 20 reads them as control characters. */
const WINDOWS_SYMBOLS = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/**
 * Matches UTF-8 sequences (Western letters, punctuation, byte order mark, emoji) or a single byte from 0x80 to 0x9f.
 */
const NOT_LATIN_1 = /[\xc2\xc3][\x80-\xbf]|[\xe2\xef][\x80-\xbf]{2}|\xf0[\x80-\xbf]{3}|[\x80-\x9f]/g;

/**
 * Decodes Windows-1252 but preserves UTF-8 sequences, which occur in files written by two editors or truncated within
 * a character.
 */
function decodeWindows(bytes: Uint8Array): string {
  const utf8 = new TextDecoder();
  const latin1 = new TextDecoder('utf-16le').decode(Uint16Array.from(bytes));
  return latin1.replace(NOT_LATIN_1, (found) =>
    found.length === 1
      ? WINDOWS_SYMBOLS.charAt(found.charCodeAt(0) - 0x80)
      : utf8.decode(Uint8Array.from(found, (character) => character.charCodeAt(0))),
  );
}

export function decodeFile(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: encoding === 'utf-8' }).decode(bytes);
  } catch {
    return decodeWindows(bytes);
  }
}
