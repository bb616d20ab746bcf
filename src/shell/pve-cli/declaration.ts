/**
 * Declarations of Proxmox VE command-line tools. Parsing, usage text, validation and completion are all derived from
 * them.
 */

import { memoize } from '#simulator/kernel/memoize.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { valueError } from '#simulator/settings/check.ts';
import { ownEntry, type Schema } from '#simulator/settings/property-string.ts';
import type { Completion, Process, ProgramRun } from '../types.ts';

/** The Proxmox VE releases that have a command or parameter. */
interface ReleaseRange {
  /** The first release with the command or parameter, such as `8` or `9.1`. Absent if it has always existed. */
  readonly since?: string;
  /** The first release that no longer has it in this form. */
  readonly until?: string;
}

export interface ParameterDeclaration extends ReleaseRange, Schema {
  readonly name: string;
  /**
   * Whether the value is a list. Items are separated by commas and validated separately, and the option may be
   * repeated.
   */
  readonly isList?: boolean;
  /** The value placeholder in the usage text, such as `[address=]<IP>`. Defaults to the type, such as `<string>`. */
  readonly valueText?: string;
  /**
   * Validates a value of the right type. Returns the tool's error message, or undefined if it is valid. `name` is the
   * concrete parameter name, such as `net0`.
   */
  readonly refuse?: (value: string, name: string) => string | undefined;
  /** Returns the values that tab completion offers on this host. */
  readonly candidates?: (process: Pick<Process, 'ctx' | 'host'>) => readonly string[];
  readonly description: string;
}

interface ArgumentDeclaration extends ParameterDeclaration {
  readonly isOptional?: boolean;
  /** Takes all remaining arguments. */
  readonly isRest?: boolean;
}

export interface OptionDeclaration extends ParameterDeclaration {
  /** The option is rejected as not simulated, with or without a value. */
  readonly isUnsimulated?: boolean;
  /** The highest index of a numbered option: with 7, `link[n]` expands to `link0` to `link7`. */
  readonly highestNumber?: number;
}

/** A command's validated parameters. `text` holds the values by parameter name, and `rest` those of a rest argument. */
export interface Parameters {
  readonly text: Readonly<Record<string, string>>;
  readonly rest: readonly string[];
}

export interface CommandDeclaration extends ReleaseRange {
  /** The command's name: `['qdevice', 'setup']`, or one word for a plain command. */
  readonly words: readonly string[];
  /** The command that this is an alias of. An alias cannot be abbreviated and is not listed. */
  readonly aliasOf?: readonly string[];
  /** The upstream class that implements the command. The usage text groups and orders commands by class. */
  readonly implementedBy: string;
  readonly arguments: readonly ArgumentDeclaration[];
  readonly options: readonly OptionDeclaration[];
  /** Set for a command that is not simulated: the rest of its usage line. Its arguments are not validated. */
  readonly unsimulatedUsage?: string;
  /** The result is a table, formatted according to `FORMAT_OPTIONS`. */
  readonly hasFormatOptions?: boolean;
  /** Validates combinations of individually valid values. Returns error lines in the upstream schema's wording. */
  readonly verifyTogether?: (parameters: Parameters) => readonly string[];
  readonly description: string;
  readonly run: (process: Process, parameters: Parameters) => ProgramRun;
}

/** Returns the commands plus their aliases, such as `move-disk` for `disk move`. */
export function withAliases(
  commands: readonly CommandDeclaration[],
  aliases: Readonly<Record<string, string>>,
): readonly CommandDeclaration[] {
  const others = Object.entries(aliases).flatMap(([alias, name]) =>
    commands
      .filter(({ words }) => words.join(' ') === name)
      .map((command) => ({ ...command, words: [alias], aliasOf: command.words })),
  );
  return [...commands, ...others];
}

/** Declares a string option without validation. */
export function stringOption(name: string, description: string): OptionDeclaration {
  return { name, type: 'string', description };
}

/** The `--delete` option of the commands that change settings. */
export const deleteOption: OptionDeclaration = {
  name: 'delete',
  type: 'string',
  isList: true,
  description: 'Settings to remove, separated by commas.',
};

/** Creates a validator for an enumeration, with the upstream schema's error message. */
export function enumValidator(words: readonly string[]): (value: string) => string | undefined {
  return (value) => valueError({ type: 'string', choices: words }, value);
}

const FORMATS = ['json', 'json-pretty', 'text', 'yaml'];

