/** `pvenode acme plugin`: manages the challenge plugins that prove ownership of a domain. */
import { utf8Bytes } from '#simulator/os/files/utf8.ts';
import type { Section } from '#simulator/pmxcfs/section-config.ts';
import { splitList } from '#simulator/settings/values.ts';
import { flag, optional, type Properties, text as textProperty } from '../../api/schema.ts';
import { readFile } from '../../files.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import {
  type CommandDeclaration,
  enumValidator,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { printResult } from '../../pve-cli/print-result.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { readPlugins, writePlugins } from './acme-files.ts';

const TYPES = ['dns', 'standalone'];
const PROPERTIES: Properties = {
  plugin: textProperty,
  type: textProperty,
  api: optional(textProperty),
  data: optional(textProperty),
  disable: optional(flag),
  nodes: optional(textProperty),
  'validation-delay': optional(textProperty),
};

function rowOf({ id, type, properties }: Section) {
  return { plugin: id, type, ...properties };
}

/**
 * Replaces the `--data` file name with the file's API settings in Base64.
 * @throws PveError if the file does not exist
 */
function settingsOf(process: Process, { data, ...given }: Parameters['text']): Parameters['text'] {
  if (data === undefined) return given;
  const file = readFile(process, data);
  return {
    ...given,
    data: file.ok
      ? btoa(String.fromCharCode(...utf8Bytes(file.value)))
      : fail(`unable to open file '${data}' - No such file or directory`),
  };
}

function change(process: Process, act: (plugins: readonly Section[]) => readonly Section[]): number {
  return underClusterLock(process, 'file-priv_acme_plugins_cfg', undefined, () =>
    writePlugins(process, act(readPlugins(process))),
  );
}

function add(process: Process, { text: { id = '', type = '', ...given } }: Parameters): number {
  const properties = settingsOf(process, given);
  return change(process, (plugins) => {
    if (plugins.some((plugin) => plugin.id === id)) fail(`ACME plugin ID '${id}' already exists`);
    if (type === 'dns' && properties.api === undefined) fail("missing value for required option 'api'");
    return [...plugins, { type, id, properties }];
  });
}

function modify(process: Process, { text: { id = '', delete: gone = '', ...given } }: Parameters): number {
  const properties = settingsOf(process, given);
  return change(process, (plugins) => {
    const before = plugins.find((plugin) => plugin.id === id) ?? fail(`ACME plugin '${id}' not defined`);
    const kept = Object.entries(before.properties).filter(([key]) => !splitList(gone).includes(key));
    const next = { ...before, properties: { ...Object.fromEntries(kept), ...properties } };
    return plugins.map((plugin) => (plugin === before ? next : plugin));
  });
}

function remove(process: Process, { text: { id = '' } }: Parameters): number {
  return change(process, (plugins) => {
    if (!plugins.some((plugin) => plugin.id === id)) fail(`Plugin '${id}' does not exist!`);
    return plugins.filter((plugin) => plugin.id !== id);
  });
}

function list(process: Process, parameters: Parameters): number {
  const { type } = parameters.text;
  const rows = readPlugins(process).filter((plugin) => type === undefined || plugin.type === type);
  return printResult(process, parameters, { kind: 'list', properties: PROPERTIES }, rows.map(rowOf));
}

function show(process: Process, parameters: Parameters): number {
  const { id = '' } = parameters.text;
  const plugin = readPlugins(process).find((one) => one.id === id) ?? fail(`ACME plugin '${id}' not defined`);
  return printResult(process, parameters, { kind: 'object', properties: PROPERTIES }, rowOf(plugin));
}

const idArgument = stringOption('id', 'Name of the ACME plugin.');
const typeOption = {
  ...stringOption(
    'type',
    'Challenge type of the plugin: dns (a DNS record) or standalone (an HTTP request).',
  ),
  refuse: enumValidator(TYPES),
};
const settings: readonly OptionDeclaration[] = [
  stringOption('api', 'API of the DNS provider, such as cf for Cloudflare.'),
  stringOption('data', "File with the credentials for the DNS provider's API."),
  { name: 'disable', type: 'boolean', description: 'Disable the plugin without deleting it.' },
  stringOption('nodes', 'Nodes that may use the plugin, separated by commas.'),
  {
    name: 'validation-delay',
    type: 'integer',
    minimum: 0,
    maximum: 172_800,
    description: 'Seconds to wait after setting the DNS record before requesting validation.',
  },
];

function command(
  verb: string,
  declared: Pick<CommandDeclaration, 'arguments' | 'options' | 'description' | 'hasFormatOptions'>,
  run: (process: Process, parameters: Parameters) => number,
): CommandDeclaration {
  return {
    ...declared,
    words: ['acme', 'plugin', verb],
    implementedBy: 'PVE::API2::ACMEPlugin',
    run: (process, parameters) => catchPveError(process, () => syncProgram(() => run(process, parameters))),
  };
}

export const pluginCommands: readonly CommandDeclaration[] = [
  command(
    'add',
    {
      arguments: [typeOption, idArgument],
      options: settings,
      description: 'Add an ACME plugin, which proves to a certificate authority that you control a domain.',
    },
    add,
  ),
  command(
    'config',
    {
      arguments: [idArgument],
      options: [],
      hasFormatOptions: true,
      description: 'Show the settings of an ACME plugin.',
    },
    show,
  ),
  command(
    'list',
    {
      arguments: [],
      options: [
        { ...typeOption, description: 'List only plugins of this challenge type: dns or standalone.' },
      ],
      hasFormatOptions: true,
      description: 'List the ACME plugins.',
    },
    list,
  ),
  command('remove', { arguments: [idArgument], options: [], description: 'Remove an ACME plugin.' }, remove),
  command(
    'set',
    {
      arguments: [idArgument],
      options: [
        ...settings,
        { ...stringOption('delete', 'Settings to remove, separated by commas.'), isList: true },
      ],
      description: 'Change the settings of an ACME plugin.',
    },
    modify,
  ),
];
