/** One invocation of a `zfs` or `zpool` subcommand: argument parsing, output and exit. */
import type { Process, ShellContext } from '../../types.ts';
import { type OptionUse, readOptions } from '../getopt.ts';
import type { PropertyList, SubcommandShape, ToolShape } from './shape.ts';
import { usageText } from './usage.ts';

/** Thrown to end a command from anywhere, like exit(3). */
export class CommandExit extends Error {
  readonly exitCode: number;

  constructor(exitCode: number) {
    super(`exit ${exitCode}`);
    this.exitCode = exitCode;
  }
}

/** The exit status for a usage error. */
const USAGE_EXIT = 2;

export type OptionHandlers = Readonly<Record<string, (value: string) => void>>;

/** Overrides for a subcommand whose getopt error messages differ from the default. */
export interface OptionErrorStyle {
  readonly missing?: string;
  /** Report the whole argument for an unknown long option, which has no option letter. */
  readonly namesWord?: boolean;
}

export class Invocation {
  readonly tool: ToolShape;
  readonly subcommand: SubcommandShape;
  readonly process: Process;
  /** The arguments after the subcommand's name. */
  readonly args: readonly string[];
  /** The properties to list in the usage text (zpool). */
  properties: PropertyList | undefined;

  constructor(tool: ToolShape, subcommand: SubcommandShape, process: Process, args: readonly string[]) {
    this.tool = tool;
    this.subcommand = subcommand;
    this.process = process;
    this.args = args;
  }

  get ctx(): ShellContext {
    return this.process.ctx;
  }

  get host(): string {
    return this.process.host;
  }

  out(text: string): void {
    this.process.out(text);
  }

  /** Prints one line to standard error. */
  err(line: string): void {
    this.process.err(`${line}\n`);
  }

  /** Prints the message and the usage text, then exits. */
  usage(message?: string): never {
    if (message !== undefined) this.err(message);
    this.process.err(usageText(this.tool, this.subcommand, this.properties));
    throw new CommandExit(USAGE_EXIT);
  }

  /** Exits without a message. */
  end(exitCode: number): never {
    throw new CommandExit(exitCode);
  }

  /** Prints an error and exits. */
  fail(message: string, exitCode = 1): never {
    this.err(message);
    throw new CommandExit(exitCode);
  }

  /** Parses the options, calling `handlers` for each in order. An invalid option ends the command. */
  options(handlers: OptionHandlers = {}, errorStyle: OptionErrorStyle = {}): ParsedArgs {
    const given: { key: string; value: string }[] = [];
    const uses = readOptions(this.subcommand.options, this.args);
    for (let step = uses.next(); ; step = uses.next()) {
      if (step.done === true) return new ParsedArgs(given, step.value);
      const use = step.value;
      if (use.kind !== 'option') this.#rejectOption(use, errorStyle);
      given.push(use);
      handlers[use.key]?.(use.value);
    }
  }

  #rejectOption(use: Exclude<OptionUse, { kind: 'option' }>, errorStyle: OptionErrorStyle): never {
    if (use.kind === 'missing') {
      this.usage(errorStyle.missing ?? `missing argument for '${use.letter}' option`);
    }
    const what = use.letter === '' ? (errorStyle.namesWord === true ? use.word : '\0') : use.letter;
    this.usage(`invalid option '${what}'`);
  }
}

/** The parsed options, in command-line order, and the operands. */
export class ParsedArgs {
  readonly uses: readonly { readonly key: string; readonly value: string }[];
  readonly operands: readonly string[];

  constructor(uses: ParsedArgs['uses'], operands: readonly string[]) {
    this.uses = uses;
    this.operands = operands;
  }

  has(key: string): boolean {
    return this.uses.some((use) => use.key === key);
  }

  /** The value of the option's last occurrence. */
  value(key: string): string | undefined {
    return this.uses.findLast((use) => use.key === key)?.value;
  }

  values(key: string): readonly string[] {
    return this.uses.flatMap((use) => (use.key === key ? [use.value] : []));
  }
}
