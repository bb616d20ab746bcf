/** Tells continued typing from a new entry, so that a field knows which value a rejected entry falls back to. */

/** Whether `longer` is `shorter` with text inserted in one place. */
function hasInsertion(shorter: string, longer: string): boolean {
  let common = 0;
  while (common < shorter.length && shorter[common] === longer[common]) common++;
  return longer.length >= shorter.length && longer.endsWith(shorter.slice(common));
}

/** Whether `next` continues the entry `previous`, by an insertion or one deleted character, instead of replacing it. */
export function continuesEntry(previous: string, next: string): boolean {
  return (
    hasInsertion(previous, next) || (next.length === previous.length - 1 && hasInsertion(next, previous))
  );
}