/** The output format options. */
const FORMAT_OPTIONS: readonly OptionDeclaration[] = [
  {
    name: 'human-readable',
    type: 'boolean',
    description: 'Show sizes, durations and percentages in readable units instead of raw numbers.',
  },
  { name: 'noborder', type: 'boolean', description: 'Print the table without borders.' },
  { name: 'noheader', type: 'boolean', description: 'Print the table without column headings.' },
  {
    name: 'output-format',
    type: 'string',
    valueText: `<${FORMATS.join(' | ')}>`,
    refuse: enumValidator(FORMATS),
    description: 'Format of the output. Default: text.',
  },
  { name: 'quiet', type: 'boolean', description: 'Do not print the result.' },
];

export interface ToolDeclaration {
  readonly name: string;
  readonly commands: readonly CommandDeclaration[];
}

/** The release that introduced each of these options, for all commands. */
const SINCE: Readonly<Record<string, string>> = {
  'allow-ksm': '9.1',
  'amd-sev': '8',
  'auto-rebalance': '9.1',
  ciupgrade: '8',
  'confirmation-password': '8',
  'content-dirs': '8',
  'create-base-path': '8',
  'create-subdirs': '8',
  'dev[n]': '8',
  download: '8',
  entrypoint: '9.1',
  env: '9.1',
  'ha-managed': '9.1',
  'import-working-storage': '8',
  'intel-tdx': '9.1',
  'nets-host-mtu': '9',
  'osds-per-device': '8',
  'overrule-shutdown': '8',
  'saferemove-stepsize': '9.1',
  'skip-cert-verification': '8',
  'snapshot-as-volume-chain': '9.1',
  'virtiofs[n]': '8',
  'with-conntrack-state': '9',
  'zfs-base-path': '9.1',
};

/** Whether an option of this name was introduced after the host's release. */
export function isOptionTooNew({ ctx, host }: Pick<Process, 'ctx' | 'host'>, name: string): boolean {
  const since = ownEntry(SINCE, name);
  return since !== undefined && !isPveAtLeast(ctx.world.os[host], since);
}

/** The restricted tools by `pveVersion`. */
const restricted = new WeakMap<ToolDeclaration, Map<string | undefined, ToolDeclaration>>();

/** Restricts a tool to the commands and options of the host's release. */
export function toolForHost(
  { ctx, host }: { readonly ctx: Pick<Process['ctx'], 'world'>; readonly host: Process['host'] },
  tool: ToolDeclaration,
): ToolDeclaration {
  const os = ctx.world.os[host];
  const byVersion = restricted.get(tool) ?? new Map<string | undefined, ToolDeclaration>();
  const known = byVersion.get(os?.pveVersion);
  if (known) return known;
  const isAtLeast = (release: string) => isPveAtLeast(os, release);
  const has = ({ since, until }: ReleaseRange) =>
    (since === undefined || isAtLeast(since)) && (until === undefined || !isAtLeast(until));
  const commands = tool.commands.filter(has).map((command) => ({
    ...command,
    options: command.options.filter((option) => has({ since: SINCE[option.name], ...option })),
  }));
  const own = { ...tool, commands };
  restricted.set(tool, byVersion.set(os?.pveVersion, own));
  return own;
}

/** Expands a declaration to its option names: `link[n]` gives link0 to link7. */
export function optionNames(option: OptionDeclaration): string[] {
  if (option.highestNumber === undefined) return [option.name];
  const stem = option.name.replace('[n]', '');
  return Array.from({ length: option.highestNumber + 1 }, (_, number) => `${stem}${number}`);
}

/** All options of a command, including the format options. */
export function optionsOf({ options, hasFormatOptions }: CommandDeclaration): readonly OptionDeclaration[] {
  return hasFormatOptions ? [...options, ...FORMAT_OPTIONS] : options;
}

/** A command's options by their full names. Numbered options give `qm set` hundreds of them. */
export const optionsByName = memoize(
  (command: CommandDeclaration): ReadonlyMap<string, OptionDeclaration> => {
    const byName = new Map<string, OptionDeclaration>();
    for (const option of optionsOf(command))
      for (const name of optionNames(option)) if (!byName.has(name)) byName.set(name, option);
    return byName;
  },
);

/** Finds an option by its full name. */
export function findOption(command: CommandDeclaration, name: string): OptionDeclaration | undefined {
  return optionsByName(command).get(name);
}

export function completions(texts: readonly string[], typed: string): Completion[] {
  return texts.filter((text) => text.startsWith(typed)).map((text) => ({ text, isFinal: true }));
}
