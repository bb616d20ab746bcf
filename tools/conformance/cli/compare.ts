/** Compares how the shell's Proxmox VE tools parse their arguments with upstream's synopses. */
import type {
  CommandDeclaration,
  ParameterDeclaration,
  ToolDeclaration,
} from '#shell/pve-cli/declaration.ts';
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import { RELEASES } from '#simulator/scenarios/releases.ts';
import { normaliseBoolean } from '#simulator/settings/values.ts';
import { type ParsingShell, parsingShell } from './parsing-shell.ts';
import { fillerOf, probesOf } from './probes.ts';
import type { UpstreamCommand, UpstreamParameter, UpstreamSchema } from './schema.ts';

/** The result for a command or a parameter. */
export interface Finding {
  readonly kind: 'command' | 'parameter';
  /** Such as `qm set`, `qm set <vmid>` or `qm set --keyboard`. */
  readonly id: string;
  /** Absent if the shell agrees with upstream. */
  readonly difference?: string;
  /** The shell has the parameter, but answers "not simulated" to every valid value. */
  readonly isUnsimulated?: boolean;
  readonly isDefaultCompared?: boolean;
}

export interface Comparison {
  readonly release: PveRelease;
  /** The schema's version that the release was compared with. */
  readonly version: string;
  readonly findings: readonly Finding[];
}

/** One command in one release. `upstream` has only the parameters of that release. */
interface Subject {
  readonly shell: ParsingShell;
  readonly words: readonly string[];
  readonly upstream: UpstreamCommand;
  readonly declared: CommandDeclaration;
}

/** The line was refused before any value was checked. */
const NOT_PARSED = /^(?:Unknown option|Option |400 too|400 not)/;
const NOT_SIMULATED = 'not simulated';
/** A complaint can span lines. It ends before the next one, or before the usage line. */
const COMPLAINT_END = /\n(?=[\w-]+: |[^\n]*\n$)/;

const concreteName = ({ name }: { readonly name: string }) => name.replace('[n]', '0');

/** The command line with `value` for the parameter, or without the parameter, and with all else that is required. */
function lineWith({ words, upstream }: Subject, parameter: UpstreamParameter, value?: string): string[] {
  const [conditionName, conditionValue] = parameter.when?.split('=') ?? [];
  const typedFor = (one: UpstreamParameter) => {
    if (one === parameter) return value;
    return one.name === conditionName ? conditionValue : fillerOf(one);
  };
  const last = upstream.args.findLastIndex((one) => one.required || one === parameter);
  const args = upstream.args.slice(0, last + 1).flatMap((one) => typedFor(one) ?? []);
  const options = upstream.options
    .filter((one) => one.required || one === parameter)
    .flatMap((one) => (typedFor(one) === undefined ? [] : `--${concreteName(one)}=${typedFor(one)}`));
  return [...words, ...options, '--', ...args];
}

/** What the tool says about the parameter, or about the line as a whole. Empty if it has no objection. */
function complaintAbout(subject: Subject, parameter: UpstreamParameter, value?: string): string {
  const output = subject.shell.type(lineWith(subject, parameter, value));
  if (!output.startsWith('400 Parameter verification failed.')) return output.split('\n')[0] ?? '';
  const prefix = `${concreteName(parameter)}: `;
  const own = output.split(COMPLAINT_END).find((part) => part.startsWith(prefix));
  return own?.slice(prefix.length) ?? '';
}

function presenceDifference(subject: Subject, parameter: UpstreamParameter): string | undefined {
  const { args } = subject.upstream;
  // An argument cannot be left out before one that is required.
  if (args.includes(parameter) && parameter !== args.findLast((one) => one.required || one === parameter))
    return undefined;
  const complaint = complaintAbout(subject, parameter);
  if (complaint.includes(NOT_SIMULATED)) return undefined;
  const isRequired = /property is missing|not enough arguments/.test(complaint);
  if (isRequired === (parameter.required ?? false)) return undefined;
  return isRequired ? 'is required, but optional upstream' : 'is optional, but required upstream';
}

/** The default that a declaration has, or that its help text names as a number. */
function declaredDefault({ default: value, description }: ParameterDeclaration): string | undefined {
  return value ?? /(?:Default:|default is) (\d+(?:\.\d+)?)\b/.exec(description)?.[1];
}

