export const FNV_OFFSET = 0x811c9dc5;

/**
 * The 32-bit FNV-1a hash of each element's first UTF-16 unit, as a signed number. `from` continues an earlier hash.
 * Stored runs are seeded with these values, so they must never change. Libraries hash UTF-8 and would give others.
 */
export function fnv1a(characters: ArrayLike<string>, from = FNV_OFFSET): number {
  let hash = from;
  for (let at = 0; at < characters.length; at++)
    hash = Math.imul(hash ^ (characters[at] ?? '').charCodeAt(0), 0x01000193);
  return hash | 0;
}
