/** Sanitises and compares names and titles from untrusted files. */

/** Unicode bidirectional controls, which would reverse or reorder the text around them. */
const DIRECTION_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;

const REPLACEMENT_CHARACTER = '\ufffd';

/** Removes direction controls and normalises the text. Returns U+FFFD if nothing visible remains. */
export function plainText(text: string): string {
  const plain = text.replace(DIRECTION_CONTROLS, '').normalize('NFC');
  return /[^\s\p{C}]/u.test(plain) ? plain : REPLACEMENT_CHARACTER;
}

/**
 * Returns a comparison key that is equal for names that differ only in case, spaces, invisible characters or Unicode
 * form.
 */
export function nameKey(name: string): string {
  // Upper case comes last, because it makes "ß" and "ss" equal.
  return name
    .replace(/[\s\p{Cf}]/gu, '')
    .normalize('NFKD')
    .toLowerCase()
    .toUpperCase();
}
