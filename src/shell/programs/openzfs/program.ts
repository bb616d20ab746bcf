/** Builds the zpool and zfs shell programs from their declarations. */

import { isAtLeast } from '#simulator/zfs/features.ts';
import { catchUpWorkloads } from '#simulator/zfs/guest-workload.ts';
import { zfsOf } from '#simulator/zfs/pool-state.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Completion, Process, Program, ProgramRun } from '../../types.ts';
import type { Subcommand, Tool } from './declaration.ts';
import { CommandExit, Invocation } from './invocation.ts';
import { adaptToVersion } from './older-versions.ts';
import { withTxgWait } from './txg-wait.ts';
import { usageText } from './usage.ts';
import { openZfsRelease } from './version.ts';

/** The exit status that results from `return (-1)` in C. */
const FAILED = 255;
const USAGE_EXIT = 2;

/** `help` topics that have a manual page but are not subcommands. */
const TOPICS = ['concepts', 'props'];

function allSubcommands(tool: Tool): readonly Subcommand[] {
  return tool.groups.flat();
}

/** Finds a subcommand by name or alias. */
function findSubcommand(tool: Tool, name: string): Subcommand | undefined {
  return allSubcommands(tool).find(
    (subcommand) => subcommand.name === name || subcommand.aliases?.includes(name) === true,
  );
}

function* help(tool: Tool, process: Process): ProgramRun {
  const topic = process.args[1];
  const isSelf = topic === undefined || topic === tool.name;
  const page = isSelf ? tool.name : `${tool.name}${TOPICS.includes(topic) ? '' : '-'}${topic}`;
  if (Object.hasOwn(process.ctx.world.os[process.host]?.packages ?? {}, 'man-db')) {
    return yield* process.spawn(process.host, `man ${page}`);
  }
  process.err("couldn't run man program: No such file or directory\n");
  return FAILED;
}

function* runSubcommand(subcommand: Subcommand, call: Invocation): ProgramRun {
  try {
    return yield* withTxgWait(call.process, () => subcommand.run(call));
  } catch (end) {
    if (end instanceof CommandExit) return end.exitCode;
    throw end;
  }
}

function unrecognized(tool: Tool, process: Process, name: string | undefined): number {
  process.err(name === undefined ? 'missing command\n' : `unrecognized command '${name}'\n`);
  process.err(usageText(tool));
  return USAGE_EXIT;
}

/**
 * Throws `NotSimulated` for commands that depend on the files of the root dataset. The simulator does not store the
 * system's files there, so the results would be wrong.
 */
function rejectSystemChange({ ctx, host, args }: Process): void {
  if (!ctx.world.os[host]?.zfsRoot || !args.some((word) => word.startsWith('rpool/ROOT'))) return;
  const needsFiles =
    /^(?:clone|diff|rename|rollback|send) |^(?:set|inherit) .*\b(?:canmount|mountpoint|readonly)\b/;
  if (needsFiles.test(args.join(' '))) throw new NotSimulated(`${args[0]} on the root file system`);
}

function runTool(tool: Tool, process: Process): ProgramRun {
  catchUpWorkloads(process.ctx, process.host);
  rejectSystemChange(process);
  const [name, ...args] = process.args;
  if (name === '-?' || name === '--help') {
    return syncProgram(() => {
      process.out(usageText(tool));
      return 0;
    });
  }
  if (name === '-V' || name === '--version') {
    return syncProgram(() => {
      const { user, kernel } = openZfsRelease(process);
      process.out(`${user}\n${kernel}\n`);
      return 0;
    });
  }
  if (name === 'help') return help(tool, process);
  const subcommand = name === undefined ? undefined : findSubcommand(tool, name);
  if (subcommand !== undefined)
    return runSubcommand(subcommand, new Invocation(tool, subcommand, process, args));
  const set = name?.includes('=') === true ? findSubcommand(tool, 'set') : undefined;
  if (set !== undefined) return runSubcommand(set, new Invocation(tool, set, process, process.args));
  return syncProgram(() => unrecognized(tool, process, name));
}

function completions(texts: readonly string[], typed: string): readonly Completion[] {
  return texts.filter((text) => text.startsWith(typed)).map((text) => ({ text, isFinal: true }));
}

function optionWords({ options }: Subcommand): readonly string[] {
  const letters = [...options.short.replaceAll(':', '')].map((letter) => `-${letter}`);
  return [...letters, ...(options.long ?? []).map(({ name }) => `--${name}`)];
}

function complete(
  tool: Tool,
  process: Pick<Process, 'ctx' | 'host'>,
  words: readonly string[],
): readonly Completion[] {
  const typed = words.at(-1) ?? '';
  const [, name = ''] = words;
  if (words.length <= 2) return completions([...allSubcommands(tool).map((one) => one.name), 'help'], typed);
  const subcommand = findSubcommand(tool, name);
  if (name === 'help')
    return completions(
      allSubcommands(tool).map((one) => one.name),
      typed,
    );
  if (subcommand === undefined) return [];
  if (typed.startsWith('-')) return completions(optionWords(subcommand), typed);
  const position = words.slice(2, -1).filter((word) => !word.startsWith('-')).length;
  const kind = subcommand.operands?.[position] ?? subcommand.operands?.at(-1);
  return kind === undefined ? [] : completions(tool.candidates(process, kind), typed);
}

/** Adapts the tool's subcommands to the host's OpenZFS version. */
function toolOn({ ctx, host }: Pick<Process, 'ctx' | 'host'>, tool: Tool): Tool {
  const version = zfsOf(ctx.world, host)?.version;
  if (!version) return tool;
  const isKnown = ({ since }: Subcommand) => !since || isAtLeast(version, since);
  const groups = tool.groups.map((group) => group.filter(isKnown).map((one) => adaptToVersion(one, version)));
  return { ...tool, groups };
}

/** Creates a shell program from a tool declaration. */
export function openZfsProgram(tool: Tool, summary: Program['summary']): Program {
  return {
    name: tool.name,
    directory: '/usr/sbin',
    availability: { packageName: 'zfsutils-linux' },
    summary,
    run: (process) => runTool(toolOn(process, tool), process),
    complete: (process, words) => complete(toolOn(process, tool), process, words),
  };
}
