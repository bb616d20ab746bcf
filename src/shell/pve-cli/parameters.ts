/** Parses and validates the arguments of a Proxmox VE command, with the error messages of the real tools. */

import { valueError } from '#simulator/settings/check.ts';
import { normaliseBoolean, parseBoolean, splitList } from '#simulator/settings/values.ts';
import {
  type CommandDeclaration,
  findOption,
  optionsByName,
  type ParameterDeclaration,
  type Parameters,
} from './declaration.ts';

export type ParseResult =
  | { readonly ok: true; readonly parameters: Parameters }
  /** Lines for standard error, without the usage line that follows. */
  | { readonly ok: false; readonly lines: readonly string[] };

/**
 * Resolves a typed option to its full name, or returns an error message as `complaint`. Options may be abbreviated if
 * that is unambiguous, and their case does not matter (Getopt::Long).
 */
function expandOption(command: CommandDeclaration, typed: string): { name?: string; complaint?: string } {
  const names = [...optionsByName(command).keys()];
  const wanted = typed.toLowerCase();
  const exact = names.find((name) => name.toLowerCase() === wanted);
  if (exact !== undefined) return { name: exact };
  const matches = names.filter((name) => name.toLowerCase().startsWith(wanted)).sort();
  if (matches.length === 1) return { name: matches[0] };
  if (matches.length === 0) return { complaint: `Unknown option: ${typed}` };
  return { complaint: `Option ${typed} is ambiguous (${matches.join(', ')})` };
}

interface SplitArguments {
  readonly positionals: string[];
  readonly options: [name: string, value: string][];
  readonly errors: string[];
}

/**
 * Parses one option and takes its value from `queue`. As in Getopt::Long, a required value consumes any next
 * argument, while a flag consumes it only if it is not an option.
 */
function takeOption(
  command: CommandDeclaration,
  queue: string[],
  word: string,
  sorted: SplitArguments,
): void {
  const [, typed = '', assigned] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
  const { name, complaint } = expandOption(command, typed);
  if (name === undefined) {
    sorted.errors.push(complaint ?? '');
    return;
  }
  const option = findOption(command, name);
  const next = queue[0];
  if (option?.type === 'boolean' || option?.isUnsimulated) {
    const follows = assigned === undefined && next !== undefined && !/^-./.test(next);
    sorted.options.push([name, assigned ?? (follows ? (queue.shift() ?? '1') : '1')]);
  } else if (assigned !== undefined || next !== undefined) {
    sorted.options.push([name, assigned ?? queue.shift() ?? '']);
  } else {
    sorted.errors.push(`Option ${name} requires an argument`);
  }
}

function splitArguments(command: CommandDeclaration, args: readonly string[]): SplitArguments {
  const sorted: SplitArguments = { positionals: [], options: [], errors: [] };
  const queue = [...args];
  for (let word = queue.shift(); word !== undefined; word = queue.shift()) {
    if (word === '--') sorted.positionals.push(...queue.splice(0));
    else if (/^-./.test(word)) takeOption(command, queue, word, sorted);
    else sorted.positionals.push(word);
  }
  return sorted;
}

/** Validates one value. Returns the API schema's error message, or undefined if it is valid. */
function validateValue(parameter: ParameterDeclaration, name: string, value: string): string | undefined {
  const { isList, refuse, maxLength, ...schema } = parameter;
  return (
    valueError(schema, value, name) ??
    (isList ? splitList(value) : [value]).map((item) => refuse?.(item, name)).find(Boolean) ??
    valueError({ type: 'string', maxLength }, value)
  );
}

function verify(command: CommandDeclaration, { positionals, options }: SplitArguments): ParseResult {
  const text: Record<string, string> = {};
  const problems: string[] = [];
  const check = (name: string, parameter: ParameterDeclaration, value: string) => {
    text[name] = parameter.type === 'boolean' ? normaliseBoolean(value) : value;
    const problem = validateValue(parameter, name, text[name]);
    if (problem !== undefined) problems.push(`${name}: ${problem}`);
  };
  command.arguments.forEach((argument, index) => {
    const value = positionals[index];
    if (value !== undefined && !argument.isRest) check(argument.name, argument, value);
  });
  for (const [name, value] of options) {
    const option = findOption(command, name);
    if (option === undefined) continue;
    const before = option.isList ? text[name] : undefined;
    check(name, option, before === undefined ? value : `${before},${value}`);
  }
  for (const { name, isRequired, requires } of command.options) {
    if (requires !== undefined && text[name] !== undefined && text[requires] === undefined) {
      problems.push(`${requires}: missing property - '${name}' requires this property`);
    }
    if (isRequired && text[name] === undefined) {
      problems.push(`${name}: property is missing and it is not optional`);
    }
  }
  problems.push(...(command.verifyTogether?.({ text, rest: [] }) ?? []));
  const restFrom = command.arguments.findIndex((argument) => argument.isRest);
  return problems.length > 0
    ? { ok: false, lines: ['400 Parameter verification failed.', ...[...new Set(problems)].sort()] }
    : { ok: true, parameters: { text, rest: restFrom < 0 ? [] : positionals.slice(restFrom) } };
}

/** Parses the arguments after the subcommand. */
export function parseParameters(command: CommandDeclaration, args: readonly string[]): ParseResult {
  const sorted = splitArguments(command, args);
  if (sorted.errors.length > 0) {
    return { ok: false, lines: [...sorted.errors, '400 unable to parse option'] };
  }
  const required = command.arguments.findLastIndex((argument) => !argument.isOptional) + 1;
  if (sorted.positionals.length < required) return { ok: false, lines: ['400 not enough arguments'] };
  const hasRest = command.arguments.some((argument) => argument.isRest);
  if (!hasRest && sorted.positionals.length > command.arguments.length) {
    return { ok: false, lines: ['400 too many arguments'] };
  }
  const isBadBoolean = sorted.options.some(
    ([name, value]) => findOption(command, name)?.type === 'boolean' && parseBoolean(value) === undefined,
  );
  if (isBadBoolean) return { ok: false, lines: ['400 unable to parse boolean option'] };
  return verify(command, sorted);
}
