/** `pvesh`: the API on the command line. A command's options depend on its API path. */
import { endpointOf } from '../../api/get.ts';
import { apiPaths } from '../../api/path-table.ts';
import { clusterNodes } from '../../pve-cli/cluster-nodes.ts';
import {
  type CommandDeclaration,
  enumValidator,
  type OptionDeclaration,
  type Parameters,
  type ToolDeclaration,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { toolProgram } from '../../pve-cli/tool.ts';
import { synopsis, usageInFull } from '../../pve-cli/usage.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { actionOf, optionsOfAction, parametersOf } from './actions.ts';
import { runModifyingCall } from './change.ts';
import { isMethod, type Method, methods } from './methods.ts';
import { getPath, listPath } from './queries.ts';
import { resolvePath } from './resolve.ts';

const API_MODULE = 'PVE::CLI::pvesh';

/** Paths for completion: those whose only placeholder is `{node}`, expanded for each node, and those with none. */
function knownPaths(where: Pick<Process, 'ctx' | 'host'>): string[] {
  const nodes = clusterNodes(where);
  return apiPaths
    .flatMap(({ pattern }) => nodes.map((node) => pattern.replace('{node}', node)))
    .filter((path, at, all) => !path.includes('{') && all.indexOf(path) === at);
}

const pathArgument = {
  name: 'api_path',
  type: 'string',
  candidates: knownPaths,
  description: 'API path.',
} as const;
const noProxy: OptionDeclaration = { name: 'noproxy', type: 'boolean', description: 'Ask no other node.' };

/** An API path as typed, and the host on which it is resolved. */
interface TypedPath {
  readonly where: Pick<Process, 'ctx' | 'host'>;
  readonly path: string;
}

/** The parameters of a method on a path, and their checks. */
function schemaOf(
  method: Method,
  typed: TypedPath | undefined,
): Pick<CommandDeclaration, 'options' | 'verifyTogether'> {
  const found = typed === undefined ? 'unknown' : resolvePath(typed.where, typed.path, method);
  if (typed === undefined || typeof found === 'string') return { options: [] };
  if (method === 'get') return { options: endpointOf(found)?.options ?? [] };
  const action = actionOf(typed.where, method, found);
  if (action === undefined) return { options: [] };
  return {
    options: optionsOfAction(action, found),
    verifyTogether: ({ text }) => action.verifyTogether?.(parametersOf(action, found, text)) ?? [],
  };
}

function methodCommand(method: Method, typed: TypedPath | undefined): CommandDeclaration {
  const schema = schemaOf(method, typed);
  return {
    ...schema,
    words: [method],
    implementedBy: API_MODULE,
    arguments: [pathArgument],
    options: [noProxy, ...schema.options],
    hasFormatOptions: true,
    description: `Call '${method}' on a path.`,
    run: (process, parameters) =>
      catchPveError(process, () =>
        method === 'get' ? getPath(process, parameters) : runModifyingCall(process, method, parameters),
      ),
  };
}

/** `pvesh usage`: prints the usage of a method on a path. */
function showUsage(process: Process, { text }: Parameters): number {
  const { api_path: path = '', command: word = 'get' } = text;
  const method = isMethod(word) ? word : 'get';
  const found = resolvePath(process, path, method);
  if (found === 'unknown')
    fail(text.command === undefined ? `no such resource '${path}'` : `no '${method}' handler for '${path}'`);
  if (found === 'pending' || text.returns === '1') fail(`pvesh usage ${path}: not simulated yet`);
  const tool: ToolDeclaration = { name: 'pvesh', commands: [] };
  const call = {
    ...methodCommand(method, undefined),
    words: [method, path],
    arguments: [],
    hasFormatOptions: false,
  };
  const shown = { ...call, options: schemaOf(method, { where: process, path }).options };
  process.out(text.verbose === '1' ? usageInFull(tool, shown) : `USAGE: ${synopsis(tool, shown)}\n`);
  return 0;
}

const usageCommand: CommandDeclaration = {
  words: ['usage'],
  implementedBy: API_MODULE,
  arguments: [pathArgument],
  options: [
    {
      name: 'command',
      type: 'string',
      valueText: `<${methods.toSorted().join(' | ')}>`,
      refuse: enumValidator(methods.toSorted()),
      candidates: () => methods,
      description: 'API command.',
    },
    { name: 'returns', type: 'boolean', description: 'What it gives, too.' },
    { name: 'verbose', type: 'boolean', description: 'Explain every option.' },
  ],
  description: 'Show how a path is called.',
  run: (process, parameters) =>
    catchPveError(process, () => syncProgram(() => showUsage(process, parameters))),
};

function toolFor(typed: TypedPath | undefined): Program {
  const commands = [
    ...methods.map((method) => methodCommand(method, typed)),
    {
      ...methodCommand('get', typed),
      words: ['ls'],
      description: 'List what lies below a path.',
      run: (process: Process, parameters: Parameters) =>
        catchPveError(process, () => listPath(process, parameters)),
    },
    usageCommand,
  ];
  return toolProgram({ name: 'pvesh', commands }, ABOUT);
}

const ABOUT = {
  availability: { role: 'pve' },
  summary: {
    de: 'Die API von Proxmox VE abfragen',
    en: 'Query the Proxmox VE API',
  },
  manual: `NAME
       pvesh - the API of Proxmox VE on the command line

SYNOPSIS
       pvesh get PATH [--output-format text | json | json-pretty | yaml]
       pvesh set | create | delete PATH [--OPTION VALUE]...
       pvesh ls PATH
       pvesh usage PATH [--command create]

DESCRIPTION
       Everything the web interface shows comes from paths such as /cluster/resources or /nodes/NODE/tasks. get prints what
       a path gives, as a table or as data for scripts; ls lists what lies below it. A path below /nodes/NODE is asked for on
       that node, over ssh.

       Of the five letters that ls shows, D is a path with others below it; r, w, c and d are what get, set, create and
       delete may be used for. They do what the commands of the other tools do: create /nodes/NODE/qemu/100/status/start is
       qm start 100. What a task does is logged, and then the task is named.`,
} as const;

/** Options that may precede the command, a legacy of pvesh's interactive shell. */
const EARLY_OPTIONS: Readonly<Record<string, string>> = { '--noproxy': '--noproxy', '--nooutput': '--quiet' };

function moveEarlyOptions(args: readonly string[]): string[] {
  const first = args.findIndex((word) => !Object.hasOwn(EARLY_OPTIONS, word));
  if (first <= 0) return [...args];
  return [...args.slice(first), ...args.slice(0, first).map((word) => EARLY_OPTIONS[word] ?? word)];
}

export const pvesh: Program = {
  ...toolFor(undefined),
  run(caller) {
    const process = { ...caller, args: moveEarlyOptions(caller.args) };
    const [command, path] = process.args;
    if (isMethod(command) && path !== undefined && resolvePath(process, path, command) === 'unknown') {
      process.err(`No '${command}' handler defined for '${path}'\n`);
      return syncProgram(() => 1);
    }
    if (isMethod(command) && path !== undefined && resolvePath(process, path, command) === 'pending') {
      return catchPveError(process, () => fail(`pvesh ${command} ${path}: not simulated yet`));
    }
    return toolFor(path === undefined ? undefined : { where: process, path }).run(process);
  },
};
