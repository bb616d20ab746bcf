/**
 * Normalises the version counters of pmxcfs, so that real and simulated output can be compared. Each process counts
 * changes since its start, and the initial count depends on which node was a few milliseconds faster. Counters are
 * therefore compared relative to the first value that the same process printed.
 */

const COUNTERS = [
  { name: 'members', pattern: /(?<="nodename": "[^"]+",\n"version": )\d+/g },
  { name: 'members', pattern: /(?<=^"clinfo": )\d+/gm },
] as const;

/** Tracks the first value of each counter per pmxcfs process. Use one instance for each side of a comparison. */
export class RelativeCounters {
  readonly #first = new Map<string, number>();

  /**
   * Replaces the counters in `text` with their offset from the first value seen. `process` is the host and start time
   * of pmxcfs.
   */
  toRelative(process: string, text: string): string {
    return COUNTERS.reduce(
      (result, { name, pattern }) =>
        result.replace(pattern, (digits) => {
          const key = `${process}/${name}`;
          const first = this.#first.get(key) ?? Number(digits);
          this.#first.set(key, first);
          return `+${Number(digits) - first}`;
        }),
      text,
    );
  }
}
