const LENGTH_MAX = 64;

function editDistance(one: string, other: string): number {
  let above = Array.from({ length: other.length + 1 }, (_, index) => index);
  for (const [row, letter] of [...one].entries()) {
    const current = [row + 1];
    for (let column = 0; column < other.length; column++) {
      const replaced = (above[column] ?? 0) + Number(letter !== other[column]);
      current.push(Math.min(replaced, (above[column + 1] ?? 0) + 1, (current[column] ?? 0) + 1));
    }
    above = current;
  }
  return above.at(-1) ?? 0;
}

/** Returns " Did you mean 'x'?" with the known name nearest to `word`, or an empty string if `known` is empty. */
export function suggestion(word: string, known: readonly string[]): string {
  const typed = word.slice(0, LENGTH_MAX).toLowerCase();
  const distance = (name: string) =>
    editDistance(typed, name.toLowerCase()) / Math.max(typed.length, name.length);
  const [nearest] = [...known].sort((one, other) => distance(one) - distance(other));
  return nearest === undefined ? '' : ` Did you mean '${nearest}'?`;
}
