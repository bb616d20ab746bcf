/** Run-length encodes a list of numbers as short text, such as `6*hdd4~1*0`. */

/** Encodes a list. `valueText` formats one value. */
export function writeRuns(values: readonly number[], valueText: (value: number) => string): string {
  const runs: { value: number; count: number }[] = [];
  for (const value of values) {
    const last = runs.at(-1);
    if (last?.value === value) last.count++;
    else runs.push({ value, count: 1 });
  }
  return runs.map(({ value, count }) => `${count}*${valueText(value)}`).join('~');
}

/**
 * Decodes a list. Returns null if the text is malformed, `read` rejects a value, or there are more than `limit`
 * values.
 */
export function readRuns(
  text: string,
  read: (valueText: string) => number | undefined,
  limit: number,
): readonly number[] | null {
  if (text === '') return [];
  const values: number[] = [];
  for (const run of text.split('~')) {
    const [, digits = '', valueText = ''] = /^(\d{1,3})\*(\w+)$/.exec(run) ?? [];
    const value = read(valueText);
    const count = Number(digits);
    if (value === undefined || count < 1 || values.length + count > limit) return null;
    values.push(...Array.from({ length: count }, () => value));
  }
  return values;
}
