/** The single-letter options of the corosync tools, and their error messages. */
import { rejectIfListed } from '../../not-simulated.ts';
import { readOptions } from '../getopt.ts';

/** Options of the real tools that are not simulated. */
export const UNSIMULATED: Readonly<Record<string, string>> = {
  corosync: '-PRpr',
  'corosync-cfgtool': '-HLabi',
  'corosync-qdevice-tool': '-v',
  'corosync-qnetd-tool': '-Hv',
  'corosync-quorumtool': '-afmp',
};

type ShortOptions<K extends string> =
  /** `given` has each option's last argument, which is empty if it takes none. */
  | { readonly ok: true; readonly given: ReadonlyMap<K, string> }
  /** A parse error. `message` is a single line without a line feed. */
  | { readonly ok: false; readonly message: string };

/**
 * Parses the options of a command line. Like the real tools, it ignores other arguments. `declared` has each option's
 * letter, with a `:` after it if the option takes an argument.
 */
export function parseShortOptions<K extends string>(
  program: string,
  declared: Readonly<Record<K, string>>,
  args: readonly string[],
): ShortOptions<K> {
  const given = new Map<K, string>();
  for (const use of readOptions(
    { short: Object.values(declared).join(''), reportsMissingValue: true },
    args,
  )) {
    if (use.kind === 'unknown') rejectIfListed(UNSIMULATED[program] ?? '', `-${use.letter}`);
    if (use.kind !== 'option') {
      const cause = use.kind === 'unknown' ? 'invalid option' : 'option requires an argument';
      return { ok: false, message: `${program}: ${cause} -- '${use.letter}'` };
    }
    for (const name in declared) if (declared[name].startsWith(use.key)) given.set(name, use.value);
  }
  return { ok: true, given };
}
