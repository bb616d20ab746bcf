/** Notes as the Proxmox VE tools keep them on one line (`encode_text` and `decode_text` of PVE::Tools). */
import { decodeUtf8 } from './utf8.ts';

/** Writes everything but plain characters as the bytes of UTF-8: `%C3%BC`. A colon would look like a setting. */
export function encodeText(text: string): string {
  return text.replace(/[^ -9;-~]/gu, encodeURIComponent);
}

/** Reads it again. A percent sign without two digits behind it is one, and what is no UTF-8 becomes `�`. */
export function decodeText(text: string): string {
  return text.replace(/(?:%[0-9a-f]{2})+/gi, (run) => {
    const bytes = Uint8Array.from(run.slice(1).split('%'), (digits) => Number.parseInt(digits, 16));
    return decodeUtf8(bytes)
      .map((char) => ('text' in char ? char.text : '�'))
      .join('');
  });
}
