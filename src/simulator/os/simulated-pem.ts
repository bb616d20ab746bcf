/**
 * Generates dummy PEM files. They have the format and length of real ones, but their content states that they are
 * simulated.
 */

const NOTICE = 'Simulated by Quorate. This is not a key and protects nothing. ';
const LINE = 64;
const UTF8_STRING = 0x0c;
const OCTET_STRING = 0x04;
const SEQUENCE = 0x30;

/** Length of an element's content as DER writes it. */
function lengthBytes(length: number): number[] {
  if (length < 0x80) return [length];
  return length < 0x100 ? [0x81, length] : [0x82, length >>> 8, length & 0xff];
}

/** An element of DER: tag, length, content. */
function element(tag: number, content: readonly number[]): number[] {
  return [tag, ...lengthBytes(content.length), ...content];
}

/** The content length that gives a DER element of this total size. */
function contentBytes(elementBytes: number): number {
  const content = elementBytes - 4;
  return content + 3 - lengthBytes(content).length;
}

/** Pseudo-random filler bytes, generated with xorshift. */
function noise(seed: number, count: number): number[] {
  let state = seed || 1;
  const bytes: number[] = [];
  for (let at = 0; at < count; at++) {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    bytes.push((state >>> 16) & 0xff);
  }
  return bytes;
}

/**
 * Builds a PEM file of `derBytes` decoded bytes: a readable notice that includes `subject`, followed by filler from
 * `seed`. It is well-formed DER, so `base64 -d` and `openssl asn1parse` show the notice, but no program accepts it as
 * a key.
 */
export function simulatedPem(label: string, subject: string, derBytes: number, seed: number): string {
  const text = element(
    UTF8_STRING,
    [...`${NOTICE}${subject}`].map((char) => char.charCodeAt(0) & 0x7f),
  );
  const filler = element(OCTET_STRING, noise(seed, contentBytes(contentBytes(derBytes) - text.length)));
  const der = element(SEQUENCE, [...text, ...filler]);
  const base64 = btoa(String.fromCharCode(...der));
  const lines = base64.match(new RegExp(`.{1,${LINE}}`, 'g')) ?? [];
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}
