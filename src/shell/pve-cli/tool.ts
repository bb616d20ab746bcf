/** Builds shell programs from the declarations of Proxmox VE tools. */

import { ClusterFileError } from '#simulator/ha/cluster-error.ts';
import { syncProgram } from '../sync-program.ts';
import type { Completion, Process, Program, ProgramRun } from '../types.ts';
import { reportMissingPmxcfs } from './cluster-service.ts';
import {
  type CommandDeclaration,
  completions,
  optionNames,
  optionsOf,
  type Parameters,
  type ToolDeclaration,
  toolForHost,
} from './declaration.ts';
import { PveParameterError } from './errors.ts';
import { fileWarnings } from './file-warnings.ts';
import { parseParameters } from './parameters.ts';
import { findCommand } from './subcommand.ts';
import { rejectUnsimulatedOptions } from './unsimulated-options.ts';
import { synopsis, usageInFull, usageListing } from './usage.ts';

/** Exit status for any command-line error. */
const USAGE_EXIT = 255;

function reportBadCommand(tool: ToolDeclaration, process: Process): number {
  const found = findCommand(tool, process.args);
  if (found.kind === 'command') return 0;
  const typed = [tool.name, ...found.words].join(' ');
  const problem = process.args.length === 0 ? 'no command specified' : `${found.kind} command '${typed}'`;
  const within = found.kind === 'incomplete' && found.words.length > 0 ? found.within : tool.commands;
  const isGroup = within.every((command) => command.words.length > 1);
  process.err(`ERROR: ${problem}\n${usageListing(tool, isGroup ? within : tool.commands)}`);
  return USAGE_EXIT;
}

/** Runs a command. Parameter errors are printed with its usage line. */
function* runCommand(
  process: Process,
  usage: string,
  { run }: CommandDeclaration,
  parameters: Parameters,
): ProgramRun {
  try {
    return yield* run(process, parameters);
  } catch (error) {
    if (error instanceof ClusterFileError) {
      process.err(`${error.message}\n`);
      return USAGE_EXIT;
    }
    if (!(error instanceof PveParameterError)) throw error;
    process.err(`${error.message}\n${usage}\n`);
    return USAGE_EXIT;
  }
}

function* runTool(tool: ToolDeclaration, process: Process): ProgramRun {
  const found = findCommand(tool, process.args);
  if (found.kind !== 'command') return reportBadCommand(tool, process);
  const { command } = found;
  if (command.unsimulatedUsage !== undefined) return yield* command.run(process, { text: {}, rest: [] });
  return yield* parseAndRun(tool, command, process, found.args);
}

function* parseAndRun(
  tool: ToolDeclaration,
  command: CommandDeclaration,
  process: Process,
  args: readonly string[],
): ProgramRun {
  const refused = reportMissingPmxcfs(process, command);
  if (refused !== undefined) return refused;
  const parsed = parseParameters(command, args);
  if (!parsed.ok) {
    rejectUnsimulatedOptions(process, tool.name, command, args);
    process.err(`${parsed.lines.join('\n')}\n${synopsis(tool, command)}\n`);
    return USAGE_EXIT;
  }
  for (const warning of fileWarnings(process, tool.name, parsed.parameters)) process.err(`${warning}\n`);
  return yield* runCommand(process, synopsis(tool, command), command, parsed.parameters);
}

function showHelp(tool: ToolDeclaration, process: Process, { text, rest }: Parameters): number {
  if (rest.length === 0) {
    process.out(usageListing(tool));
    return 0;
  }
  const found = findCommand(tool, rest);
  if (found.kind === 'command') {
    const isVerbose = text.verbose === '1';
    process.out(isVerbose ? usageInFull(tool, found.command) : `USAGE: ${synopsis(tool, found.command)}\n`);
    return 0;
  }
  if (found.kind === 'incomplete' && found.within.length < tool.commands.length) {
    process.out(usageListing(tool, found.within));
    return 0;
  }
  const typed = [tool.name, ...found.words].join(' ');
  process.err(`ERROR: ${found.kind} command '${typed}'\n${usageListing(tool)}`);
  return USAGE_EXIT;
}

function helpCommand(tool: () => ToolDeclaration): CommandDeclaration {
  return {
    words: ['help'],
    implementedBy: 'help',
    arguments: [
      {
        name: 'extra-args',
        type: 'string',
        isOptional: true,
        isRest: true,
        description: 'Command to show help for.',
      },
    ],
    options: [{ name: 'verbose', type: 'boolean', description: 'Also describe each argument and option.' }],
    description: 'List the commands, or show how to use one of them.',
    run: (process, parameters) =>
      syncProgram(() => showHelp(toolForHost(process, tool()), process, parameters)),
  };
}

function completeTool(
  tool: ToolDeclaration,
  process: Pick<Process, 'ctx' | 'host'>,
  words: readonly string[],
): readonly Completion[] {
  const typed = words.at(-1) ?? '';
  const found = findCommand(tool, words.slice(0, -1));
  if (found.kind !== 'command') {
    const next = found.within.flatMap((command) => command.words[found.words.length] ?? []);
    return found.kind === 'incomplete' ? completions([...new Set(next)], typed) : [];
  }
  const { command, args } = found;
  if (typed.startsWith('-')) {
    return completions(
      optionsOf(command)
        .flatMap(optionNames)
        .map((name) => `--${name}`),
      typed,
    );
  }
  const position = args.filter((word) => !word.startsWith('-')).length;
  return completions(command.arguments[position]?.candidates?.(process) ?? [], typed);
}

/** A program together with its declaration. */
export interface ToolProgram extends Program {
  readonly tool: ToolDeclaration;
}

/** Creates a program from a tool declaration and adds the `help` subcommand. */
export function toolProgram(
  declared: ToolDeclaration,
  about: Pick<Program, 'summary' | 'manual' | 'availability'>,
): ToolProgram {
  const tool: ToolDeclaration = {
    name: declared.name,
    commands: [...declared.commands, helpCommand(() => tool)],
  };
  return {
    ...about,
    tool,
    name: tool.name,
    run: (process) => runTool(toolForHost(process, tool), process),
    complete: (process, words) => completeTool(toolForHost(process, tool), process, words.slice(1)),
  };
}

/** Creates a program for a tool without subcommands. */
export function singleCommandProgram(
  name: string,
  command: CommandDeclaration,
  about: Pick<Program, 'summary' | 'manual' | 'availability'>,
): ToolProgram {
  const tool: ToolDeclaration = { name, commands: [command] };
  return {
    ...about,
    tool,
    name,
    run(process) {
      const [own = command] = toolForHost(process, tool).commands;
      if (process.args[0] !== 'help') return parseAndRun(tool, own, process, process.args);
      return syncProgram(() => {
        process.out(usageInFull(tool, own));
        return 0;
      });
    },
    complete(process, words) {
      const typed = words.at(-1) ?? '';
      const isOption = typed.startsWith('-');
      const names = toolForHost(process, tool).commands.flatMap(optionsOf).flatMap(optionNames);
      const argument = command.arguments[words.length - 2] ?? command.arguments.at(-1);
      return completions(
        isOption ? names.map((option) => `--${option}`) : (argument?.candidates?.(process) ?? []),
        typed,
      );
    },
  };
}
