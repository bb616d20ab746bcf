/** A short name for a state: equal states have the same one, and others practically never. */

/** Objects with their keys in one order: an input that was read from a link has them in another one than a typed one. */
function sorted(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** 53 bits of the state's JSON, in 11 letters and digits at most. Every browser gives the same. */
export function fingerprintOf(state: unknown): string {
  const text = JSON.stringify(state, sorted);
  let one = 0x2545f491;
  let two = 0x9e3779b9;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    one = Math.imul(one ^ code, 0x85ebca6b);
    two = Math.imul(two ^ code, 0xc2b2ae35);
    one ^= two >>> 13;
  }
  one = Math.imul(one ^ (one >>> 16), 0x2c1b3c6d) ^ (two >>> 15);
  return ((two >>> 11) * 2 ** 32 + (one >>> 0)).toString(36);
}
