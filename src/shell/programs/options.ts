/**
 * A GNU-style option parser with getopt's error messages. Supports short, long, bundled and abbreviated options, and
 * `--`.
 */
import { expandNames, ignoredNote, rejectIfListed } from '../not-simulated.ts';
import type { Process } from '../types.ts';

export interface OptionSpec {
  /** The key that the program looks the option up by: the long name, if there is one. */
  readonly name: string;
  readonly short?: string;
  readonly long?: string;
  readonly argument?: 'required' | 'optional';
}

/** The parsed options and operands. */
export interface Options {
  readonly operands: readonly string[];
  has(name: string): boolean;
  /** The value of the last occurrence; undefined if the option was not given. */
  value(name: string): string | undefined;
  values(name: string): readonly string[];
  /** Returns the name of whichever of these options appears last on the command line. */
  last(...names: readonly string[]): string | undefined;
}

export type ParsedOptions =
  | { readonly ok: true; readonly options: Options }
  /** The error, as getopt prints it after the program's name. */
  | { readonly ok: false; readonly message: string };

interface Occurrence {
  readonly name: string;
  readonly value: string | undefined;
}

class OptionValues implements Options {
  readonly operands: readonly string[];
  readonly #uses: readonly Occurrence[];

  constructor(uses: readonly Occurrence[], operands: readonly string[]) {
    this.#uses = uses;
    this.operands = operands;
  }

  has(name: string): boolean {
    return this.#uses.some((use) => use.name === name);
  }

  value(name: string): string | undefined {
    return this.#uses.findLast((use) => use.name === name)?.value;
  }

  values(name: string): readonly string[] {
    return this.#uses.flatMap((use) => (use.name === name && use.value !== undefined ? [use.value] : []));
  }

  last(...names: readonly string[]): string | undefined {
    return this.#uses.findLast((use) => names.includes(use.name))?.name;
  }
}

/** An invalid option. The message is the one that getopt prints after the program's name. */
class OptionError extends Error {}

class UnknownOption extends OptionError {
  readonly option: string;

  constructor(option: string) {
    super(
      option.startsWith('--') ? `unrecognized option '${option}'` : `invalid option -- '${option.slice(1)}'`,
    );
    this.option = option;
  }
}

interface ParseSettings {
  /** Stop parsing options at the first operand, as `env` and `xargs` do. */
  readonly stopsAtOperand?: boolean;
  /** Options of the real program that are not simulated. */
  readonly missing?: string;
}

function findLong(specs: readonly OptionSpec[], word: string): OptionSpec {
  const exact = specs.find((spec) => spec.long === word);
  if (exact) return exact;
  const fitting = specs.filter((spec) => spec.long?.startsWith(word));
  const [only] = fitting;
  if (!only) throw new UnknownOption(`--${word}`);
  if (new Set(fitting.map((spec) => spec.name)).size === 1) return only;
  const names = fitting.map((spec) => `'--${spec.long}'`).join(' ');
  throw new OptionError(`option '--${word}' is ambiguous; possibilities: ${names}`);
}

function takeLong(specs: readonly OptionSpec[], body: string, rest: string[]): Occurrence {
  const at = body.indexOf('=');
  const spec = findLong(specs, at < 0 ? body : body.slice(0, at));
  const given = at < 0 ? undefined : body.slice(at + 1);
  if (spec.argument === undefined && given !== undefined) {
    throw new OptionError(`option '--${spec.long}' doesn't allow an argument`);
  }
  if (spec.argument !== 'required' || given !== undefined) return { name: spec.name, value: given };
  const next = rest.shift();
  if (next === undefined) throw new OptionError(`option '--${spec.long}' requires an argument`);
  return { name: spec.name, value: next };
}

function takeShort(specs: readonly OptionSpec[], letters: string, rest: string[]): Occurrence[] {
  const uses: Occurrence[] = [];
  for (let at = 0; at < letters.length; at++) {
    const letter = letters.charAt(at);
    const spec = specs.find((candidate) => candidate.short === letter);
    if (!spec) throw new UnknownOption(`-${letter}`);
    if (spec.argument === undefined) {
      uses.push({ name: spec.name, value: undefined });
      continue;
    }
    const attached = letters.slice(at + 1);
    const value = attached !== '' ? attached : spec.argument === 'required' ? rest.shift() : undefined;
    if (value === undefined && spec.argument === 'required') {
      throw new OptionError(`option requires an argument -- '${letter}'`);
    }
    return [...uses, { name: spec.name, value }];
  }
  return uses;
}

/**
 * Parses a program's arguments.
 * @throws NotSimulated for an option that is listed in `missing`
 */
export function parseOptions(
  specs: readonly OptionSpec[],
  args: readonly string[],
  { stopsAtOperand = false, missing = '' }: ParseSettings = {},
): ParsedOptions {
  const uses: Occurrence[] = [];
  const operands: string[] = [];
  const rest = [...args];
  try {
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
      if (word === '--') {
        operands.push(...rest);
        break;
      }
      if (word.startsWith('--')) uses.push(takeLong(specs, word.slice(2), rest));
      else if (word.startsWith('-') && word !== '-') uses.push(...takeShort(specs, word.slice(1), rest));
      else {
        operands.push(word);
        if (!stopsAtOperand) continue;
        operands.push(...rest);
        break;
      }
    }
  } catch (error) {
    if (error instanceof UnknownOption) rejectIfListed(missing, error.option);
    if (!(error instanceof OptionError)) throw error;
    return { ok: false, message: error.message };
  }
  return { ok: true, options: new OptionValues(uses, operands) };
}

/**
 * Declares options in a compact notation: `-n`, `--lines`, `-n/--lines=`. `=` marks a required argument, `=?` an
 * optional one. An option is looked up by its long name, or by its letter if it has none.
 */
export function declareOptions(...texts: readonly string[]): OptionSpec[] {
  return texts.map((text) => {
    const argument = text.endsWith('=?') ? 'optional' : text.endsWith('=') ? 'required' : undefined;
    const names = text.replace(/=\??$/, '').split('/');
    const short = names.find((name) => /^-[^-]$/.test(name))?.slice(1);
    const long = names.find((name) => name.startsWith('--'))?.slice(2);
    return {
      name: long ?? short ?? text,
      ...(short === undefined ? {} : { short }),
      ...(long === undefined ? {} : { long }),
      ...(argument ? { argument } : {}),
    };
  });
}

/** Prints a note for each given option that is accepted although its visible effect is not simulated. */
export function noteIgnored(process: Process, options: Options, names: string): void {
  for (const name of expandNames(names).filter((each) => options.has(each))) {
    process.err(ignoredNote(process.session.readerLang, `${name.length > 1 ? '--' : '-'}${name}`));
  }
}
