/** Parses the options of `zpool create`, which may be combined and may appear anywhere in the line. */
import type { Checked } from '#availability/issue.ts';
import { findDatasetProperty, isUserProperty } from '#simulator/zfs/dataset-properties.ts';
import { readSize } from '#simulator/zfs/parse-size.ts';
import { findPoolProperty } from '#simulator/zfs/pool-properties.ts';
import { ashiftRange, blockSizes } from '../pool-setup/design.ts';
import { type LineIssue, refused } from './line-issue.ts';

const defaultAshift = 12;
/** Matches a group of short options: any flags, then at most one option with a value. */
const OPTION = /^-(?=.)([fnd]*)(?:([oOmRt])(.*))?$/;

interface Options {
  readonly isForced: boolean;
  readonly ashift: number;
  readonly recordBytes: number | undefined;
  /** Valid options that have no effect in the builder. */
  readonly ignored: readonly string[];
  /** The pool's name and its vdevs. */
  readonly rest: readonly string[];
}

export function readOptions(words: readonly string[]): Checked<Options, LineIssue> {
  let options: Options = {
    isForced: false,
    ashift: defaultAshift,
    recordBytes: undefined,
    ignored: [],
    rest: [],
  };
  const queue = [...words];
  const rest: string[] = [];
  for (let word = queue.shift(); word !== undefined && word !== '--'; word = queue.shift()) {
    if (!word.startsWith('-')) {
      rest.push(word);
      continue;
    }
    const read = readOption(word, () => queue.shift(), options);
    if (!read.ok) return read;
    options = read.value;
  }
  return { ok: true, value: { ...options, rest: [...rest, ...queue] } };
}

function ignore(options: Options, ...words: readonly string[]): Options {
  return { ...options, ignored: [...options.ignored, ...words] };
}

function readOption(
  word: string,
  takeNext: () => string | undefined,
  before: Options,
): Checked<Options, LineIssue> {
  const [, flags, letter, attached] = OPTION.exec(word) ?? [];
  if (flags === undefined) return refused({ code: 'option', word });
  const others = [...flags.replaceAll('f', '')].map((flag) => `-${flag}`);
  const options = { ...ignore(before, ...others), isForced: before.isForced || flags.includes('f') };
  if (letter === undefined) return { ok: true, value: options };
  const value = attached || takeNext();
  if (letter === 'o' || letter === 'O') return readProperty(letter, value ?? '', options);
  if (value === undefined) return refused({ code: 'option-argument', word: `-${letter}` });
  return { ok: true, value: ignore(options, `-${letter} ${value}`) };
}

function isProperty(letter: 'o' | 'O', name: string): boolean {
  if (isUserProperty(name)) return true;
  if (letter === 'O') return findDatasetProperty(name) !== undefined;
  return name.startsWith('feature@') || findPoolProperty(name) !== undefined;
}

function readAshift(value: string, options: Options): Checked<Options, LineIssue> {
  const ashift = /^\d{1,3}$/.test(value) ? Number(value) : Number.NaN;
  const isValid = ashift >= ashiftRange.minimum && ashift <= ashiftRange.maximum;
  // 0 selects the sector size that the disks report: 4096 bytes.
  if (ashift !== 0 && !isValid) return refused({ code: 'ashift', value });
  return { ok: true, value: { ...options, ashift: ashift === 0 ? defaultAshift : ashift } };
}

function readProperty(letter: 'o' | 'O', pair: string, options: Options): Checked<Options, LineIssue> {
  const [name = '', value] = pair.split('=');
  if (value === undefined) return refused({ code: 'option-value', word: `-${letter}` });
  const word = `-${letter} ${pair}`;
  if (!isProperty(letter, name)) return refused({ code: 'property', word });
  if (name === 'ashift') return readAshift(value, options);
  if (name !== 'recordsize' && name !== 'recsize') return { ok: true, value: ignore(options, word) };
  const size = readSize(value);
  if (!size.ok || !blockSizes.file.includes(Number(size.value)))
    return refused({ code: 'recordsize', value });
  return { ok: true, value: { ...options, recordBytes: Number(size.value) } };
}
