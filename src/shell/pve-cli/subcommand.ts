import type { CommandDeclaration, ToolDeclaration } from './declaration.ts';

/**
 * The result of looking up a subcommand. On failure, `words` holds the arguments read so far and `within` the
 * commands that still matched.
 */
export type FoundCommand =
  | { readonly kind: 'command'; readonly command: CommandDeclaration; readonly args: readonly string[] }
  /** `incomplete`: no subcommand, a command group without its subcommand, or an ambiguous prefix. */
  | {
      readonly kind: 'incomplete';
      readonly words: readonly string[];
      readonly within: readonly CommandDeclaration[];
    }
  | {
      readonly kind: 'unknown';
      readonly words: readonly string[];
      readonly within: readonly CommandDeclaration[];
    };

/**
 * Returns the command words at position `depth` that start with `typed`. An exact match wins over longer names, and
 * aliases cannot be abbreviated.
 */
function matchingWords(commands: readonly CommandDeclaration[], depth: number, typed: string): string[] {
  if (commands.some(({ words }) => words[depth] === typed)) return [typed];
  const real = commands.filter(({ aliasOf }) => aliasOf === undefined);
  return [...new Set(real.flatMap(({ words }) => words[depth] ?? []))].filter((word) =>
    word.startsWith(typed),
  );
}

/** Finds the subcommand of a command line: every word may be shortened to a unique prefix. */
export function findCommand(tool: ToolDeclaration, args: readonly string[]): FoundCommand {
  let within = tool.commands;
  for (let depth = 0; ; depth++) {
    const typed = args[depth];
    const words = args.slice(0, depth + 1);
    if (typed === undefined || typed.startsWith('-')) {
      return { kind: typed === undefined ? 'incomplete' : 'unknown', words, within };
    }
    const matches = matchingWords(within, depth, typed);
    if (matches.length !== 1) return { kind: matches.length === 0 ? 'unknown' : 'incomplete', words, within };
    within = within.filter((command) => command.words[depth] === matches[0]);
    const command = within.find((candidate) => candidate.words.length === depth + 1);
    if (command !== undefined) return { kind: 'command', command, args: args.slice(depth + 1) };
  }
}