function compareParameter(subject: Subject, parameter: UpstreamParameter): Finding {
  const { words, upstream, declared } = subject;
  const isArgument = upstream.args.includes(parameter);
  const id = [...words, isArgument ? `<${parameter.name}>` : `--${parameter.name}`].join(' ');
  const answers = probesOf(parameter).map((probe) => ({
    probe,
    text: complaintAbout(subject, parameter, probe.value),
  }));
  const simulated = answers.filter(({ text }) => !text.includes(NOT_SIMULATED));
  const wrong = simulated.find(({ probe, text }) => NOT_PARSED.test(text) || !probe.isRight(text));
  const own = (isArgument ? declared.arguments : declared.options).find(
    ({ name }) => name === parameter.name,
  );
  const ownDefault = own && declaredDefault(own);
  // Some defaults are descriptions, such as "same as user".
  const upstreamDefault = /^\S+$/.exec(parameter.default ?? '')?.[0];
  const isDefaultCompared = ownDefault !== undefined && upstreamDefault !== undefined;
  const isSameDefault =
    ownDefault === (parameter.type === 'boolean' ? normaliseBoolean(upstreamDefault ?? '') : upstreamDefault);
  const differences = [
    wrong && `'${wrong.probe.value}' ${wrong.text === '' ? 'is accepted' : `gives: ${wrong.text}`}`,
    presenceDifference(subject, parameter),
    isDefaultCompared && !isSameDefault
      ? `has the default ${ownDefault} instead of ${upstreamDefault}`
      : undefined,
  ];
  const isUnsimulated = simulated.length < answers.length && simulated.every(({ text }) => text !== '');
  return { kind: 'parameter', id, difference: differences.find(Boolean), isUnsimulated, isDefaultCompared };
}

const NOT_UPSTREAM = 'does not exist upstream';

/** The options that the shell declares, or other versions have, and that this release does not call unknown. */
function extraOptions(subject: Subject, ofAnyVersion: readonly UpstreamParameter[]): Finding[] {
  const { shell, words, upstream, declared } = subject;
  const isUpstream = (name: string) => upstream.options.some((option) => option.name === name);
  const isUnknown = (name: string) =>
    shell.type([...words, `--${concreteName({ name })}=1`]).startsWith('Unknown option');
  return [...new Set([...declared.options, ...ofAnyVersion].map(({ name }) => name))]
    .filter((name) => !isUpstream(name) && !isUnknown(name))
    .map((name) => ({ kind: 'parameter', id: [...words, `--${name}`].join(' '), difference: NOT_UPSTREAM }));
}

function commandDifference(
  upstream: UpstreamCommand,
  declared: CommandDeclaration | undefined,
): string | undefined {
  if (declared === undefined) return 'is unknown';
  if (declared.aliasOf?.join(' ') !== upstream.alias_of) return 'is not the same alias';
  const hasOptions = declared.aliasOf === undefined && declared.unsimulatedUsage === undefined;
  if (hasOptions && !declared.hasFormatOptions !== !upstream.format_options)
    return 'differs in its format options';
  return undefined;
}

function compareTool(
  shell: ParsingShell,
  tool: ToolDeclaration,
  all: Readonly<Record<string, UpstreamCommand>>,
  version: string,
): Finding[] {
  const isInVersion = (entry: { readonly in?: readonly string[] }) => entry.in?.includes(version) ?? true;
  const commands = new Map(Object.entries(all).filter(([, command]) => isInVersion(command)));
  const own = new Map(tool.commands.map((command) => [command.words.join(' '), command]));
  return [...new Set([...commands.keys(), ...own.keys()])].flatMap((name): Finding[] => {
    const [command, declared, id] = [commands.get(name), own.get(name), `${tool.name} ${name}`];
    if (command === undefined) return [{ kind: 'command', id, difference: NOT_UPSTREAM }];
    const finding: Finding = { kind: 'command', id, difference: commandDifference(command, declared) };
    if (declared === undefined || command.alias_of !== undefined) return [finding];
    const upstream = {
      ...command,
      args: command.args.filter(isInVersion),
      options: command.options.filter(isInVersion),
    };
    const subject = { shell, words: id.split(' '), upstream, declared };
    const parameters = [...upstream.args, ...upstream.options].map((one) => compareParameter(subject, one));
    return [finding, ...parameters, ...extraOptions(subject, command.options)];
  });
}

/**
 * Compares each simulated release with the schema's version of the same major number. Programs that do not use the
 * tools' common parser, such as `pveversion`, are left out.
 */
export function compareReleases({ versions, tools }: UpstreamSchema): Comparison[] {
  return RELEASES.flatMap((release) => {
    const version = versions.findLast((one) => one.split('.')[0] === release.split('.')[0]);
    if (version === undefined) return [];
    const shell = parsingShell(release);
    const findings = shell.tools.flatMap((tool) => {
      const commands = tools[tool.name];
      return commands ? compareTool(shell, tool, commands, version) : [];
    });
    return [{ release, version, findings }];
  });
}
