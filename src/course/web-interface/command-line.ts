/** Builds the command line for a dialog, and parses a typed one into arguments and options. */
import { shellQuoted } from '#shell/programs/core/shell-quote.ts';
import { normaliseBoolean, parseBoolean, splitList } from '#simulator/settings/values.ts';
import type { Values } from './form.ts';

export interface ParsedCommand {
  readonly host: string;
  /** The command and its arguments, unquoted. */
  readonly words: readonly string[];
  /** The commands that follow after `&&`. */
  readonly chain: readonly (readonly string[])[];
  /** The script's answers to the command's prompts. `to` is a part of the prompt. */
  readonly answers: readonly { readonly to: string; readonly line: string }[];
}

/**
 * Builds a command line such as `pvesr update 100-0 --comment 'a b'`. Words are quoted as needed, and options without
 * a value are omitted.
 */
export function commandLine(
  words: readonly string[],
  options: Readonly<Record<string, string | undefined>> = {},
): string {
  const given = Object.entries(options).flatMap(([name, value]) => (value ? [`--${name}`, value] : []));
  return [...words, ...given].map(shellQuoted).join(' ');
}

/** The options that turn `before` into `after`. `delete` names those that were emptied. */
export function changedOptions(before: Values, after: Values): Values {
  const changed = Object.entries(after).filter(([name, value]) => value !== (before[name] ?? ''));
  const emptied = changed.filter(([, value]) => value === '').map(([name]) => name);
  return { ...Object.fromEntries(changed.filter(([, value]) => value !== '')), delete: emptied.join(',') };
}

export interface Arguments {
  readonly positional: readonly string[];
  /** The option values by name. A switch without a value is `1`, and options named by `--delete` are empty. */
  readonly options: Values;
}

interface Syntax {
  /** Options that take a value. */
  readonly options?: readonly string[];
  readonly switches?: readonly string[];
}

/**
 * Parses the arguments after `command` (such as `'pvesr update'`) as Proxmox VE's tools do. Returns undefined for
 * another command, an unlisted option or an invalid switch.
 */
export function readArguments(
  words: readonly string[],
  command: string,
  { options: named = [], switches = [] }: Syntax = {},
): Arguments | undefined {
  const start = command.split(' ');
  if (start.some((word, index) => word !== words[index])) return undefined;
  const queue = words.slice(start.length);
  const positional: string[] = [];
  const options: Record<string, string> = {};
  for (let word = queue.shift(); word !== undefined; word = queue.shift()) {
    const [, name, assigned] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) positional.push(word);
    else if (switches.includes(name)) {
      const follows = parseBoolean(queue[0]) !== undefined;
      options[name] = normaliseBoolean(assigned ?? (follows ? queue.shift() : undefined) ?? '1');
    } else if (named.includes(name)) options[name] = assigned ?? queue.shift() ?? '';
    else return undefined;
  }
  const { delete: deleted = '', ...kept } = options;
  const emptied = splitList(deleted);
  if (switches.some((name) => parseBoolean(options[name] ?? '1') === undefined)) return undefined;
  if (emptied.some((name) => !named.includes(name) && !switches.includes(name))) return undefined;
  return { positional, options: { ...kept, ...Object.fromEntries(emptied.map((name) => [name, ''])) } };
}
