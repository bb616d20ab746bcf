import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';

/** The command line's message for a file that `decodeText` refuses. */
export const NOT_TEXT = 'The file is not valid text. If it is the right file, save it as UTF-8.';

/** Decodes a file as UTF-8, or as its byte order mark says. Returns undefined if it is not valid text. */
export function decodeText(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes);
    // UTF-16 without a mark can pass for UTF-8, with a NUL beside each letter. A log may have NULs further on.
    return text.slice(0, 2).includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}
