import { editDistance } from '#shell/near-names.ts';

const LENGTH_MAX = 64;

/** Returns " Did you mean 'x'?" with the known name nearest to `word`, or an empty string if `known` is empty. */
export function suggestion(word: string, known: readonly string[]): string {
  const typed = word.slice(0, LENGTH_MAX);
  const distance = (name: string) => editDistance(typed, name) / Math.max(typed.length, name.length);
  const [nearest] = [...known].sort((one, other) => distance(one) - distance(other));
  return nearest === undefined ? '' : ` Did you mean '${nearest}'?`;
}
