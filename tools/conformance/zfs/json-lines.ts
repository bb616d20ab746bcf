/** Flattens the JSON output (`-j`) of `zfs` and `zpool` into one line per value: its path, then the value. */
/** Suffix that marks a command whose output was flattened. */
export const AS_JSON = ' as JSON';

const LARGE_INTEGER = /(?<=:)\d{16,20}(?=[,}])/g;

function flatten(path: string, value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [`${path} ${JSON.stringify(value)}`];
  const entries = Object.entries(value);
  return entries.length === 0
    ? [`${path} {}`]
    : entries.flatMap(([key, child]) => flatten(`${path}.${key.replaceAll(/\s/g, '_')}`, child));
}

/**
 * Flattens JSON output into lines. Returns undefined unless it is compact single-line JSON, as `zfs` and `zpool`
 * print it.
 */
export function jsonLines(text: string): string | undefined {
  if (!text.startsWith('{')) return undefined;
  const withQuotedIntegers = text.replace(LARGE_INTEGER, '"$&"');
  try {
    const value: unknown = JSON.parse(withQuotedIntegers);
    return `${JSON.stringify(value)}\n` === withQuotedIntegers
      ? `${flatten('', value).join('\n')}\n`
      : undefined;
  } catch {
    return undefined;
  }
}
