/** Parses the arguments of `zfs allow` and `unallow` (`parse_allow_args()`). */
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import { permissionHelp } from './permissions.ts';

const USAGE_EXIT = 2;

export interface AllowRequest {
  readonly dataset: string;
  /**
   * The target of the change: a permission set (`set`), create-time permissions (`create`), `everyone`, or users and
   * groups (`people`). Absent when the existing permissions are only to be shown.
   */
  readonly kind?: 'set' | 'create' | 'everyone' | 'people';
  /** The name of a permission set, or a comma-separated list of users and groups. */
  readonly who: string;
  readonly permissions: string | undefined;
}

function failWithHelp(call: Invocation, isRemoving: boolean, problem: string): never {
  call.process.err(`${permissionHelp(call.subcommand.synopsis, isRemoving)}\nzfs: error: ${problem}\n`);
  return call.end(USAGE_EXIT);
}

const count = (given: ParsedArgs, letters: string) =>
  [...letters].filter((letter) => given.has(letter)).length;

function printHelp(call: Invocation, given: ParsedArgs, isRemoving: boolean): never {
  if (given.operands.length > 0 || count(given, 'csugeldr') > 0) call.usage();
  call.out(permissionHelp(call.subcommand.synopsis, isRemoving));
  return call.end(0);
}

/** Parses the last operands: the permissions, which are optional for `unallow`, and the dataset. */
function trailingOperands(
  call: Invocation,
  isRemoving: boolean,
  words: readonly string[],
  expected: number,
): Pick<AllowRequest, 'permissions' | 'dataset'> {
  const dataset = words.at(-1) ?? '';
  if (isRemoving && words.length === expected - 1) return { permissions: undefined, dataset };
  if (words.length !== expected) failWithHelp(call, isRemoving, 'wrong number of parameters');
  return { permissions: words.at(-2), dataset };
}

/** Parses the request. Ends the command if the arguments are invalid. */
export function parseAllowRequest(call: Invocation, given: ParsedArgs, isRemoving: boolean): AllowRequest {
  const { operands } = given;
  const refuse = (problem: string) => failWithHelp(call, isRemoving, problem);
  const last = (words: readonly string[], expected: number) =>
    trailingOperands(call, isRemoving, words, expected);
  const [first = ''] = operands;
  if (count(given, 'uge') > 1) refuse('-u, -g, and -e are mutually exclusive');
  if (given.has('h')) printHelp(call, given, isRemoving);
  if (given.has('s')) {
    if (count(given, 'csuge') > 1) refuse('invalid options combined with -s');
    const words = last(operands, 3);
    return first.startsWith('@')
      ? { kind: 'set', who: first, ...words }
      : refuse("invalid set name: missing '@' prefix");
  }
  if (given.has('c')) {
    if (count(given, 'csugeld') > 1) refuse('invalid options combined with -c');
    return { kind: 'create', who: '', ...last(operands, 2) };
  }
  if (given.has('e')) return { kind: 'everyone', who: '', ...last(operands, 2) };
  if (count(given, 'uge') === 0 && first === 'everyone') {
    return { kind: 'everyone', who: '', ...last(operands.slice(1), 2) };
  }
  if (operands.length === 1 && !isRemoving) return { dataset: first, who: '', permissions: undefined };
  return { kind: 'people', who: first, ...last(operands, 3) };
}
