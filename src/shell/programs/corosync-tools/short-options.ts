/** A minimal getopt(3) parser for the single-letter options of the corosync tools. */
import { rejectIfListed } from '../../not-simulated.ts';

/** Options of the real tools that are not simulated. */
export const UNSIMULATED: Readonly<Record<string, string>> = {
  corosync: '-PRpr',
  'corosync-cfgtool': '-HLabi',
  'corosync-qdevice-tool': '-v',
  'corosync-qnetd-tool': '-Hv',
  'corosync-quorumtool': '-afmp',
};

export interface ShortOption<K extends string> {
  readonly key: K;
  readonly short: string;
  readonly argument?: 'required';
}

export interface OptionUse<K extends string> {
  readonly key: K;
  readonly value?: string;
}

export type ShortOptions<K extends string> =
  | { readonly ok: true; readonly uses: readonly OptionUse<K>[] }
  /** A parse error. `message` is a single line without a line feed. */
  | { readonly ok: false; readonly message: string };

/** Parses the options of a command line. Like the real tools, it ignores other arguments. */
export function parseShortOptions<const K extends string>(
  program: string,
  declared: readonly ShortOption<K>[],
  args: readonly string[],
): ShortOptions<K> {
  const uses: OptionUse<K>[] = [];
  const words = [...args];
  for (let word = words.shift(); word !== undefined && word !== '--'; word = words.shift()) {
    if (!/^-./.test(word)) continue;
    for (let at = 1; at < word.length; at++) {
      const letter = word.charAt(at);
      const option = declared.find((candidate) => candidate.short === letter);
      if (option === undefined) rejectIfListed(UNSIMULATED[program] ?? '', `-${letter}`);
      if (option === undefined) return { ok: false, message: `${program}: invalid option -- '${letter}'` };
      if (option.argument === undefined) {
        uses.push({ key: option.key });
        continue;
      }
      const value = word.slice(at + 1) || words.shift();
      if (value === undefined) {
        return { ok: false, message: `${program}: option requires an argument -- '${letter}'` };
      }
      uses.push({ key: option.key, value });
      break;
    }
  }
  return { ok: true, uses };
}

export function isGiven<K extends string>(uses: readonly OptionUse<K>[], key: K): boolean {
  return uses.some((use) => use.key === key);
}

/** The argument of the last use of an option. */
export function lastValue<K extends string>(uses: readonly OptionUse<K>[], key: K): string | undefined {
  return uses.findLast((use) => use.key === key)?.value;
}

/**
 * @deprecated Use `parseShortOptions`.
 * @public
 */
export { parseShortOptions as shortOptions };
