/** A short hash of a state. Equal states have the same hash; collisions are negligible. */

/** JSON replacer that sorts keys, because inputs decoded from a link have a different key order than typed ones. */
function sortKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns a 53-bit hash of the state's JSON as at most 11 letters and digits. It is the same in every browser. */
export function fingerprintOf(state: unknown): string {
  const text = JSON.stringify(state, sortKeys);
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
