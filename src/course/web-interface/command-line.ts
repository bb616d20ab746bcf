/** Builds the command line for a dialog, and parses a typed one into arguments and options. */
import { type Token, tokenize } from '../../shell/language/lexer.ts';
import { shellQuoted } from '../../shell/programs/core/shell-quote.ts';
import { normaliseBoolean, parseBoolean, splitList } from '../../simulator/settings/values.ts';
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

/** One of the `;`-separated statements of a command line. */
export interface Statement {
  readonly source: string;
  /**
   * The commands joined by `&&`, each up to its first pipe. Undefined if one uses shell features such as variables or
   * redirections.
   */
  readonly commands: readonly (readonly string[])[] | undefined;
  /** The first word of each command that output is piped into. */
  readonly filters: readonly string[];
}

function literalOf(token: Token): string | undefined {
  if (token.kind !== 'word') return undefined;
  const texts = token.word.map((part) => (part.kind === 'text' ? part.text : undefined));
  return texts.includes(undefined) ? undefined : texts.join('');
}

function splitAt(tokens: readonly Token[], operator: string): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens) {
    if (token.kind === 'operator' && token.raw === operator) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return parts.filter((part) => part.length > 0);
}

const COMPOUND = /^(for|while|until|if|case|select|function|\{|\(|<<-?)$/;

/**
 * Splits a command line at `;`. A line with a loop, a condition or a syntax error stays one statement, without parsed
 * commands.
 */
export function statementsOf(line: string): readonly Statement[] {
  const whole = [{ source: line, commands: undefined, filters: [] }];
  let tokens: Token[];
  try {
    tokens = tokenize(line).slice(0, -2);
  } catch {
    return whole;
  }
  const parts = splitAt(tokens, ';');
  const isCompound = parts.some((part) =>
    part.some(({ kind, raw }, at) => (at === 0 || kind === 'operator') && COMPOUND.test(raw)),
  );
  if (isCompound) return whole;
  return parts.map((part) => {
    const pipelines = splitAt(part, '&&').map((pipeline) => splitAt(pipeline, '|'));
    const commands = pipelines.map(([first = []]) => first.map(literalOf));
    const isPlain = (words: (string | undefined)[]): words is string[] => !words.includes(undefined);
    const last = part.at(-1);
    return {
      source: line.slice(part[0]?.at, last && last.at + last.raw.length),
      commands: commands.every(isPlain) ? commands : undefined,
      filters: pipelines.flatMap((stages) => stages.slice(1).map(([program]) => program?.raw ?? '')),
    };
  });
}
