/**
 * glibc's getopt(3) and getopt_long(3) for zpool, zfs and the corosync tools. Options may appear between operands.
 * They are yielded one at a time, so a program reports an error in one option before the next is parsed.
 */

export interface LongOption {
  readonly name: string;
  /** The letter of the equivalent short option, or a unique key if there is none. */
  readonly key: string;
  readonly argument?: 'required';
}

export interface OptionTable {
  /** Short options in getopt notation: a letter followed by `:` takes an argument. */
  readonly short: string;
  /** Long options. If absent, `--word` is not parsed as a long option. */
  readonly long?: readonly LongOption[];
  /** Distinguishes a missing argument from an unknown option, like a leading `:` in getopt notation. */
  readonly reportsMissingValue?: boolean;
}

/** One occurrence of an option on the command line. `missing` means that its required argument is absent. */
export type OptionUse =
  | { readonly kind: 'option'; readonly key: string; readonly value: string }
  /** An unknown option. `letter` is empty if it is a long option. */
  | { readonly kind: 'unknown'; readonly letter: string; readonly word: string }
  | { readonly kind: 'missing'; readonly letter: string };

/** The option letter that getopt reports: NUL for an option without a short form. */
function letterOf(key: string): string {
  return key.length === 1 ? key : '\0';
}

function missing(table: OptionTable, key: string, word: string): OptionUse {
  const letter = letterOf(key);
  return table.reportsMissingValue === true ? { kind: 'missing', letter } : { kind: 'unknown', letter, word };
}

function* shortOptions(table: OptionTable, word: string, rest: string[]): Generator<OptionUse> {
  for (let at = 1; at < word.length; at++) {
    const letter = word.charAt(at);
    const place = letter === ':' ? -1 : table.short.indexOf(letter);
    if (place < 0) {
      yield { kind: 'unknown', letter, word };
    } else if (table.short.charAt(place + 1) !== ':') {
      yield { kind: 'option', key: letter, value: '' };
    } else {
      const attached = word.slice(at + 1);
      const value = attached !== '' ? attached : rest.shift();
      yield value === undefined ? missing(table, letter, word) : { kind: 'option', key: letter, value };
      return;
    }
  }
}

function longOption(long: readonly LongOption[], name: string): LongOption | undefined {
  const fitting = long.filter((option) => option.name.startsWith(name));
  return long.find((option) => option.name === name) ?? (fitting.length === 1 ? fitting[0] : undefined);
}

function readLong(table: OptionTable, long: readonly LongOption[], word: string, rest: string[]): OptionUse {
  const [, name = '', value] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  const option = longOption(long, name);
  if (option === undefined) return { kind: 'unknown', letter: '', word };
  if (option.argument === undefined) {
    return value === undefined
      ? { kind: 'option', key: option.key, value: '' }
      : { kind: 'unknown', letter: letterOf(option.key), word };
  }
  const given = value ?? rest.shift();
  return given === undefined
    ? missing(table, option.key, word)
    : { kind: 'option', key: option.key, value: given };
}

/** Yields each option of a command line, then returns the operands. */
export function* readOptions(
  table: OptionTable,
  args: readonly string[],
): Generator<OptionUse, readonly string[]> {
  const operands: string[] = [];
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') return [...operands, ...rest];
    if (!word.startsWith('-') || word === '-') operands.push(word);
    else if (table.long !== undefined && word.startsWith('--')) yield readLong(table, table.long, word, rest);
    else yield* shortOptions(table, word, rest);
  }
  return operands;
}
