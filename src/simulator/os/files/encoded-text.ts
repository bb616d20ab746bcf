/** Encodes free text, such as descriptions, on a single line (`encode_text` and `decode_text` of PVE::Tools). */
import { decodeUtf8 } from './utf8.ts';

/**
 * Percent-encodes everything but printable ASCII, as in `%C3%BC`. Colons are encoded too, since they would look like
 * a setting.
 */
export function encodeText(text: string): string {
  return text.replace(/[^ -9;-~]/gu, encodeURIComponent);
}

/** Reverses `encodeText`. A percent sign without two hex digits is kept, and invalid UTF-8 becomes `�`. */
export function decodeText(text: string): string {
  return text.replace(/(?:%[0-9a-f]{2})+/gi, (run) => {
    const bytes = Uint8Array.from(run.slice(1).split('%'), (digits) => Number.parseInt(digits, 16));
    return decodeUtf8(bytes)
      .map((char) => ('text' in char ? char.text : '�'))
      .join('');
  });
}
